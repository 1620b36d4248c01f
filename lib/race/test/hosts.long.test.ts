// The places where race runs, apart from test runners.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';
import { race, type RaceProgress } from '..';
import { startKernel } from '../../kernel/test/kernel';
import { launchBrowser, needsBrowser } from '../../test/needs';
import { lostUpdate } from './counter';
import { stopRealTime } from './real-time';

const lib = resolve(__dirname, '../../..');

test('the entry loads nothing else of the course, and no driver', () => {
  const entry = resolve(__dirname, '..');
  const program = 'require(process.argv[1]); JSON.stringify(Object.keys(require.cache))';
  const files: string[] = JSON.parse(`${execFileSync(process.execPath, ['-p', program, entry])}`);
  assert.deepEqual(
    files.filter((file) => !file.startsWith(entry) && !file.includes('/lodash/')),
    [],
  );
});

test('a long search shows its progress', async (t) => {
  const advanceMs = stopRealTime(t);
  const reported: RaceProgress[] = [];
  let runs = 0;
  function isSlowOnce(): boolean {
    if (++runs === 3) advanceMs(5_000);
    return true;
  }
  await race({ ...lostUpdate, atEnd: { isSlowOnce }, onProgress: (each) => reported.push(each) });
  assert.deepEqual(reported, [{ orderings: 2, violations: 0, completeUpTo: 0 }]);
});

describe('in a cell', () => {
  let kernel: Awaited<ReturnType<typeof startKernel>>;
  before(async () => {
    kernel = await startKernel({ folder: resolve(lib, '../notebooks') });
    const { status, output } = await kernel.run(`
      import { inMemory, onRedis, race, startRedis } from '../lib';
      import { pbkdf2 } from 'node:crypto';
      const real = [Date, Date.now, setTimeout];
      const shared = { redis: onRedis((await startRedis()).url) };
      const twice = (work: () => unknown, atEnd = {}) => {
        const A = async ({ redis }: any) => { await redis.incr('n'); await work(); await redis.incr('n'); };
        return race({ shared, clients: { A, B: A }, atEnd });
      };
      const spin = () => { console.log('spinning'); for (;;); };`);
    assert.equal(status, 'ok', output);
  });
  after(() => kernel.close());

  test('a refusal names the line of the cell', async () => {
    const { output } = await kernel.run("\nawait twice(() => fetch('data:,'))");
    assert.match(output, /A calls fetch at .*:2, which/);
  });

  const endless = {
    'a loop in a client': 'await twice(spin)',
    'a loop in a timer': 'await twice(() => setTimeout(spin, 5))',
    'a loop of awaits': "await twice(async () => { console.log('on'); for (;;) await 0; })",
    'a loop in a property': 'await twice(() => {}, { spin })',
    'a long search': `const A = ({ set }: any) => Promise.all([...'abcdefghi'].map((x) => set.has(x)));
      console.log('on');
      await race({ shared: { set: inMemory(() => new Set()) }, clients: { A, B: A }, maxOrderings: 1e6 })`,
  };
  for (const [name, cell] of Object.entries(endless)) {
    test(`Stop ends ${name}, and the next search finds clocks and server clean`, async () => {
      const stopped = await kernel.runAndStop(cell);
      assert.match(stopped.output, /stopped/i);
      const next =
        "await twice(() => new Promise((done) => pbkdf2('a', 'b', 999, 8, 'sha1', done)))";
      assert.match(
        (await kernel.run(next)).output,
        /^✓ The clients ran without failing in all 6 orderings/,
      );
      const isReal = '[Date, Date.now, setTimeout].every((each, i) => each === real[i])';
      assert.equal((await kernel.run(isReal)).output, 'true');
    });
  }
});

test('in a web worker', needsBrowser, async (t) => {
  const contents = `
    import { inMemory, race } from './browser';
    const search = (A) => race({
      shared: { map: inMemory(() => new Map([['n', 0]])) },
      clients: { A, B: A },
      atEnd: { two: ({ map }) => map.get('n') === 2 },
      countAll: true,
    }).then(String, String);
    Promise.all([
      search(async ({ map }) => map.set('n', (await map.get('n')) + 1)),
      search(() => new Promise((done) => setTimeout(done, 1e7)).then(() => { throw performance.now(); })),
      search(({ map }) => void map.get('n').then(() => Promise.reject('oops'))),
      search(() => new Promise(() => {})),
      search(({ map }) => Promise.all([map.get('n'), crypto.subtle.digest('SHA-1', new Uint8Array())])),
    ]).then((texts) => postMessage(texts));`;
  const stdin = { contents, resolveDir: resolve(lib, 'race') };
  const [{ text }] = buildSync({ stdin, bundle: true, write: false }).outputFiles;
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await page.goto(pathToFileURL(resolve(lib, 'package.json')).href); // Web Crypto needs a secure origin
  const texts: string[] = await page.evaluate(`new Promise((done, fail) => {
    const worker = new Worker(URL.createObjectURL(new Blob([${JSON.stringify(text)}])));
    worker.onmessage = ({ data }) => done(data);
    worker.onerror = ({ message }) => fail(message);
  })`);
  const expected = [
    /4 of the 6 orderings/,
    /A threw 10000000/,
    /A threw 'oops'/,
    /A waits for/,
    /A calls crypto.subtle.digest/,
  ];
  expected.forEach((pattern, i) => assert.match(texts[i], pattern));
});
