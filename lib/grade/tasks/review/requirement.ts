// How a pull request of lesson 22 states what its function has to do.
import type { App } from './app';
import type { Rows, Servers } from './servers';

export type Code<Args extends unknown[]> = (app: App, ...args: Args) => Promise<unknown>;

/** One client's call of the function. It has a `result` once it has returned. */
export interface Call<Args> {
  client: string;
  args: Args;
  result?: unknown;
}

/** Returns a sentence about what is wrong, if anything is. */
export type Rule<Args> = (servers: Servers, calls: Call<Args>[]) => string | undefined;

/** Concurrent calls of the function. */
export interface Case<Args> {
  /** Describes the data at the start, because the drawing shows only requests. */
  setting: string;
  rows: Rows;
  /** The arguments of A, B and C. */
  calls: Args[];
  /**
   * Three calls have too many orderings, so only those with this many preemptions are tried.
   * The default is 2, which exposes a lock whose key comes from a value that changes.
   */
  preemptions?: number;
}

/** What a function has to do. */
export interface Requirement<Args> {
  /** The function's name in the lesson. */
  name: string;
  /** The first case should expose the submitted function's fault, if it has one. */
  cases: Case<Args>[];
  /** Two calls that share no data, and so must not share a lock. */
  unrelated: Case<Args>;
  /** A call that follows an outage, and has to work whatever the earlier calls have left behind. */
  later: Args;
  invariants?: Record<string, Rule<Args>>;
  /** Applies at the end of every run. */
  atEnd?(servers: Servers, returned: Call<Args>[], thrown: Call<Args>[]): string | undefined;
  /**
   * Applies at the end of a run, to the calls that have returned. If a call has thrown, the rule
   * applies only if another call has begun since then, because that call has to finish the work.
   */
  eventually?: Rule<Args>;
}
