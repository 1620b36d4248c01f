import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { needsBrowser } from '../../test/needs';
import { openRunner, runCells } from './cells';
import { answersOf, exercises, gradeInTerminal, gradeOnPage, solutionOf } from './exercises';
import { button, cellOf, download, idle, run, Site, textOf, type } from './site';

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

  test('PostgreSQL shows its size and progress, and a failed download can be tried again', async () => {
    const page = await site.open('notebooks/15-two-in-the-morning.html');
    await page.getByText('Pods are simulated as async tasks').waitFor();
    const cell = page.locator('.cell.shows[data-needs=postgres]').first();
    const request = new Promise<{ abort(): Promise<void> }>((resolve) => {
      void page.context().route('**/pglite.data.bin', resolve, { times: 1 });
    });
    await button(cell, 'Run').click();
    await cell
      .getByRole('progressbar', { name: /Loading PostgreSQL: [\d.]+ of [\d.]+ MB/ })
      .waitFor();
    await (await request).abort();
    // The cell needs an earlier one, which starts PostgreSQL and therefore shows the error.
    const start = page.locator('.cell[data-needs=postgres]').first();
    await start.getByText('PostgreSQL could not be loaded').waitFor();
    await run(cell);
    assert.deepEqual(await start.or(cell).locator('.error').allTextContents(), ['', '']);
    await cell.getByText('monday.csv').first().waitFor();
  });

  test('PGlite refuses what needs a second connection, and judges answers as a server does', async () => {
    const expected = {
      "import { check, startPostgres } from '../lib'; const db = await startPostgres();": /^$/,
      'await db.connect()': /only one connection/,
      "await db.query('BEGIN')": /only one connection/,
      "await db.query('BEGIN; SELECT 1 / 0')": /division by zero/,
      "await db.query('BEGIN; SELECT 1; COMMIT; SELECT 2::bigint AS token')": /token: 2n/,
      "await check('4.1', async () => {})": /✗.*A broken importer got through/,
      "await check('4.2', 'DELETE FROM price_list WHERE store = 17 AND fence <= $1')": /✗/,
      "await check('4.3', 'SELEKT')": /✗.*syntax error/,
      'const close = (fence: string) => check("4.2", `UPDATE public.price_list SET fence = $1, file = NULL WHERE store = 17 AND (${fence}) <= $1`);':
        /^$/,
      "await close('fence')": /✓/,
      "await close('SELECT fence FROM public.price_list WHERE store = 17')":
        /✗.*before an import with token 3/,
      "await close('SELECT fence FROM price_list WHERE store = 17 FOR UPDATE NOWAIT')":
        /✗.*gives up/,
      "await check('4.2', 'INSERT INTO price_list VALUES (17, $1, NULL) ON CONFLICT (store) DO UPDATE SET fence = $1, file = NULL WHERE (SELECT fence FROM price_list WHERE store = 17 FOR UPDATE NOWAIT) <= $1')":
        /✓/,
      "import { checkPrevention } from '../lib'; await checkPrevention('ALTER ROLE scripts NOLOGIN')":
        /✗/,
      // If this check reused the last one's PGlite, the login would still be disabled.
      "await checkPrevention('REVOKE UPDATE ON public.store_catalogue FROM scripts')": /✓/,
    };
    const shown = await runCells(await openRunner(site), Object.keys(expected));
    Object.values(expected).forEach((pattern, i) => assert.match(shown[i], pattern));
  });
});
