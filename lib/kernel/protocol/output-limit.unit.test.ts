import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Output } from './messages';
import { OutputLimit } from './output-limit';

const print = (text: string, name: 'stdout' | 'stderr' = 'stdout'): Output => ({
  type: 'stream',
  content: { name, text },
});
const display = (text: string, type: 'display_data' | 'update_display_data'): Output => ({
  type,
  content: { data: { 'text/plain': text }, metadata: {} },
});

function shownOf(outputs: Output[]): Output[] {
  const shown: Output[] = [];
  const limit = new OutputLimit((output) => shown.push(output));
  for (const output of outputs) limit.publish(output);
  return shown;
}

test('output that exactly reaches the limit is shown whole', () => {
  const lines = Array(20_000).fill(print('123456789\n'));
  assert.deepEqual(shownOf(lines), lines);
});

test('one long text is cut at the limit, between two characters', () => {
  const [text, notice, ...rest] = shownOf([print(`x${'🔒'.repeat(100_000)}`), print('more')]);
  assert.deepEqual([text, rest], [print(`x${'🔒'.repeat(99_999)}`), []]);
  assert.match(JSON.stringify(notice), /200,000 characters/);
});

test('short lines are limited by their number', () => {
  const [, text, notice] = shownOf([print('\n'.repeat(19_998)), print('a\nb\nc\n')]);
  assert.deepEqual(text, print('a\nb\n'));
  assert.match(JSON.stringify(notice), /20,000 printed lines/);
});

test('displays, updates and changes of stream are limited too', () => {
  const cases: [Output[], number, RegExp][] = [
    [[display('x', 'display_data')], 500, /500 outputs/],
    [[display('x', 'update_display_data')], 500, /500 outputs/],
    [[print('x'), print('y', 'stderr')], 500, /500 outputs/],
    [[display('x'.repeat(600_000), 'display_data')], 3, /2,000,000 displayed characters/],
  ];
  for (const [round, count, notice] of cases) {
    const shown = shownOf(Array(600).fill(round).flat());
    assert.equal(shown.length, count + 1);
    assert.match(JSON.stringify(shown.at(-1)), notice);
  }
});

test('the characters and the lines of all writes are added up', () => {
  for (const text of ['x'.repeat(50_000), '\n'.repeat(5_000)]) {
    const shown = shownOf(Array(6).fill(print(text)));
    assert.equal(shown.length, 5);
    assert.match(JSON.stringify(shown[4]), /"stderr".*output is hidden.*press Stop/);
  }
});

test('a write that follows a display is a new output', () => {
  const round = [print('x'), display('x', 'display_data')];
  assert.equal(shownOf(Array(300).fill(round).flat()).length, 501);
});
