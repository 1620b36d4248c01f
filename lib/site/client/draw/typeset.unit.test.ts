import assert from 'node:assert/strict';
import { test } from 'node:test';
import { typeset } from './typeset';

test('prose gets curly quotes, and a string literal keeps its own', () => {
  assert.equal(typeset(`<b>A</b>'s "lock" isn't the pods'`), '<b>A</b>’s “lock” isn’t the pods’');
  for (const literal of ["SET → 'OK'", '<td>&#39;OK&#39;</td>', "add('a', '')"]) {
    assert.equal(typeset(literal), literal);
  }
});

test('a quotation mark opens or closes a quotation, even if a tag or a symbol follows it', () => {
  for (const expected of [
    'Outcome “<b>A replies</b>” happened',
    '<td>“<code>GET</code> failed”</td><td>“✓”</td>',
    '“…and then” (“<i>why</i>?”), he asked<br>“$5”',
    '<b>Outcome “</b><b>A</b>”',
    '“READS_<wbr>”, and <b>“lock”</b>.',
    'the ‘<i>safe</i>’ lock of the pods’ <b>owner</b>',
  ]) {
    for (const [double, single] of [
      ['"', "'"],
      ['&quot;', '&#39;'],
    ]) {
      assert.equal(typeset(expected.replace(/[“”]/g, double).replace(/[‘’]/g, single)), expected);
    }
  }
});
