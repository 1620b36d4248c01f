import assert from 'node:assert/strict';
import { test } from 'node:test';
import { build } from 'esbuild';
import { launchBrowser, needsBrowser } from './test/needs';

declare const lab: typeof import('./page');

test(
  'the 560 orderings, their pictures and the checks also run in a browser page',
  needsBrowser,
  async () => {
    const { outputFiles } = await build({
      entryPoints: [require.resolve('./page')],
      bundle: true,
      write: false,
      format: 'iife',
      globalName: 'lab',
      external: ['vega', 'vega-lite'],
    });
    const browser = await launchBrowser();
    try {
      const page = await browser.newPage();
      await page.addScriptTag({ content: outputFiles[0].text });
      const texts = await page.evaluate(async () => [
        lab.explore(lab.accountWorld({ storage: 'NONE' })).text.split('\n')[0],
        lab.explore(lab.accountWorld({ storage: 'READS_AND_WRITES' })).text,
        (await lab.check('1.5', 'AAPBBAB')).text.split('\n')[0],
      ]);
      assert.deepEqual(texts, [
        '✗ Property "no update is lost" was violated at the end of the run in 108 of 560 orderings. The shortest counterexample is AAPBBAB:',
        '✓ Property "no update is lost" held at the end of all 560 orderings.',
        '✗ Not yet. This ordering loses an update, but a client pauses between its read and its write, as in scenario 3. A `P` delays every client, even if the diagram draws it for only one of them. Move the pause to another point in the run.',
      ]);
    } finally {
      await browser.close();
    }
  },
);
