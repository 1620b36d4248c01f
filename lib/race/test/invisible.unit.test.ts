import fc from 'fast-check';
import assert from 'node:assert/strict';
import test from 'node:test';
import { asItLooks, findInvisible } from '../core/invisible';

const SPACES = [...'\u00a0\u0085\u1680\u2002\u2003\u2007\u2009\u2028\u2029\u202f\u205f\u3000'];
const ZERO_WIDTH = [...'\u00ad\u200b\u200c\u200d\u200e\u202a\u2060\ufeff\ufe0f\u{e0020}'];

test('SQL is read as it looks, except in quotes and comments', () => {
  const pieces = fc
    .tuple(fc.constantFrom(...SPACES), fc.constantFrom(...ZERO_WIDTH))
    .chain(([space, nothing]) => {
      const both = space + nothing;
      const kept = [
        `'it''s${both}--'`,
        `E'\\'${both}'`,
        `'\\'`,
        `"a${both}'"`,
        `$$'${both}$$`,
        `$a$ $$ ${both}$a$`,
        `-- it's${both}\n`,
        `/* it's${both} */`,
      ];
      return fc.constantFrom(
        [`$1${space}AND${space}$2`, '$1 AND $2'],
        [`SEL${nothing}ECT é`, 'SELECT é'],
        ...kept.map((text) => [space + text + nothing, ` ${text}`]),
      );
    });
  const property = fc.property(fc.array(pieces), (pairs) => {
    const [pasted, expected] = [0, 1].map((side) => pairs.map((pair) => pair[side]).join(' '));
    assert.equal(asItLooks(pasted), expected);
  });
  fc.assert(property, { seed: 1, numRuns: 200 });
});

test('a note names the character, and shows it within its line', () => {
  assert.deepEqual(findInvisible("SELECT 'a\u200b'\n  FROM\u00a0t\nLIMIT 1", 'SQL'), {
    note: 'The SQL contains a non-breaking space, shown here as <U+00A0>: `FROM<U+00A0>t`. Replace it with an ordinary space.',
    isQuoted: false,
  });
  for (const character of [...SPACES, ...ZERO_WIDTH])
    assert.match(findInvisible(`a${character}b`, 'Lua')!.note, /(<U\+\w{4,5}>): `a\1b`/);
});

test("Lua's strings count as quotes, and its comments are ignored", () => {
  for (const text of ["'\\'\u00a0'", '"\u00a0"', '[[\u00a0]]', '[=[]]\u00a0]=]'])
    assert.equal(findInvisible(`return ${text}`, 'Lua')?.isQuoted, true);
  for (const comment of ["-- it's\u00a0", '--[[\n\u00a0]]'])
    assert.equal(findInvisible(`${comment}\nreturn 1`, 'Lua'), undefined);
});
