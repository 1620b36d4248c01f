import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { exploreCommand } from './explore';

function run(line: string) {
  const printed = { log: '', error: '' };
  for (const stream of ['log', 'error'] as const) {
    mock.method(console, stream, (text: string) => (printed[stream] += `${text}\n`));
  }
  try {
    exploreCommand(line.split(' ').filter(Boolean));
    return { ...printed, exitCode: process.exitCode };
  } finally {
    mock.restoreAll();
    process.exitCode = undefined;
  }
}

test('it counts three storages, by either convention', () => {
  assert.match(run('').log, /NONE +560 +108 .*WRITES_ONLY +560 +54 .*READS_AND_WRITES +560 +0 /s);
  assert.match(run('--convention continue').log, /560 +164 .*560 +110 .*560 +0 /s);
  assert.match(run('--clients 3 --pauses=3 --storage NONE').log, /369,600.*129,108/s);
});

test('--json has the fields and values of commit 3f904b6', () => {
  const { states, seconds, ...counts } = JSON.parse(run('--json --storage WRITES_ONLY').log);
  assert.ok(states > 0 && seconds >= 0);
  assert.deepEqual(counts, {
    storage: 'WRITES_ONLY',
    orderings: '560',
    lost: '54',
    finished: '710',
    refused: '68',
    first: 'AAPBBABP',
    shortest: 'AAPBBAB',
    probability: '11/162',
  });
  const replay = JSON.parse(run('--json --replay AAPBBAB --storage READS_AND_WRITES').log);
  assert.deepEqual([replay.violated, replay.finalBalance, replay.rejectedRequests], [[], 160, 1]);
  assert.deepEqual(replay.rows[5], {
    timeMs: 16_000,
    actor: 'A',
    balance: 100,
    step: 'write',
    outcome: { kind: 'rejected', token: 1, highestToken: 2 },
    startsOver: false,
  });
});

test('--replay tells the run to its end', () => {
  assert.match(run('--replay AAPBBAB --storage NONE').log, /ends at 110. ✗ Violated/);
  assert.match(run('--replay A --clients 3 --storage NONE').log, /ends at 165. Nothing/);
});

test('a bad value is told what is allowed, and an older flag where it still works', () => {
  const answers = {
    '--clients 11': /from 1 to 10/,
    '--pauses -1': /from 0 to 10, but is '-1'/,
    '--storage': /--storage needs a value/,
    '--storage none': /one of NONE/,
    '--convention stop': /start-over, continue/,
    '--replay AAAA': /A 3, B 3, P 2/,
    '--replay AX': /A 3, B 3, P 2/,
    '--client 3': /'--client' isn't an option/,
    '--sample 9 --seed 2': /npm run legacy -- explore --sample 9 --seed 2/,
    '--world redlock': /npm run legacy/,
    '--storage LEASE_LIVE': /npm run legacy/,
  };
  for (const [line, answer] of Object.entries(answers)) {
    const { log, error, exitCode } = run(line);
    assert.match(error, answer);
    assert.deepEqual([log, exitCode], ['', 1]);
  }
});
