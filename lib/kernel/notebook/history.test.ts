// Uses a real kernel, with its type checker. `execute.unit.test.ts` has the cases that don't need one.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { startKernel } from '../test/kernel';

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
  'fixing the error makes the name usable again': [
    [FIRST, ['a', 'const answer = (;'], ['a', 'const answer = 3;'], USE],
    /^3$/,
  ],
  'deleting a failed second definition makes the first usable again': [
    [FIRST, ['b', 'const answer = (;'], ['use', 'answer', ['b']]],
    /^1$/,
  ],
  'the definition in a deleted cell is gone': [[FIRST, ['use', 'answer', ['a']]], IS_GONE],
  'a function uses its changed helper without being run again': [
    [
      ['h', 'const helper = () => 1;'],
      ['a', 'function answer() { return helper(); }'],
      ['h', 'const helper = () => 2;'],
      ['use', 'answer()'],
    ],
    /^2$/,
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
