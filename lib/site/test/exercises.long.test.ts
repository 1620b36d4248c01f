import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import type { Page } from 'playwright-core';
import { needsBrowser } from '../../test/needs';
import { type Notebook, readCourse } from '../build/notebook';
import { openRunner, runCells } from './cells';
import { button, cellOf, download, idle, run, Site, textOf, type } from './site';

const notebooks = readCourse();
const exercises = notebooks.filter(({ kind }) => kind === 'exercise');
const solutionOf = ({ entry }: Notebook) => notebooks.findLast((each) => each.entry === entry)!;

/** The solution's cells that the reader has to write. */
const answersOf = (exercise: Notebook) =>
  solutionOf(exercise).cells.filter(({ id, source }) =>
    exercise.cells.some(
      (stub) => stub.id === id && stub.type !== 'markdown' && stub.source !== source,
    ),
  );

/** What `npm run grade` gives each exercise in a file. */
function gradeInTerminal(file: string): string[] {
  const { stdout } = spawnSync(
    process.execPath,
    ['lib/dist/course/commands/grade.js', '--json', file],
    {
      encoding: 'utf8',
    },
  );
  const rows = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return rows.map(({ points, of }) => `${points} of ${of} points`);
}

const gradeOnPage = async (page: Page) =>
  (await page.locator('.points b').innerText()).split(': ')[1];

describe('exercises on the pages', needsBrowser, () => {
  const site = new Site();

  test('all four are solved and graded, and everything is there after a reload', async () => {
    const page = await site.open('index.html');
    const grades = [];
    for (const exercise of exercises) {
      await page.goto(site.url(`${exercise.name}.html`));
      for (const answer of answersOf(exercise)) {
        await type(cellOf(page, answer.id), answer.source);
        if (answer.type === 'code') await page.keyboard.press('Shift+Enter');
      }
      const checks = await page.locator('.check').all();
      for (const check of checks) {
        await idle(check);
        assert.match(await check.innerText(), /^✓ Right/);
      }

      await page.reload();
      for (const { id, source } of answersOf(exercise))
        assert.equal(await textOf(cellOf(page, id)), source);
      for (const check of checks) assert.match(await check.innerText(), /^✓ Right/);
      await page.goto(site.url(`${solutionOf(exercise).name}.html`));
      grades.push(await gradeOnPage(page));
      assert.match(grades.at(-1)!, /^(\d+) of \1 points$/);
    }

    await page.goto(site.url('index.html'));
    const progress = page.locator('[data-notebook^=exercises] .progress:not(:empty)');
    await progress.nth(3).waitFor();
    assert.deepEqual(
      await progress.allTextContents(),
      grades.map((grade) => `✓ ${grade}`),
    );
    assert.deepEqual(
      gradeInTerminal(await download(page, 'Download all your work', site.directory)),
      grades,
    );
  });

  test('unchecked, mistyped, endless and redefined answers get the points that the terminal gives', async () => {
    const file = join(site.directory, 'course.json');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<="timeLimitSeconds":)\d+/, '15'));
    const page = await site.open(`${exercises[0].name}.html`);
    const [one, two, three, four, five] = answersOf(exercises[0]);
    await type(cellOf(page, one.id), one.source);
    await type(cellOf(page, two.id), `${two.source}\nconst n: number = '';`);
    await type(cellOf(page, three.id), three.source);
    await page.keyboard.press('Shift+Enter');
    await page.getByText('Right.', { exact: true }).waitFor();
    await type(cellOf(page, four.id), `${four.source}\nconst scenario3 = scenario1;`);
    await type(cellOf(page, five.id), `while (Date.now());\n${five.source}`);
    const notebook = await download(page, 'Download this notebook', site.directory);

    await page.goto(site.url(`${solutionOf(exercises[0]).name}.html`));
    await page.getByRole('row', { name: /1\.5.*failed/ }).waitFor();
    assert.equal(await gradeOnPage(page), '2 of 10 points');
    assert.deepEqual(gradeInTerminal(notebook), ['2 of 10 points']);
  });

  test('PostgreSQL shows its size and progress, and a failed download can be tried again', async () => {
    const page = await site.open('notebooks/15-two-in-the-morning.html');
    await page.getByText('Pods are simulated as async tasks').waitFor();
    const cell = page.locator('.cell[data-needs=postgres]').first();
    const request = new Promise<{ abort(): Promise<void> }>((resolve) => {
      void page.context().route('**/pglite.data.bin', resolve, { times: 1 });
    });
    await button(cell, 'Run').click();
    await cell
      .getByRole('progressbar', { name: /Loading PostgreSQL: [\d.]+ of [\d.]+ MB/ })
      .waitFor();
    await (await request).abort();
    await cell.getByText('PostgreSQL could not be loaded').waitFor();
    await run(cell);
    assert.equal(await cell.locator('.error').textContent(), '');
  });

  test('PGlite refuses what needs a second connection, and wrong answers fail on it', async () => {
    const expected = {
      "import { check, startPostgres } from '../lib'; const db = await startPostgres();": /^$/,
      'await db.connect()': /only one connection/,
      "await db.query('BEGIN')": /only one connection/,
      "await db.query('BEGIN; SELECT 1 / 0')": /division by zero/,
      "await db.query('BEGIN; SELECT 1; COMMIT; SELECT 2::bigint AS token')": /token: 2n/,
      "await check('4.1', async () => {})": /✗.*A broken importer got through/,
      "await check('4.2', 'DELETE FROM price_list WHERE store = 17 AND fence <= $1')": /✗/,
      "await check('4.3', 'SELEKT')": /✗.*syntax error/,
    };
    const shown = await runCells(await openRunner(site), Object.keys(expected));
    Object.values(expected).forEach((pattern, i) => assert.match(shown[i], pattern));
  });
});
