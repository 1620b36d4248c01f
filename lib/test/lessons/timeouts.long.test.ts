// Puts a timeout around everything that our own answers await, and reads the verdicts.
import assert from 'node:assert/strict';
import { dirname, resolve } from 'node:path';
import { test } from 'node:test';
import MagicString from 'magic-string';
import { parseSync, Visitor } from 'oxc-parser';
import { startKernel } from '../../kernel/test/kernel';
import { manifest } from '../../manifest';
import { needsToRun } from '../needs';
import { answersOf, codeOf, earlierCellOf } from './answers';

const WITH_TIMEOUT = `
function withTimeout<Value>(request: Value): Promise<Awaited<Value>> {
  let timer: ReturnType<typeof setTimeout>;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('Timed out')), 1_000);
  });
  return Promise.race([request, timeout]).finally(() => clearTimeout(timer));
}`;

function withTimeouts(source: string): string {
  const text = new MagicString(source);
  const { program } = parseSync('cell.ts', source, { sourceType: 'module' });
  new Visitor({
    AwaitExpression({ argument: { start, end } }) {
      if (!source.startsWith('check', start))
        text.appendLeft(start, 'withTimeout(').appendRight(end, ')');
    },
  }).visit(program);
  return text.toString();
}

for (const entry of manifest) {
  const answers = answersOf(entry).filter(({ solved }) => withTimeouts(solved) !== solved);
  if (answers.length === 0) continue;
  const title = `${entry.file}: an answer with a timeout passes, or is told that a reply can be slow`;
  test(title, needsToRun(entry.file), async (t) => {
    const kernel = await startKernel({ folder: resolve(dirname(entry.file)) });
    t.after(kernel.close);
    await kernel.runCell('with-timeout', WITH_TIMEOUT);
    const code = codeOf(entry);
    const ids = Object.keys(code);
    const run = async (id: string) => (await kernel.runCell(id, code[id])).output;

    for (const { id, solved } of answers) {
      // An exercise's first cell has the imports and types that its answers share.
      const earlierId = entry.solution ? ids[0] : earlierCellOf(id);
      if (earlierId) await run(earlierId);
      const { output } = await kernel.runCell(id, withTimeouts(solved));
      const verdict = /^await check/m.test(solved) ? output : await run(ids[ids.indexOf(id) + 1]);
      assert.match(
        verdict,
        /✓ Right\.|Timed out.*(remove the timeout|wait for a slow request)/,
        id,
      );
    }
  });
}
