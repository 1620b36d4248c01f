// Recognises a query that changed nothing, and one whose result depends on the clock standing still.
import type { QueryResult } from 'pg';
import type { Reply } from '../core/resource';
import type { Effects } from './effects';
import { KEYWORDS } from './time-keywords';

/** The commands whose reply says how many rows they changed. */
const COUNTS_CHANGES = /^(INSERT|UPDATE|DELETE|MERGE)$/;
const NEVER_CHANGES = /^(BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|SHOW)$/;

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
