import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { scenario } from '../sim/scenarios';
import { drawRunOnPage } from '../site/client/draw/run';
import { launchBrowser, needsBrowser } from '../test/needs';
import { chart, chartSvg } from './chart';
import { drawRun, NOTEBOOK_LOOK, type RunPicture } from './draw-run';
import recorded from './recorded.json';
import { tiles } from './tiles';

test('a chart with a long title and long labels fits a notebook and a phone', async () => {
  const shown: any = chart(
    [{ storage: 'READS_AND_WRITES', lost: 108n }],
    'A long title & more. '.repeat(5),
    {
      mark: 'bar',
      encoding: { y: { field: 'storage' }, x: { field: 'lost', type: 'quantitative' } },
    },
  );
  const bundle = JSON.parse(JSON.stringify(await shown[Symbol.for('Jupyter.display')]()));
  const narrow = await chartSvg(bundle['application/vnd.vegalite.v5+json'], 340);
  assert.match(bundle['image/svg+xml'], /^<svg[^>]* width="540"/);
  assert.match(narrow, /^<svg[^>]* width="340"/);
  const [, bar] = /aria-roledescription="bar" d="M[^h]*h([\d.]+)/.exec(narrow)!;
  assert.ok(Number(bar) > 100, `the bar has only ${bar} px`);
});

test(
  "on a phone, no text of a lesson's chart is cut off, and no lane's name touches the next",
  needsBrowser,
  async (t) => {
    const browser = await launchBrowser();
    t.after(() => browser.close());
    const page = await browser.newPage();
    const textsOf = async (html: string) => {
      await page.setContent(`<!doctype html><body style="margin:0">${html}`);
      return page
        .locator('text')
        .evaluateAll((all) =>
          all.map((each) => ({ text: each.textContent, ...each.getBoundingClientRect().toJSON() })),
        );
    };
    const specs = readdirSync('notebooks')
      .filter((name) => /^(02|06|13)-.*ipynb$/.test(name))
      .flatMap((name) => JSON.parse(readFileSync(`notebooks/${name}`, 'utf8')).cells)
      .flatMap((cell) => cell.outputs ?? [])
      .flatMap((output) => output.data?.['application/vnd.vegalite.v5+json'] ?? []);
    assert.ok(specs.length > 0);
    const faults = [];
    for (const spec of specs) {
      const texts = await textsOf(await chartSvg(spec, 340));
      faults.push(...texts.filter(({ left, right }) => left < 0 || right > 340));
    }
    const phone = { ...NOTEBOOK_LOOK, lane: 30, inline: true };
    const rows = ['A', 'B'].map((who) => ({ atMs: 0, who, to: 'account', says: 'reads' }));
    const [, b, account] = await textsOf(drawRun({ rows }, phone));
    if (b.top === account.top && account.left - b.right < 4) faults.push(account);
    assert.deepEqual(
      faults.map(({ text }) => text),
      [],
    );
  },
);

test(
  'runs wrap with their lanes whole, pictures need no styles, and no dot covers another',
  needsBrowser,
  async (t) => {
    const browser = await launchBrowser();
    t.after(() => browser.close());
    const page = await browser.newPage();
    const boxes = (selector: string) =>
      page
        .locator(selector)
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
    const rows = [...scenario(2).rows, { atMs: 16_000, who: 'A', says: 'x'.repeat(100) }];
    const phone = { ...NOTEBOOK_LOOK, lane: 30, times: false, inline: true };

    for (const [width, look] of [
      [560, NOTEBOOK_LOOK],
      [340, phone],
    ] as const) {
      await page.setContent(
        `<!doctype html><body style="width:${width}px;font:14px sans-serif">${drawRun({ rows }, look)}`,
      );
      assert.ok((await boxes('table'))[0].width <= width);
      const slices = await boxes('.lanes > *');
      assert.deepEqual(
        slices.slice(1).map(({ top }) => top),
        slices.slice(0, -1).map(({ bottom }) => bottom),
      );
    }

    const html = drawRun({ rows }) + tiles({ a: ['lost'], b: ['fine'] }).html;
    await page.setContent(
      `<!doctype html><style>td{padding:9px}</style>${html.replace(/ style="[^"]*"/g, '')}`,
    );
    const [, ...slices] = await boxes('.lanes img');
    const sentences = await boxes('.says');
    assert.equal(sentences.length, rows.length);
    assert.ok(
      sentences.every(({ top, bottom }, i) => top <= slices[i].top && slices[i].bottom <= bottom),
    );
    const [first, second] = await boxes('[aria-hidden] samp');
    assert.ok(second.top > first.bottom + 20);

    const names = Array.from({ length: 120 }, (_, i) => `ordering ${i}`);
    await page.setContent(`<!doctype html>${tiles({ a: names.map(() => 'lost') }, names).html}`);
    const [{ x, y, width, height }] = await boxes('[title="ordering 25"]');
    for (const offset of [-2, 3]) {
      const title = await page.evaluate(
        `document.elementFromPoint(${x + width / 2}, ${y + height / 2 + offset}).title`,
      );
      assert.equal(title, 'ordering 25');
    }
  },
);

test(
  'on a page, sentences stay readable and no value is dropped, however many lanes and columns a run has',
  needsBrowser,
  async (t) => {
    const browser = await launchBrowser();
    t.after(() => browser.close());
    const page = await browser.newPage();
    const crowded = (lanes: number, columns: number): RunPicture => ({
      rows: Array.from({ length: lanes }, (_, i) => ({
        atMs: 1_000 * i,
        who: 'A',
        to: `node ${i}`,
        says: 'sends a request whose description needs more than one line',
        storage: Object.fromEntries(
          Array.from({ length: columns }, (_, column) => [
            `storedValue${column}`,
            `v${i}-${column}`,
          ]),
        ),
      })),
    });
    const runs = [
      ...(Object.values(recorded).filter((result) => 'rows' in result) as RunPicture[]),
      ...[1, 3, 6, 9, 24].flatMap((lanes) => [0, 1, 2, 4, 9].map((each) => crowded(lanes, each))),
    ];
    const css = ['theme', 'text', 'results'].map((name) =>
      readFileSync(`lib/site/client/styles/${name}.css`, 'utf8'),
    );
    const results = runs.map((run) => `<div class="result">${drawRunOnPage(run)}</div>`);
    await page.setContent(`<!doctype html><style>${css.join('')}</style>${results.join('')}`);

    for (const width of [390, 1_280]) {
      await page.setViewportSize({ width, height: 800 });
      const sentences = await page
        .locator('.says:visible')
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().width));
      assert.ok(Math.min(...sentences) >= 110, `A sentence has ${Math.min(...sentences)} px.`);
      assert.equal(await page.evaluate('document.documentElement.scrollWidth'), width);
      const gaps = await page.locator('td.held:visible').evaluateAll((all) =>
        all.map((cell) => {
          const [own, next] = [cell, cell.nextElementSibling!].map((each) => {
            const range = document.createRange();
            range.selectNodeContents(each);
            return range.getBoundingClientRect();
          });
          return own.width > 0 && next.width > 0 ? next.left - own.right : Infinity;
        }),
      );
      const gap = Math.min(...gaps);
      assert.ok(gap >= (width > 400 ? 14 : 8), `Two columns are only ${gap} px apart.`);
      const texts = await page.locator('.result').allInnerTexts();
      runs.forEach(({ rows }, i) => {
        const values = rows.flatMap(({ storage = {} }) => Object.values(storage).map(String));
        assert.deepEqual(
          values.filter((value) => !texts[i].includes(value)),
          [],
        );
      });
    }

    // A page has its own font for a fold, which would make the counts of one grid differ in size.
    const grid = tiles({ a: ['lost', 'fine'] }, ['AB', 'BA']).html;
    await page.setContent(`<!doctype html><style>${css.join('')}</style><div class="cell">${grid}`);
    const [folded, plain] = await page
      .getByText(/loses an update|have a rejected request/)
      .evaluateAll((all) => all.map((each) => getComputedStyle(each).fontSize));
    assert.equal(folded, plain);
  },
);
