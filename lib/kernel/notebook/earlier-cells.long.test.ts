// Runs the course's own cells out of order. `earlier-cells.test.ts` has the small cases.
import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { describe, test, type TestContext } from 'node:test';
import { Directory } from '../../course/test/scratch';
import { manifest } from '../../manifest';
import { needsAll, needsOfNotebook } from '../../test/needs';
import { needsShipped, shipped } from '../../test/shipped';
import { type CellOutput, startKernel, textOf } from '../test/kernel';

const RAN_ONE = 'The kernel first ran 1 earlier cell that this one needs.';

describe("the course's notebooks", () => {
  interface SavedCell {
    id: string;
    cell_type: string;
    source: string[];
    outputs: CellOutput[];
  }

  const codeCellsOf = (file: string): SavedCell[] =>
    JSON.parse(shipped(file)).cells.filter(({ cell_type }: SavedCell) => cell_type === 'code');

  /** Runs a cell as the first one in a new kernel, and returns the outputs after the kernel's line. */
  async function runFirst(t: TestContext, file: string, id: string): Promise<CellOutput[]> {
    const kernel = await startKernel({ folder: dirname(file) });
    t.after(kernel.close);
    const notebook = codeCellsOf(file).map(({ id, source }) => [id, source.join('')]);
    const [line, ...outputs] = await kernel.runInNotebook(id, Object.fromEntries(notebook));
    assert.match(textOf(line), /^The kernel first ran /);
    assert.deepEqual(line.metadata, { progress: true }, 'The line must not be saved.');
    return outputs;
  }

  const exercise = manifest.find(({ kind }) => kind === 'exercise')!;
  const CHECK = 'ts-check-1-1-scenario1';

  test(
    'a check runs its answer first, and records it',
    needsShipped([exercise.solution!]),
    async (t) => {
      const [{ metadata }] = await runFirst(t, exercise.solution!, CHECK);
      const code = [CHECK, 'ts-const-scenario1-ending'].map((id) =>
        codeCellsOf(exercise.solution!)
          .find((cell) => cell.id === id)!
          .source.join(''),
      );
      assert.deepEqual(metadata, { lease_lab: { result: 'passed', code } });
    },
  );

  test("an answer from the learner's own file is recorded with its import", async (t) => {
    const folder = Directory.scratch(t).write({
      'exercises/mine.ts': "export const mine = 'APABBAB';",
    });
    symlinkSync(resolve('lib'), join(folder.path, 'lib'));
    const kernel = await startKernel({ folder: join(folder.path, 'exercises') });
    t.after(kernel.close);
    const notebook = {
      library: "import { check } from '../lib';",
      answer: "// My answer is in a file.\nimport { mine } from './mine';",
      check: "await check('1.5', mine)",
    };
    const verdict = (await kernel.runInNotebook('check', notebook)).at(-1)!;
    const code = [notebook.check, notebook.answer];
    assert.deepEqual(verdict.metadata, { lease_lab: { result: 'passed', code } }, textOf(verdict));
  });

  test('a blank answer is not attempted', needsShipped([exercise.file]), async (t) => {
    const [verdict] = await runFirst(t, exercise.file, CHECK);
    assert.match(textOf(verdict), /^○ Not attempted/);
    assert.deepEqual(verdict.metadata, {});
  });

  const { file: rollout } = manifest.find(({ number }) => number === '15')!;
  test(
    'a query still works after the cell that starts its server has run again',
    needsAll(needsShipped([rollout]), needsOfNotebook(rollout)),
    async (t) => {
      const kernel = await startKernel({ folder: dirname(rollout) });
      t.after(kernel.close);
      const cells = codeCellsOf(rollout);
      const notebook = Object.fromEntries(cells.map(({ id, source }) => [id, source.join('')]));
      const [server, night, query] = cells;
      for (const { id } of [night, server]) await kernel.runInNotebook(id, notebook);
      const outputs = await kernel.runInNotebook(query.id, notebook);
      assert.deepEqual(outputs.map(textOf), [RAN_ONE, ...query.outputs.map(textOf)]);
    },
  );

  // The last cells of these lessons need a chain of definitions, a Redis server and a database.
  for (const number of ['06', '09', '15']) {
    const { file } = manifest.find((entry) => entry.number === number)!;
    const needs = needsAll(needsShipped([file]), needsOfNotebook(file));
    test(`the last cell of ${file} gives its saved text when it runs first`, needs, async (t) => {
      const { id, outputs } = codeCellsOf(file).at(-1)!;
      const fresh = await runFirst(t, file, id);
      assert.equal(fresh.map(textOf).join(''), outputs.map(textOf).join(''));
    });
  }
});
