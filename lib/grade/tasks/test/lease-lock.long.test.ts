import assert from 'node:assert/strict';
import test from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { challengeOf, runChallenge } from '../../test/challenge-cells';

stopTrackingPromises();

const { model } = challengeOf(3);

const PUT = 'return (await store.put(lease, version)) ? token : null;';
const CLEAR = "await store.put({ owner: '', expiresAtMs: 0, token }, version);";

/** Each style is a list of changes to the model answer. */
const RIGHT: Record<string, [from: string, to: string][]> = {
  'uses the version as the token': [
    ['record.token + 1', 'version'],
    [': 0, token }', ': 0, token: 0 }'],
  ],
  'counts the last millisecond as part of the lease': [['nowMs < record', 'nowMs <= record']],
  'keeps the owner when it releases': [
    ["{ owner: '', expiresAtMs: 0, token }", '{ ...record, token, expiresAtMs: -1 }'],
  ],
  'starts again after a rejected put': [
    [': null;', ': this.acquire(store, owner);'],
    [CLEAR, `if (!(${CLEAR.slice(0, -1)})) await this.release(store, owner);`],
  ],
  'waits a random time before it starts again': [
    [
      ': null;',
      ': new Promise((done) => setTimeout(done, Math.random() * 50)).then(() => this.acquire(store, owner));',
    ],
  ],
  'keeps its token when it renews its own lease': [
    ['record.token + 1', 'record.token + (record.owner === owner ? 0 : 1)'],
  ],
  'confirms the lease before it returns': [
    [
      PUT,
      `await store.put(lease, version);
       const now = await store.get();
       return now.owner === owner && now.nowMs < now.expiresAtMs ? now.token : null;`,
    ],
  ],
  'handles a lost message itself': [
    [PUT, `try { ${PUT} } catch { return this.acquire(store, owner); }`],
  ],
};

for (const [style, changes] of Object.entries(RIGHT)) {
  test(`a lock that ${style} passes`, async () => {
    const { verdict, text } = await runChallenge(model, ...changes);
    assert.equal(verdict.result, 'passed', text);
  });
}
