import type { RaceFaults } from './faults';

/** How far a search has come. */
export interface RaceProgress {
  /** How many orderings were played. */
  orderings: number;
  /** How many of them failed. At most 1 without `countAll`. */
  violations: number;
  /** Every ordering with up to this many preemptions and faults was played; -1 if not even 0. */
  completeUpTo: number;
}

/** What a search found, and what it tried. */
export interface RaceResult extends RaceProgress {
  /** Nothing failed, every `sometimes` happened, and all that was asked for was tried. */
  ok: boolean;
  /** Every ordering that the faults allow was played. */
  exhausted: boolean;
  /** What ended the search while there were orderings left. */
  stoppedBy?: 'failure' | 'replay' | 'upTo' | 'maxOrderings' | 'maxStates' | 'maxSteps' | 'maxMs';
  /** With `merge`: how much was really played. It is missing if the states couldn't be merged. */
  merged?: RaceMerged;
  /** On PostgreSQL, once the ordinary orderings have passed: the search for slow commits. */
  slowCommits?: RaceSlowCommits;
  /** A failing run with the fewest preemptions and faults, up to the step at which it fails. */
  counterexample?: RaceCounterexample;
  /** The first run that was cut off at `maxSteps`. */
  cutRun?: RaceRun;
  /** The run that `replay` asked for. */
  replayed?: RaceRun;
  /** The names of the properties under `invariants` and `atEnd`. */
  properties: { invariants: string[]; atEnd: string[] };
  /** In how many orderings each `sometimes` property was true at the end. */
  sometimes: Record<string, number>;
  /** The most faults of each kind that one run had, which may be fewer than were allowed. */
  faults: RaceFaults;
  /** Behaviour that the search couldn't cover. With any of these, the result isn't `ok`. */
  gaps: string[];
  /** What is worth knowing before you trust a pass. */
  warnings: string[];
  /** Options that are worth trying after this result, if there are any. */
  advice?: string[];
}

/** The work of a search that merged states. */
export interface RaceMerged {
  /** How many distinct states the orderings pass through. */
  states: number;
  /** How many runs were played, in whole or in part, to find the states. */
  runs: number;
  /** How many more orderings were played in full, to check that they agree with the states. */
  guardRuns: number;
}

/** The orderings in which one write outside a transaction commits in a later step. */
export interface RaceSlowCommits {
  /** How many were played. The result's own `orderings` includes them only if one of them failed. */
  orderings: number;
  /** None is left that `upTo` allows. */
  exhausted: boolean;
}

/** How the clients have fared so far. */
export interface RaceOutcome {
  /** What each client that has finished returned. */
  returned: Record<string, unknown>;
  /**
   * The clients that haven't returned. At the end of a run, they have crashed or didn't catch a
   * `ConnectionLost`.
   */
  unfinished: string[];
}

/** One ordering, step by step. */
export interface RaceRun extends RaceOutcome {
  /** What `replay` takes, such as `AAPBBB?A`. */
  ordering: string;
  steps: RaceStep[];
  /** How many ms each skewed client's clock was ahead, or behind if the number is negative. */
  skew?: Record<string, number>;
  /** What the last property to be evaluated read. In a counterexample, that is the violated one. */
  evidence?: RaceEvidence;
}

export interface RaceEvidence {
  /** Each field that the property read, or request that it sent, with the formatted value. */
  reads: { resource: string; field?: string; request?: string; value: string }[];
  /** The property looked at what the clients returned. */
  readsReturned?: boolean;
  /** The index of the last step that wrote a field, key or table that was read, if that is known. */
  lastWrite?: { step: number; resource: string; name: string };
}

/** A change to a Redis key with an expiry, or to a PostgreSQL advisory lock. */
export interface RaceLockChange {
  resource: string;
  name: string;
  holder: string;
  /** A lock has `ended` if it was released, deleted, overwritten or lost with its connection. */
  change: 'acquired' | 'renewed' | 'expired' | 'ended';
  /** Simulated time since the start of the run. An advisory lock has no expiry. */
  expiresAtMs?: number;
}

export interface RaceCounterexample extends RaceRun {
  failure: RaceFailure;
}

export type RaceFailure =
  | { kind: 'invariant' | 'atEnd'; property: string }
  | { kind: 'threw'; client: string; error: unknown }
  /** They wait for a lock that nobody will release, or for what `waitsFor` describes. */
  | { kind: 'stuck'; clients: string[]; waitsFor?: string };

export interface RaceStep {
  /** A `reply` step is the arrival of one that was late, or whose request had to wait. */
  kind: 'request' | 'reply' | 'timer' | 'pause' | 'crash' | 'disconnect';
  /** Its part of the ordering. Empty if the step follows from the one before. */
  move: string;
  /** Simulated time since the start of the run. */
  atMs: number;
  /** The client that acts. A pause has none, because it stops all clients. */
  client?: string;
  /** The name under `shared`. */
  resource?: string;
  request?: string;
  /** The formatted reply, which is missing if the request was lost or has to wait. */
  reply?: string;
  /** The reply is an error. */
  isError?: boolean;
  /** The reply isn't an error but rejects the request, as `null` does for `SET … NX`. */
  isRejected?: boolean;
  /** The formatted fields of the `inMemory` object that the step addressed, after the step. */
  fields?: Record<string, string>;
  locks?: RaceLockChange[];
  fault?: 'request lost' | 'reply lost' | 'reply late';
  /** The reply was lost with the connection, and the driver sends the request again later. */
  isResent?: boolean;
  /** The request has written, but its commit is a later step, and the client has no reply yet. */
  isUncommitted?: boolean;
  /** A delayed request has two steps. It fails when it is `sent`, and takes effect once it has `arrived`. */
  delayed?: 'sent' | 'arrived';
  /** Why the driver ended the client's process, in a `crash` that wasn't injected. */
  reason?: string;
  /** The length of a pause or a timer. */
  ms?: number;
}
