import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { build } from 'esbuild';
import dropWhile from 'lodash/dropWhile';
import type { Page } from 'playwright-core';
import { CELLS } from '../../kernel/test/cells';
import { CLIENT } from '../build/bundle';
import { readCourse } from '../build/notebook';
import { cellOf, run, type Site } from './site';

const NO_MODULE = /A page can't load '.+'\. Run this cell in JupyterLab/;

/** Where a page differs from the kernel, and what one of the cells shows there. */
const EXCEPTIONS: Record<string, RegExp> = {
  // A page has no files, no packages but its own, and no process.
  'imports: by name, all, default, types, and as a call': NO_MODULE,
  'an import of a package that is an ES module only': NO_MODULE,
  'an import of JSON': NO_MODULE,
  'a TypeScript file beside the notebook is read again when it has changed': NO_MODULE,
  'TypeScript files may import each other': NO_MODULE,
  '`import.meta` knows the folder, and an import may end in `.ts`': /'dirname' does not exist/,
  'the types are those of the Node that runs': NO_MODULE,
  '`process.exit` ends only its cell': /process is not defined/,
  // Its editor underlines the error, so the message doesn't repeat the line.
  'an apostrophe in single quotes gives one error, which suggests double quotes':
    /^line 2: The apostrophe in 'A's write' .*: "A's write"\..*\n$/,
  'a curly quotation mark is named': /^line 1: .* curly quotation mark.*\n$/,
  'a syntax error gives no advice about the cells above': /^line 1: ',' expected.*\n$/,
  // It words these errors differently.
  'decorators are refused with their line': /line 2: Unexpected character '@'/,
  "an error's stack names the learner's own lines, its cause and its own fields":
    /Error: no\n {4}at line \d of the cell that begins with “.+”\n {4}at line 1\n {4}caused by RangeError: far/,
};

const PAGE_CELLS: typeof CELLS = {
  'imports of the modules that a page has': [
    "import _, { sum as total } from 'lodash';\nimport * as all from 'lodash';",
    "(await import('lodash')).sum === total && _.sum === all.sum",
    'true',
  ],
  'an import of several lines': [
    "import {\n  explore,\n} from '../lib';\nthrow new Error('no');",
    'Error: no\n    at line 4',
  ],
  'assert narrows types, and shows a BigInt': [
    "import assert from 'node:assert/strict';\nconst token = [1n].at(0);",
    'assert(token); assert.deepEqual({ token: token + 1n }, { token: 3n })',
    /token: 2n/,
  ],
  'a printed error has its name and message, although the stacks of Firefox and Safari do not': [
    "const error = new RangeError('boom');\nerror.stack = 'run@cell-0:1:15\\n@[native code]\\n';",
    'console.log({ error })',
    /error: RangeError: boom\n +at run \(cell-0:1:15\)/,
  ],
  "Safari's reference error is worded like that of other browsers, so that a check understands it":
    [
      'throw new ReferenceError("Can\'t find variable: answer")',
      'ReferenceError: answer is not defined\n    at line 1',
    ],
  'progress is not part of the output': [
    "Reflect.get(globalThis, Symbol.for('Jupyter.progress'))('Working …'); 1",
    '1',
  ],
  "an answer's own `check` works, and doesn't replace the check of a question": [
    "import { check } from '../lib';",
    'function check(...values: unknown[]) { return 150 + values.length; }',
    "const scenario1 = { get finalBalance() { return check(); }, refused: 'nothing' };",
    "await check('1.1', scenario1)",
    /^\s*✓ Right/,
  ],
  'a server is refused': [
    "import { startRedis } from '../lib';\nawait startRedis()",
    /startRedis doesn't work on a page/,
  ],
};

export function testCells(site: Site): void {
  test('a cell means the same as in the kernel', async () => {
    const page = await openRunner(site);
    const wrong = Object.keys(EXCEPTIONS).filter((claim) => !(claim in CELLS));
    for (const [claim, row] of Object.entries({ ...CELLS, ...PAGE_CELLS })) {
      const shown = await runCells(page, row.slice(0, -1) as string[]);
      const expected = EXCEPTIONS[claim] ?? row.at(-1);
      const actual = claim in EXCEPTIONS ? shown.join('\n') : shown.at(-1)!;
      const fits = typeof expected === 'string' ? actual === expected : expected.test(actual);
      if (!fits) wrong.push(`${claim}: ${actual.slice(0, 300)}`);
    }
    assert.deepEqual(wrong, []);
    // The browser also logs the rejection that one of the cells leaves unhandled on purpose.
    site.failures = site.failures.filter((failure) => !failure.includes('Error: unheard'));
  });

  test('a cell that needs no server runs below those that do, and fetches no PostgreSQL', async () => {
    for (const needs of ['server', 'postgres']) {
      const [[name, id]] = readCourse().flatMap((notebook) => {
        const cells = dropWhile(notebook.cells, (cell) => cell.needs !== needs);
        const below = cells.find((cell) => cell.needs === 'nothing' && cell.outputs.length > 0);
        return below ? [[notebook.name, below.id]] : [];
      });
      const cell = cellOf(await site.open(`${name}.html`), id);
      await run(cell);
      assert.equal(await cell.locator('.error').textContent(), '');
      assert.notEqual(await cell.locator('.result').innerText(), '');
    }
    assert.doesNotMatch(site.requested.join(), /pglite/);
  });
}

/** A page with the pages' own `Runner`, for cells that no notebook has. */
export async function openRunner(site: Site): Promise<Page> {
  await build({
    stdin: {
      contents: "import { Runner } from './page/runner'; self.runner = new Runner();",
      resolveDir: CLIENT,
    },
    bundle: true,
    outfile: join(site.directory, 'runner.js'),
  });
  const page = await site.open('index.html');
  await page.addScriptTag({ url: 'runner.js' });
  return page;
}

declare const runner: import('../client/page/runner').Runner; // in the page

/** The text that each cell shows. */
export function runCells(page: Page, cells: string[]): Promise<string[]> {
  return page.evaluate(async (sources) => {
    const shown = [];
    for (const index of sources.keys()) {
      const { html, error = '' } = await runner.run({ sources, index }, { checksTypes: true });
      shown.push(new DOMParser().parseFromString(html, 'text/html').body.textContent + error);
    }
    return shown;
  }, cells);
}
