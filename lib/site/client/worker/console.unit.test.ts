import assert from 'node:assert/strict';
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { test } from 'node:test';
import unescape from 'lodash/unescape';
import { judge, passed } from '../../../grade/checks/question';
import { captureConsole } from './console';
import { clearOutput, outputAsHtml, print } from './output';

const CASES: [() => unknown, RegExp][] = [
  [
    () => [console.assert(true, 'fine'), console.assert(false, '%d lost', 2)],
    /^Assertion failed: 2 lost$/,
  ],
  [
    () => [console.count(), console.count(), console.countReset(), console.count()],
    /^default: 1\ndefault: 2\ndefault: 1$/,
  ],
  [() => [console.time(), console.timeEnd(), console.timeLog()], /^default: [\d.]+ms\nNo timer/],
  [
    () => [console.group('a'), console.log('b\nc'), console.groupEnd(), console.trace()],
    /^a\n {2}b\n {2}c\nTrace$/,
  ],
  [() => console.table([{ a: '<b>' }, { b: 1000 }]), /^\(index\) +a +b\n.*\n0 +'<b>'\n1 +1000$/],
  [() => console.table({ x: { a: 1, b: 2 } }, ['b']), /^\(index\) +b\n.*\nx +2$/],
  [() => console.table(new Map([['a\t', 1]])), /\n0 +'a\\t' +1$/],
  [() => [console.table([]), console.table(null)], /^\(index\)\W+null$/],
];

test("a page shows the output of `console`'s methods", async () => {
  const original = { ...console };
  Reflect.set(globalThis, 'postMessage', () => {});
  for (const [write, expected] of CASES) {
    clearOutput();
    captureConsole();
    write();
    Object.assign(console, original);
    assert.match(unescape((await outputAsHtml()).replace(/<.*?>/g, '')).trim(), expected);
  }
});

for (const host of ['Node', 'a page']) {
  test(`a check limits every method of the console of ${host}`, async (t) => {
    const original = console;
    t.after(() => (globalThis.console = original));
    Reflect.set(globalThis, 'postMessage', () => {});
    const write = (text: Buffer, _: unknown, done: () => void) => [print(String(text)), done()];
    for (const name of ['dir', 'dirxml', 'table', 'count', 'trace', 'group'] as const) {
      clearOutput();
      globalThis.console = new Console(new Writable({ write }));
      if (host === 'a page') captureConsole();
      const check = () => {
        for (let i = 0; i < 50; i++) console[name]('MINE');
        return passed('');
      };
      await judge({ check }, 1);
      assert.equal((await outputAsHtml()).match(/MINE/g)?.length, 20, name);
    }
  });
}
