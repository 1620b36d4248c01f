import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AccountRun } from './account-run';
import { type AccountSetting, playToEnd, summarizeAccount } from './account-summary';
import { lettersLeft, orderings } from '../explore/orderings';

const letters = { A: 3, B: 3, P: 1 };

/** Computes the statistics from their definitions, by running every ordering. */
function listed(setting: AccountSetting) {
  const all = [...orderings(letters)];
  const loses = (ordering: string) => playToEnd(setting, ordering).lostUpdate;
  const prefixesOf = (ordering: string) => Array.from(ordering, (_, i) => ordering.slice(0, i));
  const choicesAfter = (prefix: string) =>
    Object.values(lettersLeft(letters, prefix)).filter((left) => left > 0).length;
  const chanceOf = (ordering: string) =>
    prefixesOf(ordering).reduce((chance, prefix) => chance / choicesAfter(prefix), 1);
  const clientsAfter = (ordering: string) => {
    const run = new AccountRun(setting);
    for (const letter of ordering) run.step(letter);
    return Object.values(run.clients);
  };
  const losing = all.filter(loses);
  const starts = [...new Set(all.flatMap((ordering) => [...prefixesOf(ordering), ordering]))];
  const clients = all.flatMap(clientsAfter);
  return {
    orderings: BigInt(all.length),
    lost: BigInt(losing.length),
    finished: BigInt(clients.filter(({ done }) => done).length),
    refused: BigInt(all.filter((ordering) => playToEnd(setting, ordering).refusals > 0).length),
    first: losing.at(0),
    shortest: starts.sort((a, b) => a.length - b.length).find(loses),
    chance: losing.reduce((total, ordering) => total + chanceOf(ordering), 0),
  };
}

test('a summary agrees with running every ordering', () => {
  const settings: AccountSetting[] = [
    { storage: 'WRITES_ONLY', convention: 'start-over', letters },
    { storage: 'WRITES_ONLY', convention: 'continue', letters },
    { storage: 'VERSION', convention: 'continue', letters },
  ];
  for (const setting of settings) {
    const { orderings, lost, finished, refused, first, shortest, probability } =
      summarizeAccount(setting);
    const { chance, ...expected } = listed(setting);
    assert.deepEqual({ orderings, lost, finished, refused, first, shortest }, expected);
    const [numerator, denominator = 1] = probability.split('/').map(Number);
    assert.ok(
      Math.abs(numerator / denominator - chance) < 1e-12,
      `${probability} is not ${chance}`,
    );
  }
});

test('a probability is a fraction in its lowest terms, or 0', () => {
  const setting = { convention: 'start-over', letters: { ...letters, P: 2 } } as const;
  assert.equal(summarizeAccount({ ...setting, storage: 'WRITES_ONLY' }).probability, '11/162');
  assert.equal(summarizeAccount({ ...setting, storage: 'VERSION' }).probability, '0');
});

test('of the shortest starts that lose an update, a summary names the first', () => {
  // After BB or CC, A waits for the lease to expire and deposits, and then the reader overwrites it.
  const three = { A: 3, B: 3, C: 3 };
  const summary = summarizeAccount({ storage: 'NONE', convention: 'continue', letters: three });
  assert.equal(summary.shortest, 'BB');
});

test('a count stops when it needs more states than its limit', () => {
  const setting: AccountSetting = { storage: 'NONE', convention: 'start-over', letters };
  const { states } = summarizeAccount(setting);
  assert.equal(summarizeAccount(setting, states).orderings, 140n);
  assert.throws(() => summarizeAccount(setting, states - 1), /more than \d+ states/);
  // A single step has one state before it, which each of the two passes visits.
  assert.equal(summarizeAccount({ ...setting, letters: { A: 1 } }).states, 2);
});

test('a client that is missing from an ordering still deposits at the end', () => {
  const run = playToEnd({ storage: 'NONE', convention: 'start-over', letters }, 'A');
  assert.equal(run.storage.balance, 160);
});
