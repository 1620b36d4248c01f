import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newKernel } from '../test/in-process';

const OBJECTS = [
  '{ balance }',
  '{ balance, token };',
  '// Show both.\n{\n  balance: 1,\n  token: f(2),\n}\n',
  'const balance = 1;\n{ balance } // Show it.',
  'let balance = 0;\nfor (const amount of [1, 2]) {\n  balance += amount;\n}\n{ balance }',
  'const balance = 1\n{ balance }',
  'const balance: number = Number(1)\n\n{ balance: 1, token: 2 }',
];
const OTHERS = [
  '({ balance })',
  'const both =\n{ balance, token }',
  '{ const balance = 1; }',
  '{ console.assert(1, 2) }',
  '{ outer: for (const a of []) break outer; }',
  'if (true) { balance }',
  'if (true &&\n  true)\n{ balance }',
  'if (true) {} else\n{ balance }',
  'for (const balance of [1])\n{ balance }',
  'while (false)\n{ balance }',
  'function f(): void\n{ balance }',
  'function f(): { balance: number } { balance }',
  'const f = () =>\n{ balance }',
  'interface Account\n{ balance: number }',
  '{}',
];

for (const source of [...OBJECTS, ...OTHERS]) {
  const isObject = OBJECTS.includes(source);
  test(`${JSON.stringify(source)} gets ${isObject ? 'a' : 'no'} notice about parentheses`, async () => {
    const { notices } = await newKernel().execute(source, {});
    assert.equal(notices.join().includes('parentheses'), isObject);
  });
}
