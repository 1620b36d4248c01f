import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

const HELPER = 'type Sum = number;';
const TASK = { id: 'ts-task-sum', source: `${HELPER}\nnotAttempted();\nawait checkSum(sum)` };
const PUZZLE = {
  id: 'puzzle',
  source: `${HELPER}\nfindTheRace(puzzles.sum(design))`,
  metadata: { lease_lab: { level: { name: 'sum' } } },
};
const PASS = { metadata: { lease_lab: { result: 'passed' } } };

const RECORDED = {
  'an unsolved task': TASK,
  'an unsolved puzzle': PUZZLE,
  "an exercise's stub": { id: 'answer', source: `${HELPER}\nnotAttempted();` },
};
const IGNORED = {
  'a solved task': { ...TASK, source: TASK.source.replace('notAttempted', '// $&') },
  'a task that has lost its check': { ...TASK, source: `${HELPER}\nnotAttempted();` },
  'a puzzle that has passed': { ...PUZZLE, outputs: [PASS] },
  'a puzzle that has lost its check': { ...PUZZLE, source: HELPER },
  'an ordinary cell': { id: 'example', source: HELPER },
};

for (const [name, cell] of Object.entries({ ...RECORDED, ...IGNORED })) {
  const isRecorded = name in RECORDED;
  test(`${name} gets ${isRecorded ? 'an' : 'no'} entry in check-lines.json`, () => {
    const input = JSON.stringify([{ cells: [{ cell_type: 'code', ...cell }] }]);
    const output = execFileSync(process.execPath, [join(__dirname, 'check-lines.js')], { input });
    assert.deepEqual(Object.keys(JSON.parse(output.toString())), isRecorded ? [cell.id] : []);
  });
}
