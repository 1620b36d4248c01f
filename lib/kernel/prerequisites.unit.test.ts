import assert from 'node:assert/strict';
import { test } from 'node:test';
import { factsOf } from './cell-facts';
import { type KernelState, prerequisitesOf } from './prerequisites';

/** The id of a cell that a learner has added in JupyterLab. */
const OWN = '0b5f0c1e-7d5e-4c57-9b0e-3f2a6f1d8c44';
const IMPORT = "import { sep } from 'node:path';";

/** Returns the ids of the cells that `target` needs, after the cells in `ran` have run in that order. */
function neededIn(notebook: Record<string, string>, ran: string[]): string[] {
  const state: KernelState = { ran: new Set(ran), origins: new Map() };
  for (const cellId of ran) {
    const source = notebook[cellId];
    for (const { name } of factsOf(source).definitions) state.origins.set(name, { cellId, source });
  }
  return prerequisitesOf('target', new Map(Object.entries(notebook)), state).map(
    ({ cellId, isImportsOnly }) => (isImportsOnly ? `imports of ${cellId}` : cellId),
  );
}

type Case = [notebook: Record<string, string>, needed: string[], ran?: string[]];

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
  "nothing runs if a learner's own cell may change a value": [
    { a: 'const db = await start();', [OWN]: 'await db.drop()', target: 'db' },
    [],
  ],
  'nothing runs if that would overwrite the value of a cell below': [
    { a: 'const x = 1, y = 1;', b: 'const x = 2;', target: '[x, y]' },
    [],
    ['b'],
  ],
  'nothing runs if a cell would read the value of a cell below': [
    { a: 'const x = 1;', b: 'const y = x;', c: 'const x = 2;', target: 'y' },
    [],
    ['a', 'c'],
  ],
  'the same import in a cell below is no obstacle': [
    { a: `${IMPORT} const x = sep;`, target: 'x', b: IMPORT },
    ['a'],
    ['b'],
  ],
  "nothing runs if an integer id has hidden the cells' order": [
    { target: 'x', 12345678: 'const x = 1;' },
    [],
  ],
  "nothing runs for a cell that isn't in the notebook": [{ a: 'const x = 1;', b: 'x' }, []],
};

for (const [claim, [notebook, needed, ran = []]] of Object.entries(CASES)) {
  test(claim, () => assert.deepEqual(neededIn(notebook, ran), needed));
}
