import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { readCourse } from '../../build/notebook';
import { needsShipped, shippedCourse } from '../../../test/shipped';
import { FakeStorage, tabOn } from '../../test/fake-storage';
import { gradedSource } from '../course';
import { Draft, draftKey, DRAFTS, migrateDrafts, savedDrafts } from './drafts';
import { fingerprintOf } from './fingerprint';
import { withDrafts } from './notebook-file';
import { Store } from './store';
import { countSolved, TaskMark } from './task-marks';

const draftOn = (storage: FakeStorage) =>
  new Draft(tabOn(storage), draftKey('exercises/1', 'a'), 'stub');

test('whatever two tabs do, only a text that the reader saw and typed over is gone', () => {
  const action = fc.tuple(fc.nat(1), fc.constantFrom('type', 'reset', 'restore', 'catch up'));
  const property = fc.property(fc.array(action, { maxLength: 30, size: 'max' }), (actions) => {
    const storage = new FakeStorage();
    const tabs = [0, 1].map(() => ({ draft: draftOn(storage), sees: 'stub' }));
    const mustStay = new Set<string>();
    actions.forEach(([number, what], i) => {
      const { draft, sees } = tabs[number];
      if (what === 'type') {
        mustStay.add(`text ${i}`).delete(sees);
        draft.type(`text ${i}`, sees);
      }
      if (what === 'reset') draft.replace('stub');
      if (what === 'restore') draft.replace(draft.earlier[0] ?? draft.text);
      tabs[number].sees = draft.text;
    });
    const { text, earlier } = draftOn(storage);
    for (const each of mustStay) assert.ok([text, ...earlier].includes(each), each);
  });
  fc.assert(property, { seed: 1 });
});

test('what a full storage refused is saved when there is room again', () => {
  const storage = Object.assign(new FakeStorage(), { isFull: true });
  const store = tabOn(storage);
  new Draft(store, draftKey('exercises/1', 'a'), 'stub').type('mine', 'stub');
  assert.ok(store.hasUnsaved(DRAFTS));
  storage.isFull = false;
  store.set('bookmark', {});
  assert.ok(!store.hasUnsaved(DRAFTS));
  assert.equal(draftOn(storage).text, 'mine');
});

test('what a full storage refused never replaces what another tab has saved since', () => {
  const storage = Object.assign(new FakeStorage(), { isFull: true });
  const store = tabOn(storage);
  const refused = new Draft(store, draftKey('exercises/1', 'a'), 'stub');
  refused.type('refused', 'stub');
  storage.isFull = false;
  draftOn(storage).type('saved', 'stub');
  store.set('bookmark', {});
  refused.type('refused, and more', 'refused');
  assert.deepEqual([draftOn(storage).text, refused.text], ['saved', 'refused, and more']);
  assert.ok(store.hasUnsaved(DRAFTS));
});

test('an emptied cell stays empty, and a damaged record counts as none', () => {
  const storage = new FakeStorage();
  draftOn(storage).type('', 'stub');
  assert.equal(draftOn(storage).text, '');
  for (const damaged of ['{"text', 'null', '3']) {
    storage.set(storage.key(0), damaged);
    assert.equal(draftOn(storage).text, 'stub');
  }
});

test('an old draft stays until its copy is saved, and never replaces a newer one', () => {
  const old = ['lease-lab /exercises/1', '{"a":"old"}'] as const;
  const storage = Object.assign(new FakeStorage([old]), { isFull: true });
  migrateDrafts(tabOn(storage));
  assert.deepEqual([...storage], [old]);
  storage.isFull = false;
  draftOn(storage).type('new', 'stub');
  migrateDrafts(tabOn(storage));
  assert.deepEqual([draftOn(storage).text, draftOn(storage).earlier], ['new', ['old']]);
  assert.ok(!storage.has(old[0]));
});

test('a download has the drafts, also that of a cell that is gone', () => {
  const store = tabOn(new FakeStorage());
  for (const id of ['a', 'gone']) new Draft(store, draftKey('n', id), '').type(`my\n${id}`, '');
  const cell = { id: 'a', cell_type: 'code', source: 'stub', metadata: {}, outputs: [{}] };
  assert.deepEqual(JSON.parse(withDrafts({ cells: [cell] }, savedDrafts(store, 'n'))).cells, [
    { ...cell, source: ['my\n', 'a'], outputs: [], execution_count: null },
    { id: 'gone', cell_type: 'raw', source: ['my\n', 'gone'], metadata: {} },
  ]);
});

test('a mark depends on the cells that its answer uses, and on no other', () => {
  const matters = (cell: string) => {
    const of = (other: string) =>
      fingerprintOf(2, [other, 'const answer = f(x, { y });', 'check(answer)']);
    return of(cell) !== of(`${cell} `);
  };
  for (const cell of [
    "import {\n  a,\n  f,\n} from '../lib';",
    "import * as x from 'lodash';",
    '  async function* f() {}',
    'const { a, b: x } = c;',
    'const a = 1, x = 2;',
    'answer.refused = 1;',
    'x.push(1);',
    'const alias = x; alias.n = 1;',
    'const other = Object.assign(x, { n: 1 });',
    'for (const key of keys) { x[key]++; }',
    'delete x.n;',
    'const { x } = c;',
    'enum x {}',
    'const y = 1;',
  ]) {
    assert.ok(matters(cell), cell);
  }
  for (const cell of ['const other = f(x);', '// const x', 'function g() {\n  const x = 1;\n}']) {
    assert.ok(!matters(cell), cell);
  }
});

test(
  'in the exercises and solutions, no cell below a check takes its mark away',
  needsShipped(),
  () => {
    process.chdir(shippedCourse());
    for (const { cells } of readCourse().filter(({ kind }) => kind !== 'lesson')) {
      const code = cells.filter(({ type }) => type === 'code');
      const sources = code.map(({ source }) => gradedSource(source));
      for (const [i, { question }] of code.entries()) {
        if (!question) continue;
        assert.equal(
          fingerprintOf(i, sources),
          fingerprintOf(i, sources.slice(0, i + 1)),
          question,
        );
      }
    }
  },
);

test('a task counts as solved only with the text, the cells above and the checks that passed', () => {
  Object.assign(globalThis, { TASKS_HASH: 'first' });
  const store = new Store(() => assert.fail('The storage is blocked.'), '');
  const cells = [
    { id: 'limit', source: 'const limit = 1;' },
    { id: 'a', source: 'const review = 0;\nawait checkA(review)' },
    { id: 'b', source: 'const review = limit;\nawait checkB(review)' },
  ];
  const solved = (): number => countSolved(store, { name: 'n', cells, tasks: [1, 2] });
  const [limit, a] = cells.map(({ id, source }) => new Draft(store, draftKey('n', id), source));
  const [markA, markB] = [2, 3].map((end) => new TaskMark(store, 'n', cells.slice(0, end)));
  markA.save({ result: 'failed', message: '' });
  markB.save({ result: 'passed', message: '' });
  assert.equal(solved(), 1);
  a.replace('const review = 1;\nawait checkA(review)');
  markA.save({ result: 'passed', message: '' });
  assert.equal(solved(), 2);
  limit.replace('const limit = 2;');
  assert.deepEqual([markA.verdict?.result, markB.verdict], ['passed', undefined]);
  Object.assign(globalThis, { TASKS_HASH: 'second' });
  assert.equal(solved(), 0);
});

test('a design counts as solved whatever the other puzzles hold, until it or the puzzles change', () => {
  Object.assign(globalThis, { TASKS_HASH: 'first', PUZZLES_HASH: 'first' });
  const store = new Store(() => assert.fail('The storage is blocked.'), '');
  const cells = ['a', 'b'].map((id) => {
    const source = `import { findTheRace } from '../lib';\nfindTheRace('${id}')`;
    return { id, source, isPuzzle: true };
  });
  const solved = (): number => countSolved(store, { name: 'n', cells, tasks: [0, 1] });
  const [a, b] = cells.map(({ id, source }) => new Draft(store, draftKey('n', id), source));
  new TaskMark(store, 'n', cells).save({ result: 'passed', message: '' });
  a.replace(`${a.text};`);
  Object.assign(globalThis, { TASKS_HASH: 'second' });
  assert.equal(solved(), 1);
  b.replace(`${b.text};`);
  assert.equal(solved(), 0);
  b.replace(b.original);
  assert.equal(solved(), 1);
  Object.assign(globalThis, { PUZZLES_HASH: 'second' });
  assert.equal(solved(), 0);
});
