// Recognises a query that changed nothing, and one whose result depends on the clock standing still.
import type { QueryResult } from 'pg';
import type { Reply } from '../core/resource';
import type { Effects } from './effects';
import { KEYWORDS } from './time-keywords';

/** The commands whose reply says how many rows they changed. */
const COUNTS_CHANGES = /^(INSERT|UPDATE|DELETE|MERGE)$/;
const NEVER_CHANGES = /^(BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|SHOW)$/;

const SAME_TIMESTAMP =
  'In this run, a query may have tested a timestamp for equality. Simulated time stands still ' +
  'between requests, so a write may have stored the same value again, which is rare on a real server. For ' +
  "optimistic locking, use a version number, which doesn't depend on the clock.";
const TIED_TIMESTAMPS =
  'In this run, a query sorted by a timestamp. Simulated time stands still between requests, so ' +
  'rows from different transactions may have tied in the ORDER BY, which is rare on a real server.';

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

/** Whether a query reads the simulated clock, which a default does through a rewritten keyword. */
export function readsClock(effects: Effects): boolean {
  const callsKeyword = KEYWORDS.some((keyword) => effects.events.has(`call ${keyword}`));
  return effects.has('callsClock') || effects.hasTimeKeyword || callsKeyword;
}

/** Returns sentences about how equal values in these timestamp columns may have affected a run. */
export function adviceOnTimestamps(effects: Effects, columns: { name: string }[]): string[] {
  const has = (use: string): boolean =>
    columns.some(({ name }) => effects.events.has(`${use} ${name}`));
  return [...(has('compare') ? [SAME_TIMESTAMP] : []), ...(has('sort') ? [TIED_TIMESTAMPS] : [])];
}
