import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { factsOf } from './cell-facts';
import { History } from './history';
import { planFor } from './prerequisites';

/** The id of a cell that a learner has added in JupyterLab. */
const OWN = '0b5f0c1e-7d5e-4c57-9b0e-3f2a6f1d8c44';
const IMPORT = "import { sep } from 'node:path';";

type Notebook = Record<string, string>;

/** Records a run without running anything. A cell's own words say how it ends. */
function record(history: History, notebook: Notebook, cellId: string): void {
  const source = notebook[cellId];
  const names = factsOf(source).definitions.map(({ name }) => name);
  const hasThrown = source.includes('fail()');
  const defined = hasThrown || source.includes('// type error') ? [] : names;
  const cells = { savedAtMs: Infinity, code: new Map(Object.entries(notebook)) };
  history.record(
    { cellId, source, notebook: cells, deletedCells: [], receivedAtMs: 0 },
    { declares: names, imports: [], uses: [], isDeferred: false },
    { defined, hasThrown, hasStartedServer: source.includes('start(') },
  );
}

/** An id stands for running that cell, and an object for editing cells. An empty text deletes a cell. */
type Action = string | Notebook;

/** Returns what happens before `target` runs, after the learner has taken these actions. */
function planAfter(initial: Notebook, actions: Action[]): string[] {
  const [history, notebook] = [new History(), { ...initial }];
  for (const action of actions) {
    if (typeof action === 'string') record(history, notebook, action);
    else Object.assign(notebook, action);
  }
  const { prerequisites, skipped } = planFor('target', new Map(Object.entries(notebook)), history);
  return [
    ...prerequisites.map(({ cellId, isImportsOnly }) =>
      isImportsOnly ? `imports of ${cellId}` : cellId,
    ),
    ...new Set(skipped.map(({ cellId, mayChange }) => `skips ${cellId} for ${mayChange}`)),
  ];
}

type Case = [notebook: Notebook, plan: string[], actions?: Action[]];

const CASES: Record<string, Case> = {
  'definitions are followed, and unrelated cells are left out, even broken ones': [
    { a: 'const x = 1;', b: 'const broken = (', c: 'const y = x;', text: '', target: 'y' },
    ['a', 'c'],
  ],
  'a type is needed like a value': [
    {
      a: 'interface Ending {}',
      b: 'interface Base {}',
      c: 'const x = 1;',
      d: 'namespace Space { export type T = 1; }',
      target: 'class C implements Base { p?: Ending | typeof x | Space.T }',
    },
    ['a', 'b', 'c', 'd'],
  ],
  'comments, strings, fields and parameters need nothing': [
    {
      a: 'const x = 1; interface Row {}',
      target: "// x Row\nconst f = <Row,>(x: Row) => ({ x: 'x Row', y: x }).x;",
    },
    [],
  ],
  "a function's body needs its names": [
    { a: 'const x = 1;', target: 'function f() { return x; }' },
    ['a'],
  ],
  'a definition is needed even if a global has its name': [
    { a: 'const performance = 1;', target: 'performance' },
    ['a'],
  ],
  'the nearest definition above counts': [
    { a: 'const x = 1;', b: 'const x = 2;', target: 'x', c: 'const x = 3;' },
    ['b'],
  ],
  'a newer definition is needed although an older one has run': [
    { a: 'const x = 1; const f = () => x;', b: 'const x = 2;', target: 'f()' },
    ['b'],
    ['a'],
  ],
  'a definition below is never run': [{ target: 'x', a: 'const x = 1;' }, []],
  'a half-typed definition is needed, so that its error is shown': [
    { a: 'const x = (', target: 'x' },
    ['a'],
  ],
  'a cell that has run is not repeated': [
    { a: 'const list = [1];', b: 'list.push(2)', c: 'list.push(3)', target: 'list' },
    ['c'],
    ['a', 'b'],
  ],
  'an import is taken without the rest of its cell': [
    { a: `${IMPORT} const server = await start();`, target: 'sep' },
    ['imports of a'],
  ],
  'an import is not needed if any cell has made the same one': [
    { a: IMPORT, target: 'sep', b: IMPORT },
    [],
    ['b'],
  ],
  'an import is needed if its name was imported from elsewhere': [
    { a: "import { sep } from 'node:path/win32';", b: IMPORT, target: 'sep' },
    ['imports of b'],
    ['a'],
  ],
  'cells that may change a value are needed, also if they reach it through a function': [
    {
      a: 'const db = await start(); let count = 0; const other = [];',
      b: 'const insert = () => db.insert();',
      c: 'await insert()',
      d: 'count += 1',
      e: 'other.push(1)',
      f: 'const neverCalled = () => db.clear();',
      target: '[db.size, count]',
    },
    ['a', 'b', 'c', 'd'],
  ],
  "cells that only share a class, a function or a constant aren't needed": [
    { a: 'class C {} const f = () => 1, n = 1;', b: 'new C(f(n))', target: '[C, f, n]' },
    ['a'],
  ],
  "a learner's own cell runs if it defines a name": [
    { a: 'const list = [1];', [OWN]: 'const n = list.length;', target: '[list, n]' },
    ['a', OWN],
  ],
  "a learner's unrelated cell is left out": [
    { a: 'const list = [1];', [OWN]: 'for (;;);', target: 'list' },
    ['a'],
  ],
  "a learner's own cell is skipped and reported if it may change a value": [
    { a: 'const db = await start();', [OWN]: 'await db.drop()', target: 'db' },
    ['a', `skips ${OWN} for db`],
  ],
  "a learner's own cell isn't reported once it has run": [
    { a: 'const list = [];', [OWN]: 'list.push(1)', target: 'list' },
    [],
    ['a', OWN],
  ],
  "after an edit, the course's changes are repeated, and the learner's are reported": [
    { a: 'const list = [];', b: 'list.push(1)', [OWN]: 'list.push(2)', target: 'list' },
    ['a', 'b', `skips ${OWN} for list`],
    ['a', 'b', OWN, { a: 'const list = [0];' }],
  ],
  "an edited cell that only changes a value isn't repeated, but reported": [
    { a: 'const list = [];', b: 'list.push(1)', target: 'list' },
    ['skips b for list'],
    ['a', 'b', { b: 'list.push(2)' }],
  ],
  'an edited answer is repeated, even if it awaits something': [
    { a: 'const x = 1;', target: 'x' },
    ['a'],
    ['a', 'target', { a: 'const x = await f();' }],
  ],
  "a new blank line isn't an edit": [
    { a: 'const x = 1;', target: 'x' },
    [],
    ['a', { a: 'const x = 1;\n' }],
  ],
  'an edited helper is repeated, and so is the answer that uses it': [
    { a: 'const x = 1;', b: 'const y = x + 1;', target: 'y' },
    ['a', 'b'],
    ['a', 'b', { a: 'const x = 2;' }],
  ],
  'an answer is repeated after its edited helper has run': [
    { a: 'const x = 1;', b: 'const y = x + 1;', target: 'y' },
    ['b'],
    ['a', 'b', { a: 'const x = 2;' }, 'a'],
  ],
  'rerunning an unchanged function repeats nothing': [
    { a: 'function f() {}', b: 'const y = f();', target: 'y' },
    [],
    ['a', 'b', 'a'],
  ],
  'restarting a server repeats the cells that used the old one': [
    { a: 'const db = await start();', b: 'const night = await fill(db);', target: 'night' },
    ['b'],
    ['a', 'b', 'a'],
  ],
  'a cell that has started a server is never repeated': [
    { a: 'const port = 1;', b: 'const db = await start(port);', c: 'db.fill()', target: 'db' },
    ['a'],
    ['a', 'b', 'c', { a: 'const port = 2;', b: 'const db = await start(port, 2);' }],
  ],
  "a server's cell is still known after a run that didn't start": [
    { a: 'const db = await start();', target: 'db' },
    [],
    ['a', { a: 'const db = 1; // type error' }, 'a', { a: 'const db = await start();' }],
  ],
  "a server's cell is still known after it has got a new id": [
    { a: 'const db = await start();', [OWN]: '', target: 'db' },
    [],
    ['a', { a: '', [OWN]: 'const db =\n\nawait start();' }],
  ],
  "a cell that threw isn't repeated": [{ a: 'const x = fail();', target: 'x' }, [], ['a']],
  "a cell that didn't start is tried again": [
    { a: 'const x = 1; // type error', target: 'x' },
    ['a'],
    ['a'],
  ],
  'an answer is restored after a scratch cell above it has overwritten it': [
    { [OWN]: 'const x = 0;', a: 'const x = 1;', target: 'x' },
    ['a'],
    ['a', OWN],
  ],
  'an answer is restored after the scratch cell that overwrote it was deleted': [
    { a: 'const x = 1;', [OWN]: 'const x = 0;', target: 'x' },
    ['a'],
    ['a', OWN, { [OWN]: '' }],
  ],
  'an answer is restored if a cell that has to run overwrites it': [
    { a: 'const x = 1, y = 1;', b: 'const x = 2;', target: '[x, y]' },
    ['a', 'b'],
    ['b'],
  ],
  "a cell doesn't read the value of a later cell above the target": [
    { a: 'const x = 1;', b: 'const y = x;', c: 'const x = 2;', target: '[x, y]' },
    ['a', 'b', 'c'],
    ['a', 'c'],
  ],
  'a definition below the target stays once it has run': [
    { a: 'const x = 1;', target: 'x', [OWN]: 'const x = 2;' },
    [],
    [OWN],
  ],
  'a definition below the target gives way to an edit above': [
    { a: 'const x = 1;', target: 'x', [OWN]: 'const x = 2;' },
    ['a'],
    [OWN, { a: 'const x = 3;' }],
  ],
  'a definition below the target gives way if the cell above has to run for another name': [
    { a: 'const x = 1, y = 1;', b: 'const z = x;', target: '[y, z]', [OWN]: 'const x = 2;' },
    ['a', 'b'],
    [OWN, 'b'],
  ],
  'an edited definition below the target is left for `findOutdated` to report': [
    { a: 'const x = 1;', target: 'x', [OWN]: 'const x = 2;' },
    [],
    ['a', OWN, { [OWN]: 'const x = 3;' }],
  ],
  'a broken scratch definition is ignored once the answer above it has run': [
    { a: 'const x = 1;', [OWN]: 'const x = AB; // type error', target: 'x' },
    ['a'],
    [OWN, 'a', { a: 'const x = 2;' }],
  ],
  'a broken definition is needed if it is the latest attempt': [
    { a: 'const x = 1;', [OWN]: 'const x = AB; // type error', target: 'x' },
    [OWN],
    ['a', OWN],
  ],
  "an import isn't taken from a scratch cell that repeats it": [
    { a: IMPORT, [OWN]: "import { sep, typo } from 'node:path'; // type error", target: 'sep' },
    ['imports of a'],
    ['a', OWN],
  ],
  'an import is repeated after its cell has been edited': [
    { a: IMPORT, target: 'sep' },
    ['imports of a'],
    ['a', { a: "import { join, sep } from 'node:path';" }],
  ],
  'the same import in a cell below is no obstacle': [
    { a: `${IMPORT} const x = sep;`, target: 'x', b: IMPORT },
    ['a'],
    ['b'],
  ],
  "nothing runs for a cell that isn't in the notebook": [{ a: 'const x = 1;', b: 'x' }, []],
};

for (const [claim, [notebook, plan, actions = []]] of Object.entries(CASES)) {
  test(claim, () => assert.deepEqual(planAfter(notebook, actions), plan));
}

test('after any edits and runs, the last cell gets the values of a run from the top', () => {
  const cell = fc.record({
    name: fc.constantFrom('a', 'b', 'c', 'd'),
    uses: fc.subarray(['a', 'b', 'c', 'd'], { maxLength: 2 }),
    version: fc.nat(2),
  });
  const action = fc.record({ index: fc.nat(5), edit: fc.option(cell, { freq: 2 }) });
  const sourceOf = ({ name, uses, version }: { name: string; uses: string[]; version: number }) =>
    `const ${name} = [${[version, ...uses.filter((other) => other !== name)].join(', ')}];`;
  const evaluate = (source: string, values: Record<string, unknown>): void => {
    const [name, , ...uses] = source.slice('const '.length).match(/\w+/g)!;
    values[name] = [source, ...uses.map((other) => values[other])];
  };
  const cases = fc.property(
    fc.array(cell, { minLength: 6, maxLength: 6 }),
    fc.array(action, { maxLength: 12 }),
    (cells, actions) => {
      const notebook: Notebook = Object.fromEntries([
        ...['a', 'b', 'c', 'd'].map((name) => [`first-${name}`, `const ${name} = [0];`]),
        ...cells.map((each, index) => [`cell-${index}`, sourceOf(each)]),
        ['target', 'const all = [0, a, b, c, d];'],
      ]);
      const [history, values] = [new History(), {} as Record<string, unknown>];
      const run = (id: string): void => {
        const { prerequisites } = planFor(id, new Map(Object.entries(notebook)), history);
        for (const each of [...prerequisites.map(({ cellId }) => cellId), id]) {
          evaluate(notebook[each], values);
          record(history, notebook, each);
        }
      };
      for (const { index, edit } of actions) {
        if (edit) notebook[`cell-${index}`] = sourceOf(edit);
        else run(`cell-${index}`);
      }
      run('target');
      const fromTheTop: Record<string, unknown> = {};
      for (const source of Object.values(notebook)) evaluate(source, fromTheTop);
      assert.deepEqual(values.all, fromTheTop.all);
    },
  );
  fc.assert(cases, { seed: 79, numRuns: 500 });
});

test('every cell of a long chain is needed', () => {
  const chain = Array.from({ length: 300 }, (_, i) => [`v${i}`, `const v${i + 1} = [v${i}];`]);
  const notebook = { ...Object.fromEntries(chain), target: 'v300' };
  assert.deepEqual(planAfter(notebook, []), Object.keys(notebook).slice(0, -1));
});
