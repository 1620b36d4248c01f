// Recognises a query that changed nothing, and one whose result depends on the clock standing still.
import type { A_Expr, ParamRef, UpdateStmt } from 'libpg-query';
import type { QueryConfig, QueryResult } from 'pg';
import type { Reply } from '../core/resource';
import type { Effects } from './effects';
import { namesOf, walk } from './parser';
import { analyse } from './statements';
import { KEYWORDS } from './time-keywords';

type Nodes = { A_Expr: A_Expr; ParamRef: ParamRef; UpdateStmt: UpdateStmt };

/** The commands whose reply says how many rows they changed. */
const COUNTS_CHANGES = /^(INSERT|UPDATE|DELETE|MERGE)$/;
const NEVER_CHANGES = /^(BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|SHOW)$/;

export const SAME_TIMESTAMP =
  "In this run, a write's new timestamp was equal to the one that it compared, because simulated " +
  'time stands still between requests. A real clock rarely repeats a value, so an optimistic lock ' +
  'on a timestamp fails far more easily here. A version number works with both clocks.';

export const TIED_TIMESTAMPS =
  'In this run, a query sorted by a timestamp. Simulated time stands still between requests, so rows ' +
  'that were written one after another may have tied in its ORDER BY. Real timestamps can also tie, ' +
  'but less often.';

/** Whether a query reads the simulated clock, which a default does through a rewritten keyword. */
export function readsClock(effects: Effects): boolean {
  const callsKeyword = KEYWORDS.some((keyword) => effects.events.has(`call ${keyword}`));
  return effects.has('callsClock') || effects.hasTimeKeyword || callsKeyword;
}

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

/** Whether an UPDATE requires a column to equal the current time, and writes the current time. */
export function reusesTimestamp(
  { text, values = [] }: QueryConfig,
  effects: Effects,
  nowMs: number,
): boolean {
  if (!values.some((value: unknown) => timeOf(value) === nowMs)) return false;
  const hasNow = (tree: object): boolean =>
    nodesIn(tree, 'ParamRef').some(({ number }) => timeOf(values[number! - 1]) === nowMs);
  const comparesNow = (where: object = {}): boolean =>
    nodesIn(where, 'A_Expr').some((test) => namesOf(test.name)[0] === '=' && hasNow(test));
  return analyse(text)
    .statements.flatMap(({ tree }) => nodesIn(tree, 'UpdateStmt'))
    .some(
      ({ whereClause, targetList = [] }) =>
        comparesNow(whereClause) && (readsClock(effects) || hasNow(targetList)),
    );
}

function nodesIn<Name extends keyof Nodes>(tree: object, wanted: Name): Nodes[Name][] {
  const nodes: Nodes[Name][] = [];
  walk(tree, (name, node) => name === wanted && nodes.push(node));
  return nodes;
}

function timeOf(value: unknown): number {
  if (typeof value === 'string') return /^\d{4}-\d\d-\d\d/.test(value) ? Date.parse(value) : NaN;
  return Object.prototype.toString.call(value) === '[object Date]' ? Number(value) : NaN;
}
