import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newKernel } from '../test/in-process';

const OBJECTS = [
  '{ balance }',
  '{ balance, token };',
  '// Show both.\n{\n  balance: 1,\n  token: f(2),\n}\n',
  'const balance = 1;\n{ balance } // Show it.',
];
const OTHERS = [
  '({ balance })',
  'const both =\n{ balance, token }',
  '{ const balance = 1; }',
  '{ console.assert(1, 2) }',
  '{ outer: for (const a of []) break outer; }',
  'if (true) { balance }',
  '{}',
];

for (const source of [...OBJECTS, ...OTHERS]) {
  const isObject = OBJECTS.includes(source);
  test(`${JSON.stringify(source)} gets ${isObject ? 'a' : 'no'} notice about parentheses`, async () => {
    const { notices } = await newKernel().execute(source, {});
    assert.equal(notices.join().includes('parentheses'), isObject);
  });
}
