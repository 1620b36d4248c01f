import { runOrdering } from '../../sim/account';
import { AccountRun } from '../../sim/account-run';
import type { Trace } from '../../sim/trace';
import type { World } from '../../explore/world';
import type { AccountStorage, StorageAnswer } from '../../sim/storage';

/** A request that storage received, and whether it accepted the request. */
export interface StorageRequest {
  kind: 'read' | 'write';
  token: number;
  accepted: boolean;
}

/** A run of the account scenario, together with the requests that its storage received. */
export interface WatchedRun {
  run: AccountRun;
  /** Every request so far, in order. */
  requests: StorageRequest[];
}

/**
 * Returns a model for `explore` that tests whether a storage service rejects stale tokens. It
 * checks the five properties of question 2.1 in every ordering of two clients and two pauses.
 *
 * @param storage creates a new storage service for each run
 */
export function storageTests(
  storage: () => AccountStorage,
): World<WatchedRun> & { trace(ordering: string): Trace } {
  return {
    letters: { A: 3, B: 3, P: 2 },
    start: () => {
      const requests: StorageRequest[] = [];
      return { requests, run: new AccountRun({ storage: () => watch(storage(), requests) }) };
    },
    step: ({ run }, letter) => run.step(letter),
    end: ({ run }) => run.finish(),
    atEnd: {
      'no update is lost': ({ run }) => !run.lostUpdate,
      'a newer write stops older writes': ({ requests }) => stops(requests, 'write', 'write'),
      'a newer read stops older writes': ({ requests }) => stops(requests, 'read', 'write'),
      'a newer write stops older reads': ({ requests }) => stops(requests, 'write', 'read'),
      'the newest holder is never stopped': ({ requests }) =>
        requests.every(
          ({ token, accepted }, i) => accepted || newest(requests.slice(0, i)) > token,
        ),
    },
    trace: (ordering) => runOrdering(ordering, { storage }),
  };
}

function watch(storage: AccountStorage, requests: StorageRequest[]): AccountStorage {
  const note = (kind: 'read' | 'write', token: number, answer: StorageAnswer) => {
    requests.push({ kind, token, accepted: answer.kind === 'accepted' });
    return answer;
  };
  return {
    get balance() {
      return storage.balance;
    },
    read: (token) => note('read', token, storage.read(token)),
    write: (token, balance, lastRead) =>
      note('write', token, storage.write(token, balance, lastRead)),
  };
}

/**
 * Returns whether every accepted request of the `second` kind has a token at least as high as those
 * of the accepted requests of the `first` kind before it.
 */
function stops(
  requests: StorageRequest[],
  first: StorageRequest['kind'],
  second: StorageRequest['kind'],
): boolean {
  return requests.every(({ kind, token, accepted }, i) => {
    const earlier = requests.slice(0, i).filter((each) => each.accepted && each.kind === first);
    return kind !== second || !accepted || newest(earlier) <= token;
  });
}

const newest = (requests: StorageRequest[]) => Math.max(0, ...requests.map(({ token }) => token));
