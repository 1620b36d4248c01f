import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page, Route } from 'playwright-core';
import { questions } from '../../grade/questions';
import { modelOf } from '../../grade/test/test-answers';
import { tasksOf } from '../../test/lessons/cells';
import { code, openFixture } from './fixture';
import { BASE, button, cellOf, idle, run, type Site, textOf, type, withoutTypes } from './site';

const LESSON = 'notebooks/03-the-paused-holder';
const [{ id: TASK, stub: STUB, solved: SOLVED }] = tasksOf(`${LESSON}.ipynb`);
const REDIS_LESSON = 'notebooks/09-redis-locks';
const TYPE_ERROR = "const count: number = '';\n";

const resultOf = (cell: Locator): Promise<string | null> => cell.locator('.result').textContent();

async function answer(cell: Locator, source: string): Promise<string> {
  await type(cell, source);
  await run(cell);
  return `${await resultOf(cell)}${await cell.locator('.error').textContent()}`;
}

/** Tests that a verdict belongs to the text above it, and that other cells can't block it. */
export function testVerdicts(site: Site): void {
  /** Returns what the contents say about the lesson. They are opened in a second tab. */
  async function progressIn(page: Page, lesson = LESSON): Promise<string> {
    const contents = await page.context().newPage();
    await page.evaluate(
      (key) => localStorage.setItem(key, '{}'),
      `lease-lab ${BASE}read:${lesson}`,
    );
    await contents.goto(site.url('index.html'));
    const text = await contents
      .locator(`[data-notebook="${lesson}"] .progress:not(:empty)`)
      .innerText();
    await contents.close();
    return text;
  }

  test("a task's ✓ survives a reload, is in the contents, and goes and returns with its text", async () => {
    const page = await withoutTypes(await site.open(`${LESSON}.html`));
    const task = cellOf(page, TASK);
    assert.match(await answer(task, SOLVED), /^✓ Right/);
    await page.reload();
    assert.match((await resultOf(task))!, /^✓ Right/);
    assert.equal(await task.locator('.result.old').count(), 0);
    assert.equal(await progressIn(page), '✓ read, ✓ task solved');

    await button(task, 'Reset').click();
    assert.match((await resultOf(task))!, /^○ Not attempted/);
    assert.equal(await progressIn(page), '✓ read');
    await button(task, 'Undo reset').click();
    assert.match((await resultOf(task))!, /^✓ Right/);

    await type(task, SOLVED.replace('await wait(0);', ''));
    assert.match((await resultOf(task))!, /^\? Not checked.*Hint/);
    await page.reload();
    assert.match((await resultOf(task))!, /^\? Not checked.*Hint/);
    assert.equal(await task.locator('.result.old').count(), 0);
    assert.equal(await progressIn(page), '✓ read');
    await run(task);
    await page.reload();
    assert.match((await resultOf(task))!, /^✗ Not yet.*Hint/);
  });

  test('an answer that is pasted over its check says how to restore that check', async () => {
    const task = cellOf(await withoutTypes(await site.open(`${LESSON}.html`)), TASK);
    const pasted = SOLVED.split('\n\n')[1];
    for (const source of [pasted, `${pasted}\nmissing();`, SOLVED.replace(/^await/m, '// $&')]) {
      assert.match(await answer(task, source), /^\? Your answer isn.t checked/);
    }
    await answer(task, pasted);
    const [imports, call] = await task.locator('.result code').allTextContents();
    await type(task, [imports, pasted].join('\n'));
    assert.deepEqual(await task.locator('.result code').allTextContents(), [imports, call]);
    assert.match(await answer(task, [imports, pasted, call].join('\n')), /^✓ Right/);
    await type(task, pasted);
    assert.match((await resultOf(task))!, /^\? Not checked/);

    // A saved verdict replaces the advice without a run, and has to disappear after an edit too.
    await run(task);
    await type(task, [imports, pasted, call].join('\n'));
    assert.match((await resultOf(task))!, /^✓ Right/);
    await type(task, pasted);
    assert.match((await resultOf(task))!, /^\? Not checked/);
  });

  test("a pasted answer's error shows the type that its cell has lost", async () => {
    const page = await site.open('exercises/2-a-conditional-write.html');
    const cell = cellOf(page, 'ts-interface-account-read-balance-number-ve');
    const pasted = 'async function addJob(account: Account, amount: number) {}';
    await answer(cell, pasted);
    const error = await cell.locator('.error').innerText();
    assert.match(error, /^interface Account/m);
    await answer(cell, `${error.slice(error.indexOf('interface'))}\n${pasted}`);
    await page.locator('[data-question="2.5"]').getByText('Not yet').waitFor();
  });

  test('a cell that ends with an object in braces suggests parentheses', async () => {
    const page = await site.open('exercises/1-what-the-storage-refused.html');
    const cell = cellOf(page, 'ts-answer');
    for (const object of ['{ myOrdering }', '{ myOrdering, check }']) {
      await answer(cell, `const myOrdering = 'A';\n${object}`);
      assert.match(await cell.innerText(), /parentheses/);
    }
  });

  test("a puzzle whose last call is commented out says that it isn't checked", async () => {
    const page = await withoutTypes(await site.open(`${REDIS_LESSON}.html`));
    const puzzle = page.locator('section.puzzle').first();
    const source = (await textOf(puzzle)).replace(/^findTheRace\([^]*/m, '/* $& */');
    assert.match(await answer(puzzle, source), /^\? Your design isn.t checked/);
  });

  test('long printed text scrolls, and the failure below it stays while the reader types', async () => {
    const task = cellOf(await withoutTypes(await site.open(`${LESSON}.html`)), TASK);
    const wrong = SOLVED.replace('await wait(0);', '');
    await answer(task, `for (let i = 0; i < 2000; i++) console.log(i);\n${wrong}`);
    assert.ok((await task.locator('.result > pre').boundingBox())!.height < 500);
    await type(task, wrong);
    assert.match((await resultOf(task))!, /1999\s+✗ Not yet/);
  });

  test("a download without a network warns that it can't be graded", async () => {
    const page = await withoutTypes(await site.open(`${LESSON}.html`));
    await type(cellOf(page, TASK), SOLVED);
    await page.route('**/*.ipynb', (route) => route.abort());
    const warnings: string[] = [];
    page.on('dialog', (dialog) => {
      warnings.push(dialog.message());
      void dialog.accept();
    });
    for (const download of await page.locator('[data-download]:visible').all()) {
      await Promise.all([page.waitForEvent('download'), download.click()]);
    }
    assert.match(warnings.join(), /can't be graded.*can't be graded/);
  });

  test("a design's ✓ survives a reload, is in the contents, and goes with its text", async () => {
    const page = await withoutTypes(await site.open(`${REDIS_LESSON}.html`));
    const puzzle = page.locator('section.puzzle');
    const explanation = page.locator('section.puzzle ~ .cover > div').first();
    const source = await textOf(puzzle);
    assert.match(await answer(puzzle, source.replace('>= 1', '>= replicas')), /^✓ Your design/);
    await page.reload();
    assert.match((await resultOf(puzzle))!, /^✓ Your design passes/);
    assert.ok(await explanation.isVisible());
    assert.equal(await progressIn(page, REDIS_LESSON), '✓ read, ✓ task solved');

    const wrong = source.replace('>= 1', '>= replicas - 1');
    assert.match(await answer(puzzle, wrong), /^✗ Your design still has a race/);
    await page.reload();
    await idle(puzzle);
    assert.match((await resultOf(puzzle))!, /^✗ Your design still has a race/);
    assert.ok(await explanation.isHidden());
    assert.equal(await progressIn(page, REDIS_LESSON), '✓ read');
    const pasted = source.replace(/redisReplicas\(\w+\)/, 'stagingArea(() => true)');
    assert.match(await answer(puzzle, pasted), /^✓ Your design/);
    assert.ok(await explanation.isHidden());
    assert.equal(await progressIn(page, REDIS_LESSON), '✓ read');
    const reformatted = source.replace('copies >= 1;', '(\n    copies>=1 // from WAIT\n  )');
    assert.notEqual(reformatted, source);
    for (const untouched of [reformatted, source]) {
      assert.match(await answer(puzzle, untouched), /^○ This design has a race/);
    }
  });

  test('Run lets a run that typing has started finish, and Stop leaves no outdated verdict', async () => {
    const page = await site.open(`${REDIS_LESSON}.html`);
    // The run waits for TypeScript until this request is answered.
    const download = new Promise<Route>((resolve) => {
      void page.context().route('**/type-worker.js', resolve);
    });
    const puzzle = page.locator('section.puzzle');
    const right = (await textOf(puzzle)).replace('>= 1', '>= replicas');
    await type(puzzle, right);
    await button(puzzle, 'Stop').waitFor();
    await puzzle.locator('[data-part=run]').click();
    await withoutTypes(page);
    await (await download).abort();
    await idle(puzzle);
    assert.match((await resultOf(puzzle))!, /^✓ Your design passes/);
    const verdict = (await puzzle.getByText('Your design passes').boundingBox())!;
    assert.ok(verdict.y >= 0, 'The verdict stays on the screen when the board disappears.');

    assert.match(await answer(puzzle, right.replace('>= replicas', '>= 2 - 1')), /^✗/);
    await type(puzzle, `while (true);\n${right}`);
    await button(puzzle, 'Stop').press('Enter');
    await idle(puzzle);
    assert.match((await resultOf(puzzle))!, /^\? Not checked/);
    assert.equal(await puzzle.locator('.result.old').count(), 0);
    assert.equal(await puzzle.locator(':focus').innerText(), 'Run');
  });

  test("a review's failing run stays visible while the reader repairs the function", async () => {
    const lesson = 'notebooks/22-reviewing-code';
    const [{ id, stub }] = tasksOf(`${lesson}.ipynb`);
    const task = cellOf(await withoutTypes(await site.open(`${lesson}.html`)), id);
    const decided = stub.replace('notAttempted(),', "'request changes',");
    assert.match(await answer(task, decided), /^Your decision is right.*✗ Not yet/);
    await type(task, `// The repair begins.\n${decided}`);
    assert.match((await resultOf(task))!, /✗ Not yet.*refreshLogin/s);
  });

  test('lesson 03 accepts setImmediate, and a type error leaves no ✓', async () => {
    const task = cellOf(await site.open(`${LESSON}.html`), TASK);
    const imports =
      "import { scheduler, setImmediate as immediate } from 'node:timers/promises';\n";
    const pausing = (pause: string): string => SOLVED.replace('wait(0)', pause);
    for (const source of [
      pausing('new Promise((resolve) => setImmediate(resolve))'),
      pausing('new Promise<void>((resolve) => setImmediate(resolve))'),
      pausing('new Promise(setImmediate)'),
      imports + pausing('immediate()'),
      imports + pausing('scheduler.yield()'),
    ]) {
      assert.match(await answer(task, source), /^✓ Right/, source);
    }
    assert.match(await answer(task, TYPE_ERROR + SOLVED), /^\? Not checked.*TS2322/);
    assert.match(await answer(task, pausing('setImmediate(() => {})')), /^✗ Not yet/);
  });

  test('a type error is red, directly below the code, and on the screen after Run', async () => {
    const tall = `console.log('row\\n'.repeat(60));`;
    const page = await openFixture(site, [code('tall', tall)]);
    const cell = cellOf(page, 'tall');
    await run(cell);
    await type(cell, TYPE_ERROR + tall);
    const error = cell.locator('.error', { hasText: 'TS2322' });
    await error.waitFor();
    await button(cell, 'Run').click();
    await idle(cell);
    const [above, box] = [
      (await cell.locator('.code').boundingBox())!,
      (await error.boundingBox())!,
    ];
    assert.ok(box.y - above.y - above.height < 30, 'The error is directly below the code.');
    assert.ok(box.y >= 0, 'The error is on the screen.');
    assert.equal(await error.evaluate((each) => getComputedStyle(each).color), 'rgb(192, 48, 31)');
  });

  test('Check brings its verdict into view, whether the result grows or shrinks', async () => {
    const viewport = { width: 1_280, height: 720 };
    const page = await withoutTypes(
      await site.open('exercises/2-a-conditional-write.html', { viewport }),
    );
    const check = page.locator('[data-question="2.8"]');
    const right = modelOf(questions.find(({ id }) => id === '2.8')!);
    const wrong = right.replace('this.askedMs +', 'this.clock.nowMs() +');
    for (const [source, head] of [
      [wrong, 'Not yet.'],
      [right, 'Right.'],
    ]) {
      await type(page.locator('[data-answers="2.8"]'), source);
      await button(check, 'Check').evaluate((each) => each.scrollIntoView({ block: 'start' }));
      await run(check);
      const { y } = (await check.locator('.result').getByText(head).boundingBox())!;
      assert.ok(y >= 0 && y < viewport.height, `"${head}" is at ${y}.`);
    }
  });

  test('after a type error, a task and a puzzle ask for a fix instead of only a run', async () => {
    const page = await site.open(`${LESSON}.html`);
    const task = cellOf(page, TASK);
    assert.match(await answer(task, TYPE_ERROR + SOLVED), /^\? Not checked. Fix the error.*TS2322/);
    await type(task, SOLVED);
    assert.match((await resultOf(task))!, /^\? Not checked. Run the cell/);

    await page.goto(site.url(`${REDIS_LESSON}.html`));
    const puzzle = page.locator('section.puzzle');
    await type(puzzle, TYPE_ERROR + (await textOf(puzzle)));
    await page.reload();
    await run(puzzle);
    assert.match((await resultOf(puzzle))!, /^\? Not checked. Fix the error/);
  });

  test("tasks with the same names keep their own verdicts, and can't borrow an answer", async () => {
    const other = STUB.replaceAll('checkImportRows', 'checkVotes');
    const cells = [code('first', STUB), code('second', STUB), code('other', other)];
    const page = await withoutTypes(await openFixture(site, cells));
    const [first, second, third] = cells.map(({ id }) => cellOf(page, id!));
    assert.match(await answer(first, SOLVED), /^✓ Right/);
    assert.match(await answer(second, 'await checkImportRows(importRows)'), /is not defined/);
    assert.match(await answer(second, `${SOLVED};`), /^✓ Right/);
    await answer(third, SOLVED);
    await type(first, `// changed\n${SOLVED}`);
    await page.reload();
    const results = await Promise.all([first, second, third].map(resultOf));
    assert.deepEqual(
      results.map((text) => text![0]),
      ['?', '✓', '?'],
    );
  });

  test("an edited puzzle shows neither the course's verdict nor an earlier ✓", async () => {
    const design = "console.log('✓ Your design passes.');";
    const saved = '○ This design has a race.<p data-moves="{}"></p>';
    const page = await withoutTypes(await openFixture(site, [code('puzzle', '1', saved)]));
    const puzzle = cellOf(page, 'puzzle');
    await type(puzzle, design);
    await puzzle.locator('.result', { hasText: '✓' }).waitFor();
    await type(puzzle, `while (true);\n${design}`);
    assert.equal(await resultOf(puzzle), '');
    await page.reload();
    assert.equal(await resultOf(puzzle), '');
  });

  test('an endless answer blocks no later question, and the cells that wait for it name it', async () => {
    const page = await withoutTypes(await site.open('exercises/1-what-the-storage-refused.html'));
    const [six, seven] = ['1.6', '1.7'].map((id) => page.locator(`[data-answers="${id}"]`));
    const check = page.locator('[data-question="1.7"]');
    await type(six, 'class FencedAccount { read() { while (true); } }');
    await page.reload();
    await type(seven, "const refutation = 'AAAABBBB';");
    await page.keyboard.press('Shift+Enter');
    await check.getByText('Not yet.').waitFor();

    const endless = page.locator('[data-question="1.6"]');
    await button(endless, 'Check').click();
    await button(check, 'Check').click();
    await check.getByRole('link', { name: 'the check of question 1.6' }).waitFor();
    await button(endless, 'Stop').click();
    await idle(check);
    await run(check);
    assert.match((await resultOf(check))!, /^✗ Not yet/);
    assert.equal(await check.locator('.result.old').count(), 0);
  });

  test('a cell names the endless cell above it, while it waits and after Stop', async () => {
    const page = await openFixture(site, [code('loop', 'while (true);'), code('later', '1')]);
    const later = cellOf(page, 'later');
    await button(later, 'Run').click();
    const link = later.getByRole('link', { name: 'the cell that begins with “while (true);”' });
    assert.equal(await link.getAttribute('href'), '#loop');
    await button(later, 'Stop').click();
    await later.getByText('It was waiting for the cell that begins with “while (true);”').waitFor();
  });
}
