// The conventions that keep an answer hidden until the learner has tried to find it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { cellsOf, lessons, readNotebook, tasksOf } from './cells';
import { needsShipped } from '../shipped';

test('at least nine core lessons have a task, which ends with its check', needsShipped(), () => {
  const tasks = lessons.filter(({ optional }) => !optional).flatMap(({ file }) => tasksOf(file));
  assert.ok(tasks.length >= 9, `There are only ${tasks.length} tasks.`);
  for (const { stub } of tasks) assert.match(stub, /\nawait check[A-Z]\w+\(\w+\)$/);
});

test("lesson 14 lists the whole of its pod's program", needsShipped(), () => {
  const cells = cellsOf(readNotebook('notebooks/14-one-importer-per-store.ipynb'));
  const listing = /```ts\n(.*?)```/s.exec(cells.find(({ id }) => id === 'md-the-pod')!.source)![1];
  assert.equal(listing, readFileSync('lib/real/importer/simple-pod.ts', 'utf8'));
});

test("lesson 14's excerpt of write_prices has the statements of the file", needsShipped(), () => {
  const statements = (sql: string) => sql.replace(/--.*/g, '').replace(/\s+/g, ' ');
  const cells = cellsOf(readNotebook('notebooks/14-one-importer-per-store.ipynb'));
  const fold = /<code>write_prices<\/code><\/summary>.*?```sql\n(.*?)```/s;
  const excerpt = statements(fold.exec(cells.map(({ source }) => source).join())?.[1] ?? '');
  assert.match(excerpt, /fencedOut.*superseded.*incoming := '{}'/);
  assert.ok(statements(readFileSync('lib/real/importer.sql', 'utf8')).includes(excerpt), excerpt);
});

test(
  'the manifest has a time for the task of exactly those lessons that have a task or a puzzle before "Going further"',
  needsShipped(),
  () => {
    for (const { file, taskMinutes } of lessons) {
      const cells = cellsOf(readNotebook(file));
      const further = cells.findIndex(({ source }) => /^## Going further/m.test(source));
      const isHandsOn = (further < 0 ? cells : cells.slice(0, further)).some(
        ({ isCode, source }) => isCode && /notAttempted\(|findTheRace\(/.test(source),
      );
      assert.equal(Boolean(taskMinutes), isHandsOn, file);
    }
  },
);

test(
  "a prediction's result is folded, and its explanation begins the next cell",
  needsShipped(),
  () => {
    for (const { file } of lessons) {
      const cells = cellsOf(readNotebook(file));
      cells.forEach(({ id, source, hidesOutput }, i) => {
        // A question that no code follows, as in the summary, has no result.
        const result = cells.slice(i).find(({ isCode }) => isCode);
        if (source.includes('**Right.**') && result) {
          assert.ok(result.hidesOutput, `The result after ${id} in ${file} is visible.`);
        }
        // Only a first paragraph is hidden together with a folded result.
        if (hidesOutput) {
          assert.ok(!cells[i + 1].isCode, `${id} in ${file} has no explanation.`);
          assert.match(cells[i + 1].source, /^[^#<|]/, `${id} in ${file} has no explanation.`);
        }
      });
    }
  },
);
