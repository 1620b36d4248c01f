import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeError } from './errors';

test("an error names the line of the answer that threw it, in any browser's stack", () => {
  const frames = ['cell-0:20:5', 'cell-0:3:1', 'library.js:7:1', 'cell-1:1:9'];
  for (const start of ['    at write ', 'write@']) {
    const stack = frames.map((frame) => start + frame).join('\n');
    assert.equal(
      describeError(Object.assign(new Error('no'), { stack }), 1, ['class Account {\n}', 'run()']),
      'Error: no\n    at line 20 of the cell that begins with “class Account {”\n    at line 1',
    );
  }
});
