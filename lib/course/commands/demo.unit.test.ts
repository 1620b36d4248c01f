import assert from 'node:assert/strict';
import { test } from 'node:test';
import { demo } from './demo';

// The figures of the lesson that the course is based on: time, who, step, token and balance.
const OPENING = [
  '1,000 A acquire 1 100',
  '1,000 A read 1 100',
  '16,000 A pause – 100',
  '16,000 B acquire 2 100',
  '16,000 B read 2 100',
];
const B_FINISHES = ['16,000 B write 2 110', '16,000 B release 2 110'];
const A_RETRIES = [
  '16,000 A acquire 3 110',
  '16,000 A read 3 110',
  '16,000 A write 3 160',
  '16,000 A release 3 160',
];
const RUNS = [
  {
    steps: [...OPENING, ...B_FINISHES, '16,000 A write 1 150'],
    end: /✗ The final balance is 150.*accepted: 2.*rejected: 0/,
  },
  {
    steps: [...OPENING, ...B_FINISHES, '16,000 A write 1 110', ...A_RETRIES],
    end: /✓ The final balance is 160.*accepted: 2.*rejected: 1/,
  },
  {
    steps: [...OPENING, '16,000 A write 1 150', ...B_FINISHES],
    end: /✗ The final balance is 110.*accepted: 2.*rejected: 0/,
  },
  {
    steps: [...OPENING, '16,000 A write 1 100', ...B_FINISHES, ...A_RETRIES],
    end: /✓ The final balance is 160.*accepted: 2.*rejected: 1/,
  },
];

test("the demo prints the lesson's times, tokens and balances", (t) => {
  const log = t.mock.method(console, 'log', () => {});
  demo();
  const [, ...tables] = String(log.mock.calls[0].arguments[0]).split('\n\n');
  const cells = (table: string) =>
    table
      .split('\n')
      .slice(3, -1)
      .map((line) => line.trim().split(/ {2,}/));
  RUNS.forEach(({ steps, end }, i) => {
    assert.ok(tables[i].startsWith(`Scenario ${i + 1}:`));
    assert.deepEqual(
      cells(tables[i]).map((row) => [...row.slice(0, 4), row[5]].join(' ')),
      steps,
    );
    assert.match(tables[i], /until 11 s.*until 26 s/s);
    assert.match(tables[i], end);
  });
  assert.deepEqual(cells(tables[4]), [
    ['NONE', '560', '108', 'AAPBBABP'],
    ['WRITES_ONLY', '560', '54', 'AAPBBABP'],
    ['READS_AND_WRITES', '560', '0', '–'],
  ]);
});
