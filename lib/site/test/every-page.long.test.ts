import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { type AxeResults, source as axe } from 'axe-core';
import type { Page } from 'playwright-core';
import { needsBrowser } from '../../test/needs';
import { savedOutput } from '../build/notebook-page';
import { readCourse } from '../build/notebook';
import { TypeService } from '../client/types/service';
import { button, cellOf, pagesIn, run, Site, type } from './site';

const notebooks = readCourse();
const SOURCE_PAGE = /\.\w+\.html$/;

describe('every page', needsBrowser, () => {
  const site = new Site();

  for (const { name, cells } of notebooks.filter(({ kind }) => kind !== 'exercise')) {
    const runnable = cells.filter((cell) => cell.type === 'code' && cell.needs !== 'server');
    if (runnable.length === 0) continue;
    test(`the cells of ${name} give their committed output in a browser`, async () => {
      const page = await site.open(`${name}.html`);
      for (const cell of runnable) {
        const section = cellOf(page, cell.id);
        // An answer has started its check already, and the button would stop it.
        await page.locator('[aria-busy=true]').first().waitFor({ state: 'detached' });
        if (!cell.question) await run(section);
        assert.equal(await section.locator('.error').textContent(), '', cell.source);
        const actual = await page.evaluate(
          comparable,
          await section.locator('.result').innerHTML(),
        );
        assert.equal(actual, await page.evaluate(comparable, await savedOutput(cell)));
      }
    });
  }

  test('TypeScript has nothing against any cell that runs on a page', () => {
    const types = new TypeService(
      JSON.parse(readFileSync(join(site.directory, 'types.json'), 'utf8')),
    );
    for (const { name, cells } of notebooks) {
      const code = cells.filter((cell) => cell.type === 'code');
      const sources = code.map(({ source }) => source);
      const problems = code.flatMap(({ needs }, index) =>
        needs === 'server' ? [] : types.problems({ sources, index }),
      );
      assert.deepEqual({ name, problems }, { name, problems: [] });
    }
  });

  for (const [colorScheme, width] of [
    ['light', 380],
    ['dark', 1_280],
  ] as const) {
    const options = { colorScheme, viewport: { width, height: 800 } };

    test(`axe finds nothing, and nothing is cut off: ${colorScheme}, ${width} px`, async () => {
      const page = await site.open('index.html', options);
      const faults = [];
      const judgedKinds = new Set<string>();
      for (const name of [...pagesIn(site.directory), 'play.html#WRITES_ONLY,AAPBBAB']) {
        await page.goto(site.url(name));
        // Also the results that appear only after Run.
        const cells = notebooks.find((each) => `${each.name}.html` === name)?.cells ?? [];
        for (const cell of cells.filter(
          (each) => each.type === 'code' && (each.hidesOutput || each.question),
        )) {
          await cellOf(page, cell.id)
            .locator('.result')
            .evaluate((result, html) => (result.innerHTML = html), await savedOutput(cell));
        }
        // The pages of source files share a template, so axe judges one only if it has a new kind of element.
        const kinds = SOURCE_PAGE.test(name) ? await kindsOfElements(page) : [name];
        const isNew = kinds.some((kind) => !judgedKinds.has(kind));
        for (const kind of kinds) judgedKinds.add(kind);
        const found = await (isNew ? faultsOf(page) : cutOffIn(page));
        faults.push(...found.map((fault) => `${name}: ${fault}`));
      }
      assert.deepEqual(faults, []);
    });

    test(`axe finds nothing while the reader works: ${colorScheme}, ${width} px`, async () => {
      const page = await site.open('exercises/1-what-the-storage-refused.html', options);
      const cell = cellOf(page, 'ts-answer');
      await type(cell, '// a first try');
      await button(cell, 'Reset').click();
      await type(cell, "const myOrdering = 'AAABBB';");
      await page.keyboard.press('Shift+Enter');
      await page.getByText('Not yet.').waitFor();
      assert.deepEqual(await faultsOf(page), []);
      await page.goto(site.url('index.html'));
      await page.getByRole('searchbox').fill('token');
      await page.locator('.hits a').first().waitFor();
      assert.deepEqual(await faultsOf(page), []);
    });
  }
});

async function faultsOf(page: Page): Promise<string[]> {
  await page.evaluate(() => {
    for (const each of document.querySelectorAll('details')) each.open = true;
    for (const each of document.getAnimations()) each.finish();
  });
  await page.evaluate(axe);
  const { violations } = await page.evaluate<AxeResults>(
    "axe.run({ resultTypes: ['violations'], iframes: false })",
  );
  return [
    ...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`),
    ...(await cutOffIn(page)),
  ];
}

function kindsOfElements(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('*')].map((each) => `${each.tagName} ${each.classList.value}`),
  );
}

async function cutOffIn(page: Page): Promise<string[]> {
  const cutOff = await page.evaluate(() =>
    [...document.querySelectorAll('main, main :is(table, pre, svg, img, p)')]
      .filter((each) => each.getBoundingClientRect().right > innerWidth)
      .map(
        (each) =>
          `cut off at ${each.getBoundingClientRect().right}: ${each.textContent.slice(0, 60)}`,
      ),
  );
  if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
    cutOff.push('it scrolls sideways');
  return cutOff;
}

/** A game sets its frame's height, and Vega measures text only in a browser. A chart's numbers stay. */
function comparable(html: string): string {
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  for (const frame of body.querySelectorAll('iframe')) frame.removeAttribute('style');
  for (const chart of body.querySelectorAll('.chart svg')) chart.replaceWith('a chart');
  return body.innerHTML;
}
