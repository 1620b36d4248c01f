import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import { cellsOf, readNotebook } from '../../../test/lessons/cells';
import { needsShipped } from '../../../test/shipped';
import { EXERCISES } from '../cells';
import { warnOfOldNode } from './newer-node';

const place = () => 'cell';
const onOldNode = (source: string, error?: string) => warnOfOldNode([{ source, error, place }], {});
const NEWEST_NODE = /'nodejs', versions: '==(\d+)/.exec(readFileSync('.ci/run', 'utf8'))![1];

for (const [use, source] of [
  ['.getOrInsert', 'new Map().getOrInsert(1, 0)'],
  ['.getOrInsertComputed', 'new Map()\n  .getOrInsertComputed(1, Number)'],
  ['.values().some', 'new Set().values()\n  .some(Boolean)'],
  ['Promise.withResolvers', 'Promise.withResolvers()'],
  ['partialDeepStrictEqual', 'assert.partialDeepStrictEqual({}, {})'],
  ['Promise.try', 'Promise.try(Number)'],
  ['Array.fromAsync', 'Array.fromAsync([])'],
  ['Map.groupBy', 'Map.groupBy([], Number)'],
  ...[
    'union',
    'intersection',
    'difference',
    'symmetricDifference',
    'isSubsetOf',
    'isSupersetOf',
    'isDisjointFrom',
  ].map((method) => [`.${method}`, `new Set().${method}(new Set())`]),
]) {
  test(`${use} is named exactly if it fails on the grader's Node`, () => {
    assert.ok(onOldNode(source)?.includes(`the cell uses \`${use}\``));
    const run = () => runInNewContext(source, { assert });
    if (warnOfOldNode([{ source, place }])) assert.throws(run, /is not a function/);
    else run();
  });
}

test('an iterator in a variable is recognised by its type error', () => {
  const errorAbout = (name: string) =>
    `Property '${name}' does not exist on type 'MapIterator<number>'.`;
  assert.match(onOldNode('all.some(f)', errorAbout('some'))!, /uses `some`/);
  assert.equal(onOldNode('all.length', errorAbout('length')), undefined);
});

test('ordinary code and ordinary mistakes get no warning', needsShipped(), () => {
  const ours = EXERCISES.flatMap(({ solution }) => cellsOf(readNotebook(solution!)));
  for (const source of [
    'Object.values(row).some(f); [...set.values()].map(f); rows.filter(f)',
    '_.groupBy(rows, f); _.union(a, b); lodash.difference(a, b); Array.from(set); a.concat(b)',
    'function getOrInsert() {} getOrInsert(map); this.getOrInsert(key); map.getOrInsrt(key)',
    '// map.getOrInsert(key, 0)',
    ...ours.filter(({ isCode }) => isCode).map((cell) => cell.source),
  ]) {
    assert.equal(onOldNode(source, 'TypeError: rows.some is not a function'), undefined, source);
  }
});

test("the warning, the teachers' manual and its recipe name the newest Node that CI tests", () => {
  const manual = readFileSync('exercises/README.md', 'utf8');
  assert.ok(onOldNode('Promise.try(f)')!.includes(`on Node ${NEWEST_NODE},`));
  assert.ok(manual.includes(`/setup_${NEWEST_NODE}.x`));
  assert.ok(manual.includes(`Grade on Node ${NEWEST_NODE},`));
});
