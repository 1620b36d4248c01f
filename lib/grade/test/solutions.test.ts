import assert from 'node:assert/strict';
import test from 'node:test';
import { needsShipped, shipped } from '../../test/shipped';
import { questions } from '../questions';
import { EXERCISES } from '../runner/cells';
import { codeCells } from '../runner/run/notebook';

const needs = needsShipped(EXERCISES.flatMap(({ file, solution }) => [file, solution!]));

for (const { number, file, solution } of EXERCISES) {
  test(`solution ${number} begins with the grade, and shows no answer and no mark`, needs, () => {
    const text = shipped(solution!);
    const { cells } = JSON.parse(text);
    assert.match(cells[0].source[0], /^# Solution \d/);
    assert.match(codeCells(text)[0], /await grade\(/);
    assert.doesNotMatch(text, /BEGIN SOLUTION|STUB/);
    let isFolded = false;
    for (const { id, source, metadata } of cells) {
      if (source[0].startsWith('#')) isFolded = metadata['jp-MarkdownHeadingCollapsed'] === true;
      else if (metadata.lease_lab || source[0].startsWith('await check(')) assert.ok(isFolded, id);
    }
    assert.doesNotMatch(shipped(file), /"stub"|Collapsed|# Solution/);
  });
}

// Other tests rerun the solutions and compare their outputs, so this is the test of the right answers.
test('the shipped solutions pass every question and every challenge', needs, () => {
  const cells = EXERCISES.flatMap(({ solution }) => JSON.parse(shipped(solution!)).cells);
  const checks = cells.filter(
    ({ outputs, source }) => outputs && /^await check/m.test(source.join('')),
  );
  for (const { id, outputs } of checks) assert.match(outputs[0].data['text/plain'][0], /^✓/, id);
  for (const { id } of questions) {
    assert.ok(
      checks.some(({ source }) => source.join('').includes(`check('${id}'`)),
      id,
    );
  }
});
