// The words that introduce and conclude the levels of the account game.
import type { Fencing } from '../../../sim/storage';

export const ACCOUNT_GOAL = 'cause a lost update, in which one deposit overwrites the other';

const DEPOSITS =
  'An account holds 100, and clients A and B each make a deposit while holding a lease, which is a lock that expires after 10 seconds. You can let 15 seconds pass.';
const TOKENS = `${DEPOSITS} Each new holder gets a higher number, called a token.`;

/**
 * Each level's story, the number of the lesson that explains it, and the sentences of its ending.
 * On a level that can't be won, `fix` says why the design works.
 */
export const ACCOUNT_STORIES: Record<Fencing, { story: string; lesson: string; fix: string }> = {
  NONE: {
    story: `${TOKENS} Storage accepts every request without comparing tokens.`,
    lesson: '03',
    fix: 'The lock service can’t stop a client whose lease has expired, so storage must reject that client’s write. With fenced writes, storage rejects a write if it has already accepted one with a higher token. The next level tests whether that is enough.',
  },
  WRITES_ONLY: {
    story: `${TOKENS} Storage fences writes, which means that it rejects a write if it has accepted one with a higher token.`,
    lesson: '05',
    fix: 'Fence reads as well as writes. Otherwise, storage doesn’t see the new holder’s token until that holder writes, so the previous holder can still write after the new holder has read.',
  },
  READS_AND_WRITES: {
    story: `${TOKENS} Storage rejects a read or a write if it has already seen a higher token.`,
    lesson: '05',
    fix: 'The new holder’s read raises the highest token that storage has seen. If the previous holder’s write arrives before that read, the new holder sees it. If it arrives later, it is rejected.',
  },
  VERSION: {
    story: `${DEPOSITS} Every write increases the account’s version number, and storage rejects a write if the version has changed since that client’s read.`,
    lesson: '08',
    fix: 'Storage accepts a write only if nobody else has written since that client’s read, so every new balance includes all earlier deposits. This works whether or not the client still holds the lock.',
  },
};
