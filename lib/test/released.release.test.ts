import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { needsOfNotebook } from './needs';
import { needsHistory, unpackRelease } from './release';

describe('the lessons of the first release', needsHistory, () => {
  const release = unpackRelease(['notebooks', 'data'], ['lib', 'node_modules']);

  for (const name of readdirSync(join(release, 'notebooks'))) {
    const file = join(release, 'notebooks', name);
    const needs = needsOfNotebook(`notebooks/${name}`);
    test(`the released ${name} runs on today's library, to the same results`, needs, () => {
      const before = resultsIn(file);
      assert.notDeepEqual(before.flat(), [], 'There is nothing to compare.');
      const run = spawnSync('jupyter', ['execute', '--inplace', file], { encoding: 'utf8' });
      assert.equal(run.status, 0, run.stderr);
      assert.deepEqual(resultsIn(file), before);
    });
  }
});

/** Returns the facts in each result of a notebook. Pictures and wording may improve. */
function resultsIn(file: string): string[][] {
  const { cells } = JSON.parse(readFileSync(file, 'utf8'));
  return cells
    .flatMap((cell: any) => cell.outputs ?? [])
    .filter((output: any) => output.output_type === 'execute_result')
    .map(({ data }: any) => {
      // The id of a ZooKeeper transaction depends on what the library did while it started the server.
      const text = data['text/plain'].join('').replace(/(?<=\/lock-\d+ +)\d+\b/g, 'czxid');
      return Object.keys(data).length === 1 ? [text] : factsIn(text);
    });
}

/** Returns how many orderings fail, or else the rows of a table, or else what the clients of a run read. */
function factsIn(text: string): string[] {
  const counts = [...text.matchAll(/^✗ .*? in ([\d,]+ of [\d,]+)/gm)].map(([, count]) => count);
  if (counts.length > 0) return counts;
  const [, rows] = text.split(/^─[─ ]*\n/m);
  if (rows) return rows.split('\n').map((row) => row.trim().replace(/ +/g, ' '));
  return text.match(/\b[A-Z] reads \d+/g) ?? [];
}
