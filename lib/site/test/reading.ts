import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { manifest } from '../../manifest';
import { pagePath } from '../build/links';
import releasedAnchors from '../build/released-anchors.json';
import releasedDocuments from '../build/released-documents.json';
import { typeset } from '../client/draw/typeset';
import { deadLinks } from './addresses';
import { run, type Site } from './site';
import { FIRST_RELEASE, needsHistory, releasedNotebooks } from '../../test/release';

export function testReading(site: Site): void {
  test('a lesson is read and run with less than 0.47 MB', async (t) => {
    const page = await site.open('notebooks/00-start-here.html');
    const bytes = () =>
      site.requested.reduce(
        (sum, name) => sum + gzipSync(readFileSync(join(site.directory, name))).length,
        0,
      );
    const toRead = bytes();
    const cell = page.locator('.cell.shows').first();
    await run(cell);
    assert.equal(await cell.locator('.error').textContent(), '');
    assert.notEqual(await cell.locator('.result').innerText(), '');
    t.diagnostic(`${toRead} bytes to read, ${bytes()} to run`);
    assert.ok(bytes() < 470_000, `${bytes()} bytes`);
  });

  test('a printout has all answers and results, and the page hides them again', async () => {
    const page = await site.open('notebooks/03-the-paused-holder.html');
    const hidden = page.locator('main > details:not([open]), .shows .result:empty');
    const before = await hidden.count();
    await page.evaluate("dispatchEvent(new Event('beforeprint'))");
    assert.equal(await hidden.count(), 0);
    await page.evaluate("dispatchEvent(new Event('afterprint'))");
    assert.equal(await hidden.count(), before);
  });

  test('no link is dead', () => assert.deepEqual(deadLinks(site.directory), []));

  test('the addresses of release 0.1.0 still work', needsHistory, async () => {
    const notebooks = releasedNotebooks(FIRST_RELEASE, 'notebooks', 'exercises', 'solutions');
    assert.equal(notebooks.length, 25);
    const pages = notebooks.map((file) => file.replace('.ipynb', '.html'));
    const others = [
      'index.html',
      'play.html',
      'data/monday.csv',
      'data/tuesday.csv',
      'lib/real/importer.sql',
    ];
    for (const address of [...notebooks, ...pages, ...others]) {
      assert.ok((await fetch(site.url(address), { method: 'HEAD' })).ok, address);
    }
  });

  test('every released manual and source file still has its page', () => {
    const missing = releasedDocuments.filter(
      (file) => !existsSync(join(site.directory, pagePath(file))),
    );
    assert.deepEqual(missing, []);
  });

  test("the released anchors of a notebook's headings and cells are still on its page", () => {
    const missing = Object.entries(releasedAnchors).flatMap(([file, anchors]) => {
      const html = readFileSync(join(site.directory, pagePath(file)), 'utf8');
      return Object.keys(anchors).filter((anchor) => !html.includes(` id="${anchor}"`));
    });
    assert.deepEqual(missing, []);
  });

  test('the contents name topics, and the search leads to a heading but to no solution', async () => {
    const page = await site.open('index.html');
    const topic = await page.locator('[data-notebook] .topic').first().innerText();
    assert.equal(topic.trim(), typeset(manifest[0].topic));
    await page.getByRole('searchbox').fill('FencedAccount');
    await page.locator('.hits a[href*=exercises]').waitFor();
    assert.equal(await page.locator('.hits a[href*=solutions]').count(), 0);
    await page.locator('.hits a[href*=exercises]').click();
    assert.match(await page.locator('h2:target').innerText(), /^1\.6/);
    await page.goBack();
    await page.locator('.hits a[href*=exercises]').waitFor();
  });

  test("the search leads from a symptom to the summary's troubleshooting table", async () => {
    const page = await site.open('index.html');
    for (const query of [
      'extend lock',
      'stuck lock',
      'reentrant',
      'fairness',
      'Sentinel',
      'Redisson',
      'ShedLock',
      'The operation was unable to achieve a quorum during its retry window.',
      "Cannot release a lock that's no longer owned",
      'attempt to unlock lock, not locked by current thread',
      'leader election lost',
      "you don't own a lock of type ExclusiveLock",
    ]) {
      await page.getByRole('searchbox').fill('');
      await page.locator('.hits a').first().waitFor({ state: 'detached' });
      await page.getByRole('searchbox').fill(query);
      const link = await page.locator('.hits a[href*="99-summary.html"]').getAttribute('href');
      // A single word may be in the glossary too.
      if (query.includes(' ')) assert.match(link!, /#troubleshooting$/, query);
    }
  });

  test("a recipe's button copies exactly its file, in the lesson and on the file's page", async () => {
    for (const name of ['postgres-lock.ts', 'redis-lock.ts']) {
      for (const path of ['notebooks/19-a-complete-lock.html', `lib/recipes/${name}.html`]) {
        const page = await site.open(path);
        await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
        await page.getByRole('button', { name: `Copy ${name}` }).click();
        await page.getByText('The whole file has been copied.').waitFor();
        const copied = await page.evaluate(() => navigator.clipboard.readText());
        assert.equal(copied, readFileSync(`lib/recipes/${name}`, 'utf8'));
      }
    }
  });

  test('the contents show what has been read, and where the reader left off', async () => {
    const page = await site.open('notebooks/02-a-lease.html');
    const last = await page.locator('h2').last().getAttribute('id');
    await page.keyboard.press('End');
    const contents = await page.context().newPage();
    await contents.goto(site.url('index.html'));
    await contents.locator('[data-notebook$=a-lease]').getByText('✓ read').waitFor();
    await contents.locator(`.bookmark a[href="notebooks/02-a-lease.html#${last}"]`).waitFor();
    assert.equal(await contents.getByText('✓ read').count(), 1);
  });

  test('a lesson has been read once the reader follows the link that ends its core', async () => {
    const page = await site.open('notebooks/03-the-paused-holder.html');
    const link = page.getByText('The rest of this lesson is optional').getByRole('link');
    await link.evaluate((node) => node.scrollIntoView({ block: 'end' }));
    await link.click();
    await page.waitForURL(/04-fencing-tokens/);
    await page.goto(site.url('index.html'));
    const row = page.locator('[data-notebook$=paused-holder]');
    await row.getByText('✓ read').waitFor({ timeout: 20_000 });
  });
}
