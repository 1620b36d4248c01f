// The options of a run, and the trace that records what happened in it. Timelines and tables are
// drawn from traces, so the experiments on real servers describe their runs with these types too.
import type { Lease } from './lease';
import type { AccountStorage, Fencing, StorageRule } from './storage';

/**
 * One step of a client's job. In a `check`, the client confirms its lease by reading the clock. If
 * a `check` or a `renew` finds that the lease has expired, the client retries its job.
 */
export type Step = 'acquire' | 'read' | 'check' | 'renew' | 'write';

/**
 * What an unfinished client does when the ordering ends. With `start-over` it retries its whole
 * job, and with `continue` it takes only its remaining steps.
 */
export type Convention = 'start-over' | 'continue';

/** The storage service of a run, and the behaviour of its clients. */
export interface AccountOptions {
  /** A fencing mode, a rule of your own, or a function that creates your own storage service. */
  storage: Fencing | StorageRule | (() => AccountStorage);
  /** The steps of each client's job. The default is acquire, read, write. */
  steps?: readonly Step[];
  /** What an unfinished client does when the ordering ends. The default is `start-over`. */
  convention?: Convention;
}

/** The two services that receive requests: the lock service and the storage service. */
export type LockOrStorage = 'lock' | 'storage';

/** One step of a run, as data. */
export interface TraceEvent<Resource extends string = string> {
  /** The time at which the step began. */
  atMs: number;
  /**
   * The name of the client that took the step, or `All` if the step applies to every client. It is
   * empty in a row that only shows the stored values, such as those at the start.
   */
  who: string;
  step?: Step | 'release' | 'pause' | 'wait' | 'restart';
  /** The service that received the request, such as `lock` or `storage`. */
  to?: Resource;
  /** The fencing token that the client sent, or was granted. */
  token?: number;
  /** The balance that the client read, or tried to write. */
  value?: number;
  /** The stored values after the step, such as `{ balance: 110, highestToken: 2 }`. */
  storage?: Readonly<Record<string, number | string>>;
  /**
   * The client's lease, if this step acquired, renewed or released it. A client also releases its
   * lease in a `restart` and in a rejected request. A released lease has `atMs` as its expiry.
   */
  lease?: Lease;
  /** The lease that the client has to wait for. */
  heldBy?: Pick<Lease, 'holder' | 'expiresAtMs'>;
  /** The time that a `check` found to be left on the lease. */
  leftMs?: number;
  /** A `check` or a `renew` found that the lease has expired. */
  expired?: boolean;
  /** The client is retrying, because a request was rejected or its lease has expired. */
  startsOver?: boolean;
  /** The client's lease had already expired when it sent this request. */
  late?: boolean;
  /** The service rejected the request. */
  refused?: boolean;
  /** The stale token or version for which storage rejected the request, if the reply shows it. */
  stale?: { what: 'token' | 'version'; sent?: number; current: number };
  /** The updates that this write removed from the balance, such as `B's 10`. */
  lost?: string;
  /** The clients whose updates this write removed. */
  overwrote?: readonly string[];
  /** The client pauses at this step. */
  pauses?: boolean;
  /** The length of the pause. */
  pauseMs?: number;
  /** The failure that occurred in this step. */
  fault?: 'request lost' | 'reply lost' | 'crash';
  /** A sentence that says which property this step violates. The picture marks the step with a ring. */
  violation?: string;
  /** The step is of little importance, so the picture draws it faintly. */
  muted?: boolean;
  /** This is not a request, but something that happened to `who`, such as a restart. */
  isEvent?: boolean;
  /** The leases that begin or end with this step, on any server. */
  leases?: readonly LeaseChange[];
  /**
   * The client whose lease the server loses in this step, before it has expired. Nobody tells the
   * client, so the picture shows the lease on the client's own lane too.
   */
  losesLeaseOf?: string;
  /** The clients that stop relying on such a lost lease, for example because they try to release it. */
  endsBeliefOf?: readonly string[];
  /** The server in this step has stopped running (`true`), or is running again (`false`). */
  isDown?: boolean;
}

/** A lease that begins, is renewed or ends on a server. */
export interface LeaseChange {
  /** The name of the server. */
  lane: string;
  /** The client that acquires or renews the lease. It is absent if the lease ends. */
  holder?: string;
  expiresAtMs?: number;
  /** The lease ended because it expired, and not because it was released. */
  expired?: boolean;
}

/**
 * An event with a description for people. The wording may change, so programs shouldn't parse it.
 */
export interface TraceRow<Resource extends string = string> extends TraceEvent<Resource> {
  /** A sentence without its subject, which is `who`. An example is `reads 100`. */
  says: string;
  /** A detail that follows the sentence in fainter text, such as `until 11 s`. */
  aside?: string;
}

/** The record of a run: each of its steps, and its result. */
export interface Trace<Resource extends string = string> {
  rows: readonly TraceRow<Resource>[];
  finalBalance: number;
  /** An accepted update is missing from the balance. */
  lostUpdate: boolean;
  /** The number of requests that storage rejected. */
  refusals: number;
  /**
   * The ordering of the run, which you can pass to `runOrdering`. A `?` marks a step of an
   * `AccountStory` that has no letter, such as a pause that doesn't last 15 seconds.
   */
  word: string;
  options: AccountOptions;
  /** The run's name, if it has one. */
  title?: string;
  /** The participants that are servers, from left to right. By default, those that receive a request. */
  servers?: readonly string[];
}
