// Notices when a run may have failed only because the simulated clock gave two writes the same timestamp.
import { START_MS } from '../core/globals';
import { Effects } from './effects';

const SAME_TIMESTAMP =
  'In this run, a query may have tested a timestamp for equality. Simulated time stands still ' +
  'between requests, so a write may have stored the same value again, which is rare on a real server. For ' +
  "optimistic locking, use a version number, which doesn't depend on the clock.";
const TIED_TIMESTAMPS =
  'In this run, a query sorted by a timestamp. Simulated time stands still between requests, so ' +
  'rows from different transactions may have tied in the ORDER BY, which is rare on a real server.';

/** Follows the queries of one run. */
export class Ties {
  /** Each table that has been written to, together with the time of the write. */
  readonly #writes = new Set<string>();
  /** What the queries did that ran when two timestamps could have been equal. */
  readonly #affected = new Effects();
  #mayHaveTie = false;

  /**
   * @param times the current time, and the time at which the query's transaction began
   * @param hasWritten the query may have changed a row
   */
  observe(effects: Effects, times: number[], hasWritten: boolean): void {
    // The reset's rows have the time at which the run starts.
    const isAtStart = times.includes(START_MS);
    if (this.#mayHaveTie || isAtStart) this.#affected.include(effects);
    if (!hasWritten) return;
    const tables = [...effects.events].filter((event) => /^write (?!\*$)/.test(event));
    const writes = tables.flatMap((table) => times.map((ms) => `${table} ${ms}`));
    this.#mayHaveTie ||= isAtStart || writes.some((write) => this.#writes.has(write));
    for (const write of writes) this.#writes.add(write);
  }

  /** Returns sentences about how equal values in these timestamp columns may have affected the run. */
  advise(columns: { name: string }[]): string[] {
    const has = (use: string): boolean =>
      columns.some(({ name }) => this.#affected.events.has(`${use} ${name}`));
    return [...(has('compare') ? [SAME_TIMESTAMP] : []), ...(has('sort') ? [TIED_TIMESTAMPS] : [])];
  }
}
