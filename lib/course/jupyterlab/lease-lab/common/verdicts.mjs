// Reads the verdicts in a notebook's cells, in the form in which they are saved. The kernel records
// each verdict in its output's metadata, together with the code that earned it.
import { callIn, defines, isStub } from './code.mjs';

/**
 * @typedef {{ exercise: string, results: Record<string, string>, code: string[] }} Grade
 * @typedef {{ result: string, code: string[] }} Verdict `code` begins with the cell that displayed the verdict.
 * @typedef {{ data?: Record<string, unknown>, metadata?: { lease_lab?: Partial<Verdict> & { grades?: Grade[] } } }} SavedOutput
 * @typedef {{ id?: string, cell_type: string, source: string | string[], metadata?: { tags?: string[] }, outputs?: SavedOutput[] }} SavedCell
 */

/** Release 1.0.0 saved only the words of a verdict. */
const OLD_PASS = /^✓ (Right|Your design passes)\./;

/** Jupyter saves a text either whole or as a list of lines. @param {unknown} text */
export const joined = (text) => [text].flat().join('');

/** @param {SavedCell[]} cells */
export function codeOf(cells) {
  const code = cells.filter(({ cell_type }) => cell_type === 'code');
  return code.map(({ source }) => joined(source).trim());
}

/** Returns the name of the question, task or puzzle that a verdict is about. @param {Verdict} verdict */
export function nameOf({ code }) {
  return callIn(...code)?.name;
}

/** Returns all verdicts, even those whose code has been edited since. @param {SavedCell[]} cells */
export function verdictsIn(cells) {
  return cells.flatMap((cell) => recordedIn(cell.outputs) ?? recordOfOldPass(cell, cells) ?? []);
}

/** @param {SavedOutput[]} [outputs] @returns {Verdict | undefined} */
export function recordedIn(outputs = []) {
  const { result, code } =
    outputs.findLast(({ metadata }) => metadata?.lease_lab)?.metadata?.lease_lab ?? {};
  return result && code ? { result, code } : undefined;
}

/** Returns whether the code that earned a verdict is still unchanged. @param {Verdict} verdict @param {string[]} present */
export function isCurrent({ code }, present) {
  return code.every((each) => present.includes(each));
}

/** @param {SavedOutput} output */
export function isOldPass({ data, metadata }) {
  return !metadata?.lease_lab && OLD_PASS.test(joined(data?.['text/plain']));
}

/**
 * Returns the record that a pass of release 1.0.0 lacks. We assume that the present code earned the
 * pass, unless that code is a stub.
 *
 * @param {SavedCell} check @param {SavedCell[]} cells @returns {Verdict | undefined}
 */
export function recordOfOldPass(check, cells) {
  if (!check.outputs?.some(isOldPass)) return undefined;
  const [own] = codeOf([check]);
  const { argument } = callIn(own) ?? {};
  const answer = argument && codeOf(cells).findLast((code) => defines(code, argument));
  const code = answer ? [own, answer] : [own];
  return code.some(isStub) ? undefined : { result: 'passed', code };
}
