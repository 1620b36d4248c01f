// Small races for the tests of `survivesRaces`.
import type { Race } from '../checks/survives-races';

export class Log {
  readonly entries: string[] = [];

  /** Returns the number of entries. */
  append(entry: string): number {
    return this.entries.push(entry);
  }
}

export async function appendEntries(log: Log, name: string, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await log.append(name);
}

/** Returns a race in which A and B each send `count` requests, and every result is correct. */
export function raceWithRequests(count: number): Race<Log> {
  return {
    resource: () => new Log(),
    clients: { A: { args: ['A', count] }, B: { args: ['B', count] } },
    describeViolation: () => undefined,
  };
}

// Two clients with n requests each have (2n choose n) orderings.
export const SIX_ORDERINGS = raceWithRequests(2);
