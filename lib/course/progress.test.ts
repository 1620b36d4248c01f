import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const SAVE = `import json, sys
from progress import drop_progress
cells = json.load(sys.stdin)
drop_progress(cells)
print(json.dumps(cells[0]["outputs"]))`;

function saved(outputs: object[]): object[] {
  const options = { cwd: 'lib/course', input: JSON.stringify([{ outputs }]) };
  return JSON.parse(execFileSync('python', ['-B', '-c', SAVE], options).toString());
}

const stream = (name: string, text: string) => ({ output_type: 'stream', name, text });

test("the kernel's progress line is not saved, and the output around it is joined", () => {
  const progress = { output_type: 'display_data', data: {}, metadata: { progress: true } };
  const picture = { output_type: 'display_data', data: { 'text/plain': 'a run' }, metadata: {} };
  assert.deepEqual(saved([stream('stdout', '1\n'), progress, stream('stdout', '2\n'), picture]), [
    stream('stdout', '1\n2\n'),
    picture,
  ]);
});

test('what a cell prints to stderr is saved, even if it reads like a progress report', () => {
  const printed = [stream('stderr', 'etcd is installed.\nboom\n')];
  assert.deepEqual(saved(printed), printed);
});
