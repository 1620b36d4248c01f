// Tests which notebook's cell is recorded in check-lines.json if several cells have the same id.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { notebookOf } from './test/scratch';

const FIND_CHANGES = `import json, sys, nbformat
from check_lines import find_changed_entries
made, course = nbformat.from_dict(json.load(sys.stdin))
print(json.dumps(find_changed_entries(made, course)))`;

const task = (check: string) => `notAttempted();\nawait ${check}(answer)`;

/** Makes some of the notebooks, each of which has one cell with this id. */
function make(files: string[], id: string, sources: Record<string, string>) {
  const course = Object.entries(sources).map(([file, code]) => [file, notebookOf({ [id]: code })]);
  const output = execFileSync('python', ['-B', '-c', FIND_CHANGES], {
    env: { ...process.env, PYTHONPATH: 'lib/course' },
    input: JSON.stringify([files, Object.fromEntries(course)]),
  });
  const lines = output.toString().trim().split('\n');
  return { check: JSON.parse(lines.pop()!)[id]?.check.callee, warning: lines.join('\n') };
}

for (const [state, original] of Object.entries({
  unsolved: task('checkToken'),
  'pasted over': 'const answer = 1;',
})) {
  test(`a copy doesn't replace the entry of a task that is ${state}`, () => {
    const sources = { 'a.ipynb': original, 'b.ipynb': task('checkCopy') };
    const { check, warning } = make(['b.ipynb'], 'ts-task-token', sources);
    assert.equal(check, undefined);
    assert.match(warning, /b\.ipynb.*a\.ipynb.*ts-task-token[^]*"id"/);
  });
}

test("a copy gets a warning if its id is in the table, even if the copy isn't a task any more", () => {
  const sources = { 'a.ipynb': task('checkToken'), 'b.ipynb': 'const answer = 1;' };
  assert.match(make(['b.ipynb'], 'ts-task-token', sources).warning, /b\.ipynb.*ts-task-token/);
});

test('a task that has a copy can still change its entry', () => {
  const sources = { 'a.ipynb': task('checkNew'), 'b.ipynb': task('checkCopy') };
  assert.equal(make(Object.keys(sources), 'ts-task-new', sources).check, 'checkNew');
});

test('ordinary cells may share an id, until the copy becomes a task', () => {
  const warningFor = (copy: string) =>
    make(['b.ipynb'], 'ts-example', { 'a.ipynb': '1', 'b.ipynb': copy }).warning;
  assert.equal(warningFor('2'), '');
  assert.match(warningFor(task('checkCopy')), /ts-example/);
});

test("lesson 11's cell isn't taken for a copy of lesson 07's cell with the same id", () => {
  const sources = {
    'notebooks/07-model-a-race.ipynb': '1',
    'notebooks/11-the-debate.ipynb': task('checkNew'),
  };
  const id = 'ts-import-explore-type-world-from-lib-const';
  assert.deepEqual(make(Object.keys(sources), id, sources), { check: 'checkNew', warning: '' });
});
