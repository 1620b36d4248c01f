import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { startKernel } from './test/kernel';

const folder = mkdtempSync(path.join(tmpdir(), 'lease-lab-test-'));
const notebook = path.join(folder, 'a.ipynb');
let kernel: Awaited<ReturnType<typeof startKernel>>;
before(async () => (kernel = await startKernel({ folder, env: { JPY_SESSION_NAME: notebook } })));
after(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true });
});

type Cell = [id: string, code: string, deletedCells?: string[]];
let scenarioCount = 0;

/** Gives a scenario cell ids and names of its own, so that all scenarios can share one kernel. */
function newScenario() {
  const suffix = `_${++scenarioCount}`;
  const rename = (code: string): string =>
    code.replace(/\b(answer|helper|middle)\b/g, `$&${suffix}`);
  return {
    /** Runs the cells, and returns the output of the last one. */
    async run(...cells: Cell[]): Promise<string> {
      let output = '';
      for (const [id, code, deleted = []] of cells) {
        const deletedIds = deleted.map((each) => each + suffix);
        ({ output } = await kernel.runCell(id + suffix, rename(code), deletedIds));
      }
      return output.replaceAll(suffix, '');
    },
    save(id: string, code: string, savedAt: Date, cell_type = 'code'): void {
      const cells = [{ id: id + suffix, cell_type, source: [rename(code)] }];
      writeFileSync(notebook, JSON.stringify({ cells }));
      utimesSync(notebook, savedAt, savedAt);
    },
  };
}

const FIRST: Cell = ['a', 'const answer = 1;'];
const USE: Cell = ['use', 'answer'];
const IMPORT: Cell = ['a', "import { sep as answer } from 'node:path';"];
const HAS_ERROR = /^The cell that defines answer has an error to fix first\./;
const IS_GONE = /^The definition of answer has been renamed, moved or deleted/;

const SCENARIOS: Record<string, [cells: Cell[], lastOutput: RegExp]> = {
  'a type error withdraws the earlier value': [
    [FIRST, ['a', 'const answer: string = 2;'], USE],
    HAS_ERROR,
  ],
  'a syntax error that hides the name withdraws the earlier value': [
    [FIRST, ['a', 'cons answer = 2;'], USE],
    HAS_ERROR,
  ],
  'an exception before the definition withdraws the earlier value': [
    [FIRST, ['a', "JSON.parse('{'); const answer = 2;"], USE],
    HAS_ERROR,
  ],
  'a second definition that fails withdraws the value of the first': [
    [FIRST, ['b', 'const answer = (;'], USE],
    HAS_ERROR,
  ],
  'a definition that has never compiled is reported as an error, not as unknown': [
    [['a', 'const answer: string = 2;'], USE],
    HAS_ERROR,
  ],
  'an exception after the definition keeps the new value': [
    [FIRST, ['a', "const answer = 2; JSON.parse('{');"], USE],
    /^2$/,
  ],
  'an unchanged import stays usable when its cell has a type error': [
    [IMPORT, ['a', `${IMPORT[1]} const other: string = 2;`], USE],
    /^'\/'$/,
  ],
  'an unchanged import stays usable when its cell has a syntax error': [
    [IMPORT, ['a', `${IMPORT[1]} const other = (;`], USE],
    /^'\/'$/,
  ],
  'an import that was replaced by a broken definition is withdrawn': [
    [IMPORT, ['a', 'const answer: string = 2;'], USE],
    HAS_ERROR,
  ],
  'an import from another module is withdrawn if its cell has an error': [
    [IMPORT, ['a', "import { EOL as answer } from 'node:os'; const other = (;"], USE],
    HAS_ERROR,
  ],
  'fixing the error makes the name usable again': [
    [FIRST, ['a', 'const answer = (;'], ['a', 'const answer = 3;'], USE],
    /^3$/,
  ],
  'deleting a failed second definition makes the first usable again': [
    [FIRST, ['b', 'const answer = (;'], ['use', 'answer', ['b']]],
    /^1$/,
  ],
  'a renamed definition is gone': [[FIRST, ['a', 'const helper = 1;'], USE], IS_GONE],
  'a definition that was commented out is gone': [
    [FIRST, ['a', '// const answer = 1;'], USE],
    IS_GONE,
  ],
  'the definition in a deleted cell is gone': [[FIRST, ['use', 'answer', ['a']]], IS_GONE],
  'a value from a deleted second definition is not used': [
    [FIRST, ['b', 'const answer = 2;'], ['use', 'answer', ['b']]],
    /^The value of answer was overwritten/,
  ],
  'a function is withdrawn when its helper fails': [
    [
      ['h', 'const helper = () => 1;'],
      ['a', 'const answer = () => helper();'],
      ['h', 'const helper = (;'],
      ['use', 'answer()'],
    ],
    /^The cell that defines helper has an error/,
  ],
  'a function uses its changed helper without being run again': [
    [
      ['h', 'const helper = () => 1;'],
      ['a', 'function answer() { return helper(); }'],
      ['h', 'const helper = () => 2;'],
      ['use', 'answer()'],
    ],
    /^2$/,
  ],
  'a subclass has to run again after its base class has changed': [
    [
      ['h', 'class helper { n = 1 }'],
      ['a', 'class answer extends helper {}'],
      ['h', 'class helper { n = 2 }'],
      USE,
    ],
    /^The cell that defines answer last ran with an earlier version of helper/,
  ],
  'a computed value has to run again after an indirect input has changed': [
    [
      ['h', 'const helper = 1;'],
      ['m', 'const middle = () => helper;'],
      ['a', 'const answer = middle();'],
      ['h', 'const helper = 2;'],
      USE,
    ],
    /earlier version of helper/,
  ],
  'running an unchanged cell again withdraws nothing': [
    [['h', 'const helper = 1;'], ['a', 'const answer = helper;'], ['h', 'const helper = 1;'], USE],
    /^1$/,
  ],
  'adding an import withdraws nothing': [
    [
      ['h', "import { sep as helper } from 'node:path';"],
      ['a', 'const answer = helper.length;'],
      ['h', "import { sep as helper, join } from 'node:path';"],
      USE,
    ],
    /^1$/,
  ],
  'a parameter, a property, a string and a comment are no use of a name': [
    [
      FIRST,
      ['a', 'const answer = (;'],
      ['use', "[{ answer: 'answer' }].map((answer) => answer.answer).length // answer"],
    ],
    /^1$/,
  ],
  'functions that call each other can be fixed after both have failed': [
    [
      ['h', 'function helper() { return 1; }'],
      ['a', 'function answer() { return helper(); }'],
      ['h', 'function helper( {'],
      ['a', 'function answer( {'],
      ['h', 'function helper(n = 0): number { return n ? answer() : 4; }'],
      ['a', 'function answer(): number { return helper(); }'],
      ['use', 'answer()'],
    ],
    /^4$/,
  ],
};

for (const [claim, [cells, lastOutput]] of Object.entries(SCENARIOS)) {
  test(claim, async () => assert.match(await newScenario().run(...cells), lastOutput));
}

test('a cell that was edited and saved has to run before its names are used', async () => {
  const { run, save } = newScenario();
  const beforeRun = new Date(Date.now() - 1_000);
  await run(FIRST);
  save('a', 'const answer = 2;', beforeRun);
  assert.equal(await run(USE), '1', 'a file that is older than the run proves nothing');
  save('a', 'const answer = 1;', new Date());
  assert.equal(await run(USE), '1');
  save('a', 'const answer = 2;', new Date());
  assert.match(await run(USE), /^The cell that defines answer has been edited since it last ran/);
  save('a', 'const answer = 1;', new Date(), 'markdown');
  assert.match(await run(USE), IS_GONE);
  writeFileSync(notebook, '{ "cells": [');
  assert.equal(await run(USE), '1', 'a file that is only half written is ignored');
});

test('a client that sends no cell ids is also told of a compiler error', async () => {
  await kernel.run('const answer = 1;');
  await kernel.run('const answer: string = 2;');
  assert.match((await kernel.run('answer')).output, HAS_ERROR);
});
