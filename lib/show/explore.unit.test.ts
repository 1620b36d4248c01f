import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accountWorld } from '../sim/account';
import type { World } from '../explore/world';
import { explore } from './explore';

const race: World<{ holders: Set<string>; reads: Map<string, number> }> = {
  letters: { A: 1, B: 1 },
  start: () => ({ holders: new Set(), reads: new Map() }),
  step({ holders, reads }, client) {
    reads.set(client, holders.size);
    holders.add(client);
  },
  always: { 'one holder': ({ holders }) => holders.size < 2 },
};

test('a state may hold sets and maps, and the table shows what is in them', () => {
  const rows = explore(race).text.split('\n').slice(-3);
  assert.deepEqual(
    rows.map((row) => row.trim().split(/ {2,}/)),
    [
      ['start', '–', '–'],
      ['A changes holders and reads', 'A', 'A 0'],
      ['B changes holders and reads', 'A, B', 'A 0, B 1'],
    ],
  );
});

test('each kind of property says where it was asked, and how often it failed', () => {
  const result = explore({
    letters: { A: 2, B: 2 },
    start: (): Record<string, boolean> => ({}),
    step: (state, letter) => (state[letter] = !state[letter]),
    invariants: { 'one holder': ({ A, B }) => !(A && B), 'no C': ({ C }) => !C, A: ({ A }) => A },
    atEnd: { free: ({ A }) => !A },
    always: { alone: ({ A, B }) => !(A && B) },
    sometimes: { free: ({ A }) => !A, stuck: ({ A }) => A },
    mergeKey: (state) => JSON.stringify(state),
  });
  assert.deepEqual(result.text.split('\n').slice(0, 7), [
    '✓ Outcome "free" occurred in 6 of 6 orderings.',
    '✗ Outcome "stuck" never occurred.',
    '✓ Property "no C" held in every state of all 6 orderings.',
    '✗ Property "A" was violated in 6 of 6 orderings. No choice of steps can avoid the violation.',
    '✓ Property "free" held at the end of all 6 orderings.',
    '⚠ Property "alone" held at the end of all 6 orderings, but it was temporarily false after AB.',
    '✗ Property "one holder" was violated in 4 of 6 orderings. The shortest counterexample is AB:',
  ]);
  assert.match(result.text, /assumes that the mergeKey is correct/);
  assert.equal(JSON.parse(JSON.stringify(result)).orderings, '6');
});

test('what holds only because nothing happens gets no ✓', () => {
  const refusing = explore(accountWorld({ storage: { read: () => false, write: () => false } }));
  const idle = explore({ ...race, step: () => {} });
  assert.match(refusing.text, /✗ Outcome "a job is done" never occurred/);
  assert.match(idle.text, /No step changes the state/);
  assert.doesNotMatch(refusing.text + idle.text, /✓/);
  assert.deepEqual([refusing.ok, idle.ok], [false, false]);
});

test("a failure that the world's end causes shows that end", () => {
  const { text } = explore({ ...race, letters: { A: 1 }, end: ({ holders }) => holders.add('Z') });
  assert.match(text, /^end changes holders +A, Z/m);
});

const counter: World<{ value: number; saw: Record<string, number> }> = {
  letters: { A: 2, B: 2 },
  start: () => ({ value: 0, saw: {} }),
  step(state, client) {
    if (client in state.saw) return `writes ${(state.value = state.saw[client] + 1)}`;
    return `reads ${(state.saw[client] = state.value)}`;
  },
  atEnd: { 'both count': ({ value }) => value === 2 },
  diagram: { servers: ['database'], columns: ['value'] },
};

test('a labelled counterexample says what each step did, to the end, and hides other fields', () => {
  const { text, html } = explore(counter);
  assert.deepEqual(text.replace(/ +/g, ' ').split('\n').slice(1), [
    'A reads 0 value 0',
    'B reads 0 value 0',
    'A writes 1 value 1',
    'B writes 1 value 1',
    ' The run ends here, and "both count" is false.',
  ]);
  assert.doesNotMatch(html, /saw/);
});

test('a step without a label is described by its changes, and a misspelt column is an error', () => {
  const silent = explore({ ...counter, step: (state, client) => void counter.step(state, client) });
  assert.match(silent.text, /^A changes saw .*\n.*\nA changes value/m);
  const diagram = { servers: ['database'], columns: ['valeu'] };
  assert.throws(() => explore({ ...counter, diagram }), /'valeu', but the state has no such field/);
});
