// Works out a learner's progress from a notebook's cells, in the form in which they are saved. The
// kernel records each verdict in its output's metadata, together with the code that earned it.

/**
 * @typedef {{ exercise: string, results: Record<string, string>, code: string[] }} Grade
 * @typedef {{ result?: string, code?: string[], grades?: Grade[] }} VerdictRecord
 * @typedef {{ data?: Record<string, unknown>, metadata?: { lease_lab?: VerdictRecord } }} SavedOutput
 * @typedef {{ id?: string, cell_type: string, source: string | string[], metadata?: { lease_lab?: { level?: { name: string } } }, outputs?: SavedOutput[] }} SavedCell
 * @typedef {{ passed: number, unchecked: number }} Progress `unchecked` counts the answers that have changed since their last verdict.
 */

/** Release 1.0.0 saved only the words of a verdict. */
const OLD_PASS = /^✓ (Right|Your design passes)\./;

const CHECK_CALL = /\bcheck\(\s*.([\d.]+).\s*,\s*(\w+)\s*\)/;

/** Jupyter saves a text either whole or as a list of lines. @param {unknown} text */
const joined = (text) => [text].flat().join('');

/** @param {SavedCell[]} cells */
export function codeOf(cells) {
  const code = cells.filter(({ cell_type }) => cell_type === 'code');
  return code.map(({ source }) => joined(source).trim());
}

/** Returns the text of a notebook's first heading. @param {SavedCell[]} cells */
export function titleOf(cells) {
  const text = cells.filter(({ cell_type }) => cell_type === 'markdown');
  return /^# (.+)/m.exec(text.map(({ source }) => joined(source)).join('\n'))?.[1];
}

/** Returns whether a cell is a lesson's task or puzzle. @param {SavedCell} cell */
export function isTask({ id, metadata }) {
  return Boolean(id?.startsWith('ts-task-') || metadata?.lease_lab?.level);
}

/** Returns the question that an exercise's cell checks, such as `1.5`. @param {SavedCell} cell */
function questionOf({ id = '' }) {
  return /^ts-(?:await-)?check-(\d+-\d+)-/.exec(id)?.[1].replace('-', '.');
}

/** Returns the cells that count as progress, which leaves out "Going further". @param {SavedCell[]} cells */
export function checksIn(cells) {
  const further = cells.findIndex(({ source }) => /^## Going further/m.test(joined(source)));
  const required = further < 0 ? cells : cells.slice(0, further);
  return required.filter((cell) => isTask(cell) || questionOf(cell));
}

/**
 * Returns the code of the cell that defines a question's answer. Like the grade, it takes the last
 * definition. There is none if the check tries out a value directly, as in `check('1.5', 'AB')`.
 *
 * @param {SavedCell} check @param {SavedCell[]} cells
 */
export function answerOf(check, cells) {
  const [, question, name] = CHECK_CALL.exec(joined(check.source)) ?? [];
  if (!name || question !== questionOf(check)) return undefined;
  const definition = new RegExp(`\\b(const|let|var|class|function)\\s+${name}\\b`);
  const topLevel = (/** @type {string} */ code) => code.replace(/^([ \t]|\/\/).*/gm, '');
  return codeOf(cells).findLast((code) => definition.test(topLevel(code)));
}

/** @param {SavedOutput} output */
export function isOldPass({ data, metadata }) {
  return !metadata?.lease_lab && OLD_PASS.test(joined(data?.['text/plain']));
}

/**
 * Returns the record that a pass of release 1.0.0 lacks. We assume that the present code earned the
 * pass, unless that code is a stub.
 *
 * @param {SavedCell} check @param {SavedCell[]} cells @returns {VerdictRecord | undefined}
 */
export function recordOfOldPass(check, cells) {
  if (!check.outputs?.some(isOldPass)) return undefined;
  const code = [...codeOf([check]), answerOf(check, cells) ?? []].flat();
  return code.some(isStub) ? undefined : { result: 'passed', code };
}

/** @param {string} code */
function isStub(code) {
  return code.replace(/\/\/.*/g, '').includes('notAttempted()');
}

/**
 * Returns whether a verdict belongs to another task or puzzle, whose text was pasted into this cell.
 * A task's id and a level's name say what they call: `ts-task-repair` ends with a check such as
 * `checkStoresToRepair`, and the level `aws-dns` uses `puzzles.awsDns`.
 *
 * @param {SavedCell} task @param {string[]} judged the code that earned the verdict
 */
function isPasted({ id = '', source, metadata }, judged) {
  const own = metadata?.lease_lab?.level?.name ?? id.replace('ts-task-', '');
  const checks = [...joined(source).matchAll(/^await (check[A-Z]\w*)\(/gm)].slice(-1);
  const calls = checks.length > 0 ? checks : [...judged.join().matchAll(/\bpuzzles\.(\w+)\(/g)];
  const names = calls.map(([, name]) => name.toLowerCase());
  return names.length > 0 && !names.some((name) => name.endsWith(own.replaceAll('-', '')));
}

/**
 * Returns the record of a check's verdict, unless the code that earned it has been edited or deleted.
 *
 * @param {SavedCell} check @param {SavedCell[]} cells @returns {VerdictRecord | undefined}
 */
export function verdictOf(check, cells) {
  const present = codeOf(cells);
  const recorded = check.outputs?.findLast(({ metadata }) => metadata?.lease_lab);
  const record = recorded?.metadata?.lease_lab ?? recordOfOldPass(check, cells);
  if (!record?.code?.every((code) => present.includes(code))) return undefined;
  return isTask(check) && isPasted(check, record.code) ? undefined : record;
}

/** @param {SavedCell} check @param {SavedCell[]} cells */
function resultOf(check, cells) {
  const verdict = verdictOf(check, cells);
  if (isTask(check)) return verdict?.result;
  const answer = answerOf(check, cells);
  if (answer === undefined) return 'unchecked';
  if (verdict?.code?.includes(answer)) return verdict.result;
  return isStub(answer) ? 'not attempted' : 'unchecked';
}

/**
 * Returns whether a check's pass and a grade, both from release 1.0.0, disagree. Neither of them says
 * which code it judged.
 *
 * @param {SavedCell} check @param {SavedCell[]} solution
 */
function isDisputed(check, solution) {
  if (!check.outputs?.some(isOldPass)) return false;
  const { outputs = [] } = solution.find(({ id }) => id?.includes('await-grade')) ?? {};
  const lines = outputs.flatMap(({ data }) => joined(data?.['text/plain']).split('\n'));
  return lines.some((line) => line.includes(`${questionOf(check)} `) && !line.includes('✓'));
}

/**
 * Returns a notebook's progress. If the exercise's solution holds a grade of exactly this code, the
 * grade decides, because the learner may have been graded without running the checks.
 *
 * @param {SavedCell[]} cells @param {SavedCell[]} [solution] @returns {Progress}
 */
export function progressOf(cells, solution = []) {
  /** @param {string[]} code */
  const withoutEmptyCells = (code) => JSON.stringify(code.filter(Boolean));
  const present = withoutEmptyCells(codeOf(cells));
  const grade = solution
    .flatMap(({ outputs = [] }) => outputs)
    .flatMap(({ metadata }) => metadata?.lease_lab?.grades ?? [])
    .find((each) => withoutEmptyCells(each.code) === present);
  const results = grade
    ? Object.values(grade.results)
    : checksIn(cells).map((check) =>
        isDisputed(check, solution) ? 'unchecked' : resultOf(check, cells),
      );
  /** @param {string} wanted */
  const count = (wanted) => results.filter((result) => result === wanted).length;
  return { passed: count('passed'), unchecked: count('unchecked') };
}

/**
 * Describes the progress in words. An answer without a verdict may well be right, so it never
 * appears as a missing point.
 *
 * @param {Progress} progress @param {number} total @param {'task' | 'question'} unit
 */
export function describeProgress({ passed, unchecked }, total, unit) {
  /** @param {number} count @param {string} noun */
  const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
  const parts = [
    passed > 0 && `${passed >= total ? '✓ ' : ''}${passed} of ${counted(total, unit)} passed`,
    unchecked > 0 && `${counted(unchecked, 'answer')} not checked yet`,
  ];
  return parts.filter(Boolean).join(', ') || counted(total, unit);
}
