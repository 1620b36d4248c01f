// What distinguishes the two jobs that are checked here: exercise 2's challenge and lesson 04's task.

export type Resource = 'account' | 'statement';

/** What a job has to do with its amount. */
export interface Operation {
  /** This is 1 if the job adds the amount to the balance, and -1 if it subtracts the amount. */
  sign: 1 | -1;
  /** The resources to which the job has to write the new balance. */
  resources: Resource[];
  /** Whether the job has to return `true` or `false`, to say whether it has changed the balance. */
  reportsResult: boolean;
  /** How long the job has to wait before it asks again for a lock that it wasn't granted. */
  minDelayMs: number;
  /** The words for the operation and its rules in messages. */
  words: { verb: string; past: string; noun: string; onceRule: string; minDelay: string };
}

export const WITHDRAWAL: Operation = {
  sign: -1,
  resources: ['account', 'statement'],
  reportsResult: true,
  minDelayMs: 1_000,
  words: {
    verb: 'withdraw',
    past: 'withdrawn',
    noun: 'withdrawal',
    onceRule: 'subtract each amount exactly once',
    minDelay: 'a second',
  },
};

export const DEPOSIT: Operation = {
  sign: 1,
  resources: ['account'],
  reportsResult: false,
  // No timer fires sooner than this, so any real wait is long enough.
  minDelayMs: 1,
  words: {
    verb: 'deposit',
    past: 'deposited',
    noun: 'deposit',
    onceRule: 'add each amount exactly once',
    minDelay: 'a millisecond',
  },
};
