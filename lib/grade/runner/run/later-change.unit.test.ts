import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileCell } from '../../../kernel/compiler/compile';
import { outlineOf } from '../../../kernel/compiler/outline';
import { findLaterChanges } from './later-change';

function cellOf(source: string) {
  const outline = outlineOf(source, compileCell(source));
  return { ...outline, defined: outline.declares };
}

const HELPER = 'const h = () => 1;';
const OTHER = 'const h = () => 2;';
const ANSWER = 'class answer { read() { return h(); } }';
const IMPORT = "import { h } from 'm';";

const CASES: Record<string, [above: string[], below: string[], found: string]> = {
  'a helper in a cell of its own': [[HELPER, ANSWER], [OTHER], 'redefines h'],
  "a base class's helper": [
    [HELPER, 'class B { n = h() }', 'class answer extends B {}'],
    [OTHER],
    'redefines h',
  ],
  'an imported helper': [[IMPORT, ANSWER], [OTHER], 'redefines h'],
  'an assignment': [['let h = () => 1;', ANSWER], ['h = () => 2'], 'may modify h'],
  'a sorted list': [['const answer = [2, 1];'], ['answer.sort()'], 'may modify answer'],
  'a modified list': [['const answer = { a: [] };'], ['answer.a.push(1)'], 'may modify answer'],
  "a helper in the answer's cell": [[HELPER + ANSWER], [OTHER], ''],
  'a helper that has already been called': [[HELPER, 'const answer = h();'], [OTHER], ''],
  'an unchanged copy': [[HELPER, ANSWER], [HELPER], ''],
  'a repeated import': [[IMPORT, ANSWER], [IMPORT], ''],
  'a comparison': [['const answer = {};'], ['answer.a === 1 // answer.a = 1'], ''],
  'an assignment to a new variable': [[HELPER + ANSWER], ['let h;', 'h = 2'], ''],
};

for (const [name, [above, below, found]] of Object.entries(CASES)) {
  test(`${name} is ${found ? '' : 'not '}reported`, () => {
    const changes = findLaterChanges('answer', above.map(cellOf), below.map(cellOf));
    assert.equal(changes.map((change) => `${change.verb} ${change.name}`).join(), found);
  });
}
