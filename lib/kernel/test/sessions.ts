// Plays a learner who edits, deletes, restores and redefines an exercise's answers at random, and
// compares each check with a run from the top.
import assert from 'node:assert/strict';
import fc from 'fast-check';
import type { ManifestEntry } from '../../manifest';
import { shipped } from '../../test/shipped';
import { factsOf } from '../notebook/cell-facts';
import type { Request } from '../protocol/messages';
import type { Shown } from './in-process';

export interface Kernel {
  execute(code: string, metadata: Request['metadata']): Promise<Shown>;
  close?(): Promise<void>;
}

interface Cell {
  id: string;
  source: string;
}

/** An answer's cell and its check, with the code of the blank exercise and of the solution. */
interface Question {
  name: string;
  answerId: string;
  checkId: string;
  blank: string;
  solved: string;
}

const KINDS = ['edit', 'add', 'delete', 'restore', 'move', 'run', 'run', 'check', 'check'] as const;
const ACTION = fc.record({
  kind: fc.constantFrom(...KINDS),
  cell: fc.noBias(fc.nat(999)),
  choice: fc.noBias(fc.nat(999)),
  runsAfterwards: fc.boolean(),
});
type Action = typeof ACTION extends fc.Arbitrary<infer Value> ? Value : never;

const pick = <Item>(items: Item[], choice: number): Item => items[choice % items.length];

function codeCellsOf(file: string): Cell[] {
  const cells: { id: string; cell_type: string; source: string[] }[] = JSON.parse(
    shipped(file),
  ).cells;
  const code = cells.filter(({ cell_type }) => cell_type === 'code');
  return code.map(({ id, source }) => ({ id, source: source.join('') }));
}

function questionsOf({ file, solution, answers = {} }: ManifestEntry): Question[] {
  const [blank, solved] = [codeCellsOf(file), codeCellsOf(solution!)];
  return Object.entries(answers).map(([question, name]) => {
    const answer = blank.find(({ source }) =>
      factsOf(source).definitions.some((each) => each.name === name),
    )!;
    const check = blank.find(({ source }) => source.includes(`check('${question}'`))!;
    const { source } = solved.find(({ id }) => id === answer.id)!;
    return { name, answerId: answer.id, checkId: check.id, blank: answer.source, solved: source };
  });
}

/** Returns what a learner might write: an answer, a helper that it may be computed from, or a mistake. */
function versionsOf({ name, blank, solved }: Question): string[] {
  return [
    solved,
    solved,
    blank,
    `const ${name}: any = 'A';`,
    `const ${name} = helper;`,
    `const ${name} = helper;`,
    solved.replace(new RegExp(`\\b${name}\\b`, 'g'), 'helper'),
    "const helper: any = 'A';",
    `const ${name} = (;`,
    `const ${name}: any = JSON.parse('{');`,
  ];
}

/** A notebook in the course's JupyterLab. */
class Lab {
  /** JupyterLab keeps an id here until its next reply, even if the deletion is undone. */
  readonly #deletedCells: string[] = [];
  readonly #undoable: [index: number, cell: Cell][] = [];

  constructor(
    readonly cells: Cell[],
    private readonly kernel: Kernel,
  ) {}

  run({ id, source }: Cell): Promise<Shown> {
    return this.kernel.execute(source, {
      cellId: id,
      deletedCells: this.#deletedCells.splice(0),
      codeOfCells: Object.fromEntries(this.cells.map((cell) => [cell.id, cell.source])),
      cellIds: this.cells.map((cell) => cell.id),
    });
  }

  /** @param isReported is false if the cell disappears because its insertion is undone */
  delete(cell: Cell, isReported: boolean): void {
    const index = this.cells.indexOf(cell);
    this.#undoable.push([index, ...this.cells.splice(index, 1)] as [number, Cell]);
    if (isReported) this.#deletedCells.push(cell.id);
  }

  restore(): void {
    for (const [index, cell] of this.#undoable.splice(-1)) this.cells.splice(index, 0, cell);
  }
}

const recordOf = ({ metadata }: Shown) =>
  metadata?.lease_lab as { result: string; code: string[] } | undefined;

/** How many checks ended in each way. */
export type Tally = Record<'sameVerdict' | 'notice' | 'error', number>;

/** Plays sessions on an exercise, and throws at the first check that misleads. */
export async function playSessions(
  exercise: ManifestEntry,
  startKernel: () => Kernel | Promise<Kernel>,
  options: { seed: number; numRuns: number; endOnFailure?: boolean },
): Promise<Tally> {
  const tally: Tally = { sameVerdict: 0, notice: 0, error: 0 };

  /** Runs the cells in a new kernel, one by one as any editor would, and returns what the last one shows. */
  async function runFromTop(cells: Cell[]): Promise<Shown> {
    const kernel = await startKernel();
    let shown!: Shown;
    for (const { id, source } of cells) shown = await kernel.execute(source, { cellId: id });
    await kernel.close?.();
    return shown;
  }

  async function judge(lab: Lab, check: Cell, log: string[]): Promise<void> {
    const shown = await lab.run(check);
    const above = lab.cells.slice(0, lab.cells.indexOf(check) + 1);
    // The other checks define nothing, so leaving them out only saves time.
    const needed = above.filter(
      (cell) => cell === check || !/^(await check|explore|timeline)\(/.test(cell.source),
    );
    const fresh = await runFromTop(needed);
    const story = `${log.join('\n')}\nThe check shows ${JSON.stringify(shown)}\nFrom the top: ${fresh.result}`;
    if (shown.isError) {
      tally.error += 1;
      // An error has to be true, so the kernel can't call a definition deleted that is above the check.
      if (/renamed, moved or deleted/.test(shown.result)) assert.ok(fresh.isError, story);
    } else if (shown.notices.length > 0) {
      tally.notice += 1;
    } else {
      tally.sameVerdict += 1;
      assert.equal(shown.result, fresh.result, story);
    }
    // The Course panel trusts a pass while its code is unchanged, so that code alone has to earn it.
    const { result, code = [] } = recordOf(shown) ?? {};
    const present = lab.cells.map(({ source }) => source.trim());
    if (result !== 'passed' || code.length === 0 || !code.every((each) => present.includes(each)))
      return;
    const cells = lab.cells.filter((cell) => cell !== check && code.includes(cell.source.trim()));
    const [imports] = codeCellsOf(exercise.file);
    const replay = await runFromTop([imports, ...cells, check]);
    if (shown.notices.length === 0) assert.equal(recordOf(replay)?.result, 'passed', story);
  }

  async function play(question: Question, isSolved: boolean, actions: Action[]): Promise<void> {
    const kernel = await startKernel();
    const lab = new Lab(codeCellsOf(exercise.file), kernel);
    const { cells } = lab;
    const [answer, check] = [question.answerId, question.checkId].map((id) =>
      cells.find((cell) => cell.id === id)!,
    );
    const versions = versionsOf(question);
    const touched = [cells[0], answer, answer, answer];
    const log = [`The answer is ${question.name}, and it is ${isSolved ? 'solved' : 'blank'}.`];
    if (isSolved) answer.source = question.solved;

    function insert(cell: Cell, choice: number): void {
      const [first, at] = [Math.max(cells.indexOf(answer), 1), cells.indexOf(check)];
      cells.splice(pick([first, at, at + 1, cells.length], choice), 0, cell);
    }

    try {
      for (const [step, { kind, cell: which, choice, runsAfterwards }] of actions.entries()) {
        let cell = pick(touched.filter((each) => cells.includes(each)).concat(check), which);
        const isLearners = cell !== check && cell !== touched[0];
        if (kind === 'add') {
          cell = { id: `abcdef0${step}`, source: pick(versions, choice) };
          touched.push(cell, cell);
          insert(cell, which);
        }
        if (kind === 'edit' && isLearners) cell.source = pick(versions, choice);
        if (kind === 'move' && isLearners) insert(cells.splice(cells.indexOf(cell), 1)[0], choice);
        if (kind === 'delete' && cell !== check) lab.delete(cell, choice % 4 > 0);
        if (kind === 'restore') lab.restore();
        const runs = kind !== 'check' && (kind === 'run' || runsAfterwards) && cells.includes(cell);
        log.push(
          `${kind}${runs ? ' and run' : ''}: ${cell.id} at ${cells.indexOf(cell)}, check at ${cells.indexOf(check)}, ${JSON.stringify(cell.source.slice(0, 50))}`,
        );
        if (runs) await lab.run(cell);
        if (kind === 'check') await judge(lab, check, log);
      }
      await judge(lab, check, log);
    } finally {
      await kernel.close?.();
    }
  }

  const question = fc.constantFrom(...questionsOf(exercise));
  const actions = fc.array(ACTION, { maxLength: 20, size: 'max' });
  await fc.assert(fc.asyncProperty(question, fc.boolean(), actions, play), options);
  return tally;
}
