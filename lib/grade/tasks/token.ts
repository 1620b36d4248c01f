// The task of lesson 04, in which the learner adds fencing tokens to a lock that has none.
import once from 'lodash/once';
import { inMemory, type RaceClock, type RaceStep } from '../../race/browser';
import { words } from '../../show/words';
import { quoteValue } from '../checks/message';
import { judgeScenarios, type Scenario } from '../checks/search';
import { requireFunction, task } from './task';

/** A lock service that grants 10-second leases, but issues no tokens. */
export interface PlainLock {
  /** Grants the lock if it is free, and returns whether it did. */
  acquire(client: string): Promise<boolean>;
  /** Returns the client whose lease is valid now, or null if there is none. */
  holder(): Promise<string | null>;
}

/** A counter that all clients share. It is kept by a different service from the lock. */
export interface TokenCounter {
  /** Adds 1 to the counter, and returns its new value. */
  increment(): Promise<number>;
}

/** The type of the function that the learner writes. */
export type AcquireWithTokenAnswer = (
  lock: PlainLock,
  counter: TokenCounter,
  me: string,
) => Promise<number | null>;
type Tokens = Record<string, unknown>;

const LEASE_MS = 10_000;
const PAUSE_MS = 15_000;

class Lock {
  readonly grants: string[] = [];
  private expiresAtMs = 0;

  constructor(private readonly clock: RaceClock) {}

  acquire(client: string): boolean {
    if (this.clock.nowMs() < this.expiresAtMs) return false;
    this.grants.push(client);
    this.expiresAtMs = this.clock.nowMs() + LEASE_MS;
    return true;
  }

  holder(): string | null {
    return this.clock.nowMs() < this.expiresAtMs ? this.grants.at(-1)! : null;
  }
}

class Counter {
  value = 0;

  increment(): number {
    return ++this.value;
  }
}

const shared = {
  lock: inMemory((clock) => new Lock(clock)),
  counter: inMemory(() => new Counter()),
};

function findInvalidToken({ grants }: Lock, counter: Counter, tokens: Tokens): string | undefined {
  for (const [client, token] of Object.entries(tokens)) {
    if (token === null) continue;
    if (typeof token !== 'number' || !(token >= 1 && token <= counter.value))
      return `Your function returned ${quoteValue(token)} to ${client}, but it has to return either a number from the counter or \`null\`.`;
    if (!grants.includes(client))
      return `Your function returned token ${token} to ${client}, although the lock was never granted to ${quoteValue(client)}.`;
  }
  return undefined;
}

function findWrongOrder({ grants }: Lock, tokens: Tokens): string | undefined {
  const [earlier, later] = Object.keys(tokens)
    .filter((client) => typeof tokens[client] === 'number' && grants.includes(client))
    .sort((a, b) => grants.lastIndexOf(a) - grants.lastIndexOf(b));
  if (!later || Number(tokens[earlier]) < Number(tokens[later])) return undefined;
  return `${later} acquired the lock after ${earlier}, but ${later} has token ${tokens[later]} and ${earlier} has token ${tokens[earlier]}. A storage service would therefore accept ${earlier}'s stale write.`;
}

/** Adds the lease to a grant, which is any reply of `true`, because `race` sees no leases in memory. */
function withLease(step: RaceStep): RaceStep {
  const { reply, client: holder = '', atMs } = step;
  if (reply !== 'true') return { ...step, isRejected: reply === 'false' };
  const lease = { resource: 'lock', name: 'lock', holder, expiresAtMs: atMs + LEASE_MS };
  return { ...step, locks: [{ ...lease, change: 'acquired' }] };
}

function scenarioFor(
  answer: AcquireWithTokenAnswer,
  names: string[],
  pauses: number[],
): Scenario<typeof shared> {
  return {
    shared,
    clients: Object.fromEntries(
      names.map((me) => [me, ({ lock, counter }) => answer(lock, counter, me)]),
    ),
    faults: { pauses },
    maxSteps: 60,
    invariants: {
      'a later grant has a higher token': ({ lock }, tokens) => findWrongOrder(lock, tokens),
    },
    atEnd({ lock, counter }, tokens) {
      const strangers = lock.grants.filter((name) => !names.includes(name));
      if (strangers.length > 0)
        return `Your function passed ${quoteValue(strangers[0])} to \`lock.acquire\`, but it has to pass \`me\`, which is the client's name.`;
      if (pauses.length > 0 || Object.values(tokens).some((token) => token !== null))
        return findInvalidToken(lock, counter, tokens);
      return `The lock was free and nobody paused, but your function returned \`null\` to ${names.join(' and ')} instead of a token.`;
    },
    adviceIfEndless: 'Make one attempt, and return `null` instead of trying again.',
    prepareDrawing: ({ steps }) => ({ steps: steps.map(withLease) }),
  };
}

async function sleep(ms: number): Promise<void> {
  if (ms > 0) await new Promise((resolve) => setTimeout(resolve, ms));
}

/**
 * Returns a single run in which A pauses before it sees its grant, and again before it increments
 * the counter. The lease has only just expired by then, and B has acquired the lock.
 */
function narrowMiss(answer: AcquireWithTokenAnswer, firstMs: number): Scenario<typeof shared> {
  const secondMs = LEASE_MS + 1 - firstMs;
  const pauses = [
    firstMs > 0 && `${words(firstMs)} ms before it sees the reply to \`acquire\``,
    secondMs > 0 && `${words(secondMs)} ms before it increments the counter`,
  ];
  return {
    ...scenarioFor(answer, ['A', 'B'], [PAUSE_MS]),
    setting: `In this run, A pauses for ${pauses.filter(Boolean).join(', and for ')}.`,
    clients: {
      A({ lock: { acquire, holder }, counter }) {
        const [first, second] = [firstMs, secondMs].map((ms) => once(() => sleep(ms)));
        const lock = { acquire: (me: string) => acquire(me).finally(first), holder };
        return answer(lock, { increment: () => second().then(() => counter.increment()) }, 'A');
      },
      B: ({ lock, counter }) => sleep(LEASE_MS).then(() => answer(lock, counter, 'B')),
    },
    replay: '',
    prepareDrawing: ({ steps }) => ({
      steps: steps.filter(({ kind }) => kind !== 'timer').map(withLease),
    }),
  };
}

/** Checks the `acquireWithToken` function of lesson 04. */
export const checkToken = task<AcquireWithTokenAnswer>(
  [
    'Your token is in the right order only if you increment the counter while you hold the lock. However, a pause can outlast your lease at any `await`.',
    "You can't prevent the pause, but you can find out whether your lease survived it, because `lock.holder()` returns the current holder.",
    'A reply that names you proves that you have held the lock ever since you acquired it, but it says nothing about your next request. Which request must therefore come between `acquire` and `holder`?',
  ],
  (answer) => {
    requireFunction(answer);
    return judgeScenarios(
      [
        scenarioFor(answer, ['A'], []),
        scenarioFor(answer, ['A', 'B'], []),
        scenarioFor(answer, ['A', 'B'], [PAUSE_MS]),
        // After a second pause, the lock can be free again although another client has held it.
        scenarioFor(answer, ['A', 'B'], [PAUSE_MS, PAUSE_MS]),
        ...[0, LEASE_MS + 1, LEASE_MS / 2].map((firstMs) => narrowMiss(answer, firstMs)),
      ],
      (tried) =>
        `A later grant always had a higher token, in ${tried} of up to two clients and two pauses.`,
    );
  },
);
