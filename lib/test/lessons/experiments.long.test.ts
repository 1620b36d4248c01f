// Runs the experiments that need real servers or processes.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { startKernel } from '../../kernel/test/kernel';
import { needsAll, needsOfNotebook } from '../needs';
import { needsShipped } from '../shipped';
import { cellsOf, readNotebook } from './cells';

const REDLOCK = 'notebooks/10-redlock.ipynb';
const needs = needsAll(needsShipped([REDLOCK]), needsOfNotebook(REDLOCK));

test(
  "a copy of the last lines of lesson 10's five-node cell gives the same table",
  needs,
  async (t) => {
    const kernel = await startKernel({ folder: resolve('notebooks') });
    t.after(kernel.close);
    const cells = cellsOf(readNotebook(REDLOCK));
    const { id, source } = cells.find((cell) => cell.source.includes('startRedisNodes(5)'))!;
    const original = await kernel.runCell(id, source);
    assert.equal(original.status, 'ok', original.output);
    assert.deepEqual(
      await kernel.runCell('copy', source.slice(source.indexOf('const rows'))),
      original,
    );
  },
);

const IMPORTER = 'notebooks/14-one-importer-per-store.ipynb';

const BREAKAGES: Record<string, [from: string, to: string, error: RegExp]> = {
  'without the comparison': [' AND fence <= token', '', /A has overwritten B's prices/],
  'while pod A is frozen': ['expires_at = now()', 'holder = NULL', /requeue[^]*imported/],
};

for (const [name, [from, to, error]] of Object.entries(BREAKAGES)) {
  test(
    `lesson 14's freeze test can fail ${name}, and then kills its pod`,
    needsAll(needsShipped([IMPORTER]), needsOfNotebook(IMPORTER)),
    async (t) => {
      const kernel = await startKernel({ folder: resolve('notebooks') });
      t.after(kernel.close);
      const cells = cellsOf(readNotebook(IMPORTER));
      const run = (id: string, edit = (source: string) => source) =>
        kernel.runCell(id, edit(cells.find((cell) => cell.id === id)!.source));
      await run('ts-start-postgres');
      await run('ts-fenced-catalogue', (source) => source.replace(from, to));
      const failure = await run('ts-freeze-test', (source) =>
        source
          .replace(from, to)
          .replace('  try {', '  Reflect.set(globalThis, "exit", once(podA, "exit"));\n$&'),
      );
      assert.equal(failure.status, 'error');
      assert.match(failure.output, error);
      const exit = await kernel.runCell(
        'added',
        'await Promise.race([Reflect.get(globalThis, "exit").then(() => "ended"), once(AbortSignal.timeout(10_000), "abort")])',
      );
      assert.match(exit.output, /ended/);

      await run('ts-fenced-catalogue');
      assert.match((await run('ts-freeze-test')).output, /The test passed/);
    },
  );
}

test(
  "lesson 14's test shows why a pod has ended",
  needsAll(needsShipped([IMPORTER]), needsOfNotebook(IMPORTER)),
  async (t) => {
    const kernel = await startKernel({ folder: resolve('notebooks') });
    t.after(kernel.close);
    const cells = cellsOf(readNotebook(IMPORTER));
    const run = (id: string) =>
      kernel.runCell(
        id,
        cells.find((cell) => cell.id === id)!.source.replace('simple-pod', 'no-pod'),
      );
    await run('ts-start-postgres');
    await run('ts-fenced-catalogue');
    assert.match(
      (await run('ts-freeze-test')).output,
      /Cannot find module[^]*ended without sending a message/,
    );
  },
);

test("lesson 14's pod reports an error when it runs on its own", () => {
  const env = { PGHOST: resolve('no-such-directory') };
  const pod = 'lib/dist/real/importer/simple-pod.js';
  const { status, stderr } = spawnSync(process.execPath, [pod, '{}'], { env, encoding: 'utf8' });
  assert.match(stderr, /Error: connect/);
  assert.equal(status, 1);
});
