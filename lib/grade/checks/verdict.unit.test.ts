import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COLOURS } from '../../show/shown';
import { recordOf } from '../../show/test/record';
import { task } from '../tasks/task';
import type { Verdict } from './question';
import { HEADS, prose } from './verdict';

test('only a failed verdict has the colour of a violation, and it keeps its cross', () => {
  const { html, text } = prose(`${HEADS.failed} Try \`x\`.`);
  assert.equal(
    html,
    `<p><span style="color:${COLOURS.violation}">✗ <b>Not yet.</b></span> Try <code>x</code>.</p>`,
  );
  assert.equal(text, '✗ Not yet. Try `x`.');
  assert.doesNotMatch(prose(HEADS.passed).html + prose(HEADS['not attempted']).html, /color/);
});

test('a verdict is recorded with its code, unless the task was not attempted', async () => {
  const check = task<Verdict['result']>(['A hint.'], (result) => ({ result, message: '' }));
  const code = ['the cell'];
  for (const result of ['passed', 'failed'] as const) {
    assert.deepEqual(recordOf(await check(result), code), { result, code });
  }
  assert.equal(recordOf(await check('not attempted'), code), undefined);
});
