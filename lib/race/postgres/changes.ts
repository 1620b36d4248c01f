// Recognises runs in which a client's queries achieve less than they would on a real clock.
import type { QueryConfig, QueryResult } from 'pg';
import type { Reply } from '../core/resource';
import type { Effects } from './effects';

/** The commands whose reply says how many rows they changed. */
const COUNTS_CHANGES = /^(INSERT|UPDATE|DELETE|MERGE)$/;
const NEVER_CHANGES = /^(BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|SHOW)$/;

export const SAME_TIMESTAMP =
  "In this run, a write's new timestamp was equal to the one that it compared, because simulated " +
  'time stands still between requests. A real clock rarely repeats a value, so an optimistic lock ' +
  'on a timestamp fails far more easily here. A version number works with both clocks.';

/** Whether a reply shows that its query changed no row and acquired no advisory lock. */
export function changedNothing(effects: Effects, reply: Reply): boolean {
  if ('error' in reply) return true;
  if ([...effects.events].some((event) => /^call pg_.*advisory/.test(event))) return false;
  const canWrite = effects.has('writes') || effects.has('changesSequence');
  return ([reply.value].flat() as QueryResult[]).every(({ command, rowCount }) => {
    if (COUNTS_CHANGES.test(command)) return rowCount === 0;
    return command === 'SELECT' ? !canWrite : NEVER_CHANGES.test(command);
  });
}

/**
 * Whether a write has the current time twice: in a parameter, as the timestamp that the client has
 * read, and from the clock or in another parameter, as the new timestamp.
 */
export function reusesTimestamp(
  { values = [] }: QueryConfig,
  effects: Effects,
  nowMs: number,
): boolean {
  if (!effects.has('writes')) return false;
  const times = values.filter((value: unknown) => timeOf(value) === nowMs).length;
  const readsClock = effects.has('callsClock') || effects.hasTimeKeyword;
  return times + Number(readsClock) >= 2;
}

function timeOf(value: unknown): number {
  if (typeof value === 'string') return /^\d{4}-\d\d-\d\d/.test(value) ? Date.parse(value) : NaN;
  return Object.prototype.toString.call(value) === '[object Date]' ? Number(value) : NaN;
}
