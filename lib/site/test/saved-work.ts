import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import releasedAnchors from '../build/released-anchors.json';
import { BASE, button, cellOf, download, type Site, textOf, type } from './site';

const NAME = 'exercises/1-what-the-storage-refused';
const RIGHT = "const scenario1: Ending = { finalBalance: 150, refused: 'nothing' };";
const first = (page: Page) => cellOf(page, 'ts-const-scenario1-ending');
const savedNotice = (page: Page) => page.getByText('Your edits are saved in this browser.');
const second = (page: Page) => cellOf(page, 'ts-const-scenario2-ending');

/** TypeScript takes a second to start, and saving doesn't need it. */
async function openWithoutTypes(site: Site): Promise<Page> {
  const page = await site.open(`${NAME}.html`);
  await page.context().route('**/type-worker.js', (route) => route.abort());
  return page;
}

export function testSavedWork(site: Site): void {
  test('a reset can be undone, also after a reload', async () => {
    const page = await openWithoutTypes(site);
    const stub = await textOf(first(page));
    await type(first(page), RIGHT);
    await button(first(page), 'Reset').click();
    assert.equal(await textOf(first(page)), stub);
    await page.reload();
    await button(first(page), 'Undo reset').click();
    assert.equal(await textOf(first(page)), RIGHT);
  });

  test('Ctrl+S and ⌘S say that the work is saved, instead of going to the browser', async () => {
    const page = await openWithoutTypes(site);
    await page.evaluate(
      "addEventListener('keydown', (e) => (self.isHandled = e.defaultPrevented))",
    );
    for (const key of ['Control+s', 'Meta+s']) {
      await type(first(page), RIGHT);
      assert.equal(await savedNotice(page).count(), 0);
      await page.keyboard.press(key);
      assert.ok(await savedNotice(page).isVisible());
      assert.ok(await page.evaluate('isHandled'));
    }
    // The last key is Dvorak's O, which is where QWERTY has its S.
    for (const [key, keyCode, isSave] of [
      ['ы', 83, true],
      ['σ', 83, true],
      ['ф', 65, false],
      ['o', 83, false],
    ] as const) {
      await page.locator(':focus').dispatchEvent('keydown', { key, keyCode, ctrlKey: true });
      assert.equal(await savedNotice(page).count(), Number(isSave), key);
    }
  });

  const STORAGES = {
    full: `for (let size = 2 ** 22, key = 0; size >= 1; ) {
      try { localStorage.setItem(key++, 'x'.repeat(size)) } catch { size /= 2 } }`,
    blocked:
      "Object.defineProperty(self, 'localStorage', { get() { throw new DOMException('denied') } })",
  };
  for (const [state, script] of Object.entries(STORAGES)) {
    test(`with a ${state} storage, the page works, warns, and hands over the work`, async () => {
      const page = await openWithoutTypes(site);
      await page.addInitScript(script);
      await page.reload();
      await type(first(page), RIGHT);
      await page.keyboard.press('Control+s');
      assert.equal(await savedNotice(page).count(), 0);
      await page.keyboard.press('Shift+Enter');
      await page.getByText('Right.', { exact: true }).waitFor();
      const zip = unzipSync(
        readFileSync(await download(page, 'Download your work', site.directory)),
      );
      assert.ok(strFromU8(zip[`${NAME}.ipynb`]).includes(RIGHT));
      const [dialog] = await Promise.all([
        page.waitForEvent('dialog'),
        page.close({ runBeforeUnload: true }),
      ]);
      assert.equal(dialog.type(), 'beforeunload');
      await dialog.accept();
    });
  }

  test('a draft of release 0.1.0 opens and is graded, and its ✓ lasts as long as it is right', async () => {
    const page = await site.open('play.html');
    const record = [
      `lease-lab ${BASE}${NAME}.html`,
      JSON.stringify({ 'ts-const-scenario1-ending': RIGHT }),
    ];
    await page.evaluate(([key, value]) => localStorage.setItem(key, value), record);
    await page.goto(site.url(`${NAME.replace('exercises', 'solutions')}.html`));
    await page.getByText('1 of 10 points').waitFor();
    const handedIn = await download(page, 'Download your exercise', site.directory);
    assert.ok(readFileSync(handedIn, 'utf8').includes(RIGHT));

    await page.goto(site.url(`${NAME}.html`));
    assert.equal(await textOf(first(page)), RIGHT);
    const tick = page.getByText('Right.', { exact: true });
    await tick.waitFor();
    for (const broken of [RIGHT.replace('Ending', 'string'), '// deleted']) {
      await type(first(page), broken);
      await tick.waitFor({ state: 'detached' });
      await page.getByText(': 0 of 10 points').waitFor();
      await type(first(page), RIGHT);
      await tick.waitFor();
    }
  });
}

/** Tests the rarer ways to lose work: a second tab, and updates of the course. */
export function testSavedWorkInFull(site: Site): void {
  test('two tabs keep and show each other’s answers', async () => {
    const page = await openWithoutTypes(site);
    const other = await page.context().newPage();
    await other.goto(site.url(NAME)); // some hosts leave out .html
    await type(first(page), '// from one tab');
    await type(second(other), '// from the other');
    await first(other).getByText('// from one tab').waitFor();
    await second(page).getByText('// from the other').waitFor();
    await page.reload();
    assert.equal(await textOf(first(page)), '// from one tab');
    assert.equal(await textOf(second(page)), '// from the other');
  });

  test('after an update, a changed stub is announced, and the text of a cell that is gone is shown', async () => {
    const page = await openWithoutTypes(site);
    await type(first(page), RIGHT);
    await type(second(page), '// <b>mine');
    await page.route(`**/${NAME}.html`, async (route) => {
      const body = (await (await route.fetch()).text())
        .replace(/id="ts-const-scenario1-ending".*?<pre>\n/s, '$&// a newer stub\n')
        .replace('id="ts-const-scenario2-ending"', 'id="new"');
      await route.fulfill({ body, contentType: 'text/html' });
    });
    await page.reload();
    assert.equal(await textOf(first(page)), RIGHT);
    assert.match(
      await first(page).locator('.notice').innerText(),
      /has changed this cell[^]*a newer stub/,
    );
    assert.equal(await page.locator('.orphans pre').innerText(), '// <b>mine');
    await button(page, 'Keep my version').click();
    assert.equal(await first(page).locator('.notice').count(), 0);
  });

  test('a translator changes the text, but no code, output or saved answer', async () => {
    const page = await openWithoutTypes(site);
    const translatableCode = () =>
      page
        .locator('pre, code, .result, .cm-editor')
        .evaluateAll((all: HTMLElement[]) =>
          all.filter(({ translate }) => translate).map(({ outerHTML }) => outerHTML.slice(0, 60)),
        );
    await page.route('**/editor-*', (route) => route.abort());
    const stub = await textOf(first(page));
    // This stands in for a translator, which replaces every text that the page allows it to.
    await page.evaluate(() => {
      const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      for (let text = texts.nextNode(); text; text = texts.nextNode()) {
        if (text.parentElement!.translate) text.nodeValue = text.nodeValue!.toUpperCase();
      }
    });
    assert.match(await page.locator('h1').innerText(), /^EXERCISE/);
    await first(page).getByRole('textbox').focus();
    await page.keyboard.type(';');
    await page.unroute('**/editor-*');
    await page.reload();
    assert.equal(await textOf(first(page)), `;${stub}`);

    await type(first(page), '// mine');
    await button(first(page), 'Reset').click();
    await first(page).locator('.versions pre').waitFor({ state: 'attached' });
    assert.deepEqual(await translatableCode(), []);
    for (const name of [
      'notebooks/09-redis-locks',
      'README',
      'lib/sim/lease.ts',
      'index',
      'play',
    ]) {
      await page.goto(site.url(`${name}.html`));
      assert.deepEqual(await translatableCode(), [], name);
    }
  });

  test('a draft of any released cell is still shown, in its cell or at the top of the page', async () => {
    const page = await openWithoutTypes(site);
    await page.context().route('**/cell-worker.js', (route) => route.abort());
    for (const [notebook, anchors] of Object.entries(releasedAnchors)) {
      // A cell's anchor is its id, whereas a heading's anchor leads to the id of its cell.
      const ids = Object.entries(anchors).flatMap(([anchor, id]) => (anchor === id ? anchor : []));
      const records = ids.map((id) => [
        `lease-lab ${BASE}draft:${notebook}:${id}`,
        JSON.stringify({ text: `// my ${id}.`, base: 'an earlier text', earlier: [] }),
      ]);
      await page.evaluate(
        (all) => all.forEach(([key, text]) => localStorage.setItem(key, text)),
        records,
      );
      await page.goto(site.url(`${notebook}.html`));
      // A solution folds its answers, whether or not they have been edited.
      await page.evaluate(
        "for (const fold of document.querySelectorAll('.fold')) fold.open = true",
      );
      const shown = await page.locator('main').innerText();
      assert.deepEqual(
        ids.filter((id) => !shown.includes(`// my ${id}.`)),
        [],
        notebook,
      );
    }
  });

  test('drafts of both releases outlive their cells, unless they are empty', async () => {
    const page = await site.open('play.html');
    const lesson = 'notebooks/02-a-lease';
    const records = {
      [`${lesson}.html`]: { 'removed-1': '// typed in 0.1.0' },
      [`draft:${lesson}:removed-2`]: { text: '// typed in 0.2.0', base: 'x', earlier: [] },
      [`draft:${lesson}:removed-3`]: { text: '', base: 'x', earlier: [] },
    };
    for (const [key, value] of Object.entries(records)) {
      const record = [`lease-lab ${BASE}${key}`, JSON.stringify(value)];
      await page.evaluate(([name, text]) => localStorage.setItem(name, text), record);
    }
    await page.goto(site.url(`${lesson}.html`));
    assert.deepEqual(await page.locator('.orphans > div').allTextContents(), [
      '// typed in 0.1.0Delete',
      '// typed in 0.2.0Delete',
    ]);
    const file = await download(page, 'Download this notebook', site.directory);
    assert.match(readFileSync(file, 'utf8'), /typed in 0.1.0[^]*typed in 0.2.0/);
  });
}
