import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { cellsOf, readNotebook } from '../../../test/lessons/cells';
import { needsShipped } from '../../../test/shipped';
import { EXERCISES } from '../cells';
import { NEWEST_NODE, warnOfOldNode } from './newer-node';

const place = () => 'cell';
const onOldNode = (source: string, error?: string) =>
  warnOfOldNode([{ source, error, place }], () => false);

const USES = {
  'Map.prototype.getOrInsert': 'map.getOrInsert(key, 0)',
  'Map.prototype.getOrInsertComputed': 'this.seen\n  .getOrInsertComputed(key, f)',
  'Iterator.prototype.some': 'set.values()\n  .some((each) => each > 1)',
  'Promise.withResolvers': 'Promise.withResolvers<void>()',
  'Set.prototype.union': 'a.union(b)',
  'assert.partialDeepStrictEqual': 'assert.partialDeepStrictEqual(a, b)',
  DisposableStack: 'using stack = new DisposableStack();',
};
for (const [feature, source] of Object.entries(USES)) {
  test(`${feature} is named on a Node that lacks it, but not on the newest Node`, () => {
    assert.ok(onOldNode(source)?.includes(`the cell uses \`${feature}\``));
    assert.equal(
      warnOfOldNode([{ source, place }], () => true),
      undefined,
    );
    if (parseInt(process.versions.node) >= NEWEST_NODE)
      assert.equal(warnOfOldNode([{ source, place }]), undefined);
  });
}

test('an iterator in a variable is recognised by its type error', () => {
  const errorAbout = (name: string) =>
    `Property '${name}' does not exist on type 'MapIterator<number>'.`;
  assert.match(onOldNode('all.some(f)', errorAbout('some'))!, /Iterator\.prototype\.some/);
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

test("the teachers' manual and its recipe name the newest Node that CI tests", () => {
  const manual = readFileSync('exercises/README.md', 'utf8');
  assert.ok(readFileSync('.ci/run', 'utf8').includes(`'nodejs', versions: '==${NEWEST_NODE}.`));
  assert.ok(manual.includes(`/setup_${NEWEST_NODE}.x`));
  assert.ok(manual.includes(`Grade on Node ${NEWEST_NODE},`));
});
