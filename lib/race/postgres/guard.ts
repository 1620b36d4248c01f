// Refuses a database in which the scripts would destroy somebody's data. A run leaves rows from few
// transactions, and an application from many.
import type { DatabaseError } from 'pg';
import { RaceError } from '../core/errors';
import { count, formatNumber, listOf, shorten } from '../core/format';
import { Mark, SHORT_RUN } from './mark';
import type { Script } from './preflight';
import type { Session } from './session';
import { survey, type Table, transactionsOf } from './survey';
import { type Obstacle, runTrial, WAITS } from './trial';

const TRANSACTIONS_OF_SCRIPTS = 10;
/** Autovacuum holds locks for a short time, so a lock only counts if it outlasts these attempts. */
const MAX_ATTEMPTS = 5;
const MAX_NAMED_TABLES = 5;

/** Throws if the scripts may destroy foreign rows, and otherwise returns the mark of this search. */
export async function guardData(
  scripts: Script[],
  { admin, observer }: Record<'admin' | 'observer', Session>,
  maxSteps = SHORT_RUN,
): Promise<Mark> {
  const mark = new Mark(admin, maxSteps);
  await mark.read();
  const areTooMany = (tables: Table[]): boolean =>
    transactionsOf(tables).length > Math.max(SHORT_RUN, maxSteps) + TRANSACTIONS_OF_SCRIPTS;
  for (let attempt = 1; ; attempt += 1) {
    if (attempt > 1) await admin.rows('SELECT pg_sleep(0.3)');
    const mayRetry = attempt < MAX_ATTEMPTS;
    try {
      const found = await survey(admin);
      if (found.locked.length > 0 && mayRetry) continue;
      const foreign = found.tables.map((table) => ({
        ...table,
        writes: table.writes.filter(([id]) => !mark.covers(id)),
      }));
      if (areTooMany(foreign) || found.locked.length > 0) {
        const { lost, obstacle } = await findLost(foreign, scripts, observer);
        if (areTooMany(lost)) throw await refusal(admin, describeLoss(lost, scripts));
        if (obstacle?.reason === WAITS && mayRetry) continue;
        if (obstacle) throw await refusal(admin, describeObstacle(obstacle), areTooMany(foreign));
      }
      mark.begin(found);
      return mark;
    } catch (cause) {
      // Another session may lock or drop a table while it is being read.
      const { severity, message } = cause as DatabaseError;
      if (!severity) throw cause;
      if (!mayRetry) throw new RaceError(`Looking for other people's data fails: ${message}`);
    }
  }
}

/** Returns the tables with only those of their rows that the scripts would delete or overwrite. */
async function findLost(
  tables: Table[],
  scripts: Script[],
  session: Session,
): Promise<{ lost: Table[]; obstacle?: Obstacle }> {
  try {
    await session.rows('BEGIN ISOLATION LEVEL READ COMMITTED');
    const texts = scripts.map(({ text }) => text);
    const guarded = tables.filter(({ writes }) => writes.length > TRANSACTIONS_OF_SCRIPTS);
    const obstacle = await runTrial(
      texts,
      guarded.map(({ name }) => name),
      session,
    );
    await session.rows('RESET SESSION AUTHORIZATION; RESET ROLE');
    const after = await survey(session, tables);
    const lost = tables.flatMap((table): Table | [] => {
      const kept = new Map(after.tables.find(({ oid }) => oid === table.oid)?.writes);
      const writes = table.writes
        .map(([id, rows]): [number, number] => [id, rows - (kept.get(id) ?? 0)])
        .filter(([, rows]) => rows > 0);
      return writes.length > 0 && !after.locked.includes(table.oid) ? { ...table, writes } : [];
    });
    return { lost, obstacle };
  } finally {
    // This rolls back, and also removes the advisory locks and prepared statements of the scripts.
    await session.discard();
  }
}

async function refusal(admin: Session, details: string, hasData = true): Promise<RaceError> {
  const [{ name }] = await admin.rows<{ name: string }>('SELECT current_database() AS name');
  const state = hasData ? "seems to hold somebody's data" : 'has a table that is locked';
  return new RaceError(`The database "${name}" ${state}, so race has changed nothing. ${details}`);
}

function describeObstacle({ statement, reason }: Obstacle): string {
  return (
    `The statement "${shorten(statement, 80)}" ${reason}, so race can't tell which rows it would ` +
    'destroy. Use another database that is only for tests, or ' +
    (reason === WAITS ? "end that session's transaction." : 'change that statement.')
  );
}

function describeLoss(tables: Table[], scripts: Script[]): string {
  const sql = listOf(scripts.map(({ name }) => name.toLowerCase()));
  const rowsOf = ({ writes, sample }: Table): number =>
    Math.round(writes.reduce((sum, [, rows]) => sum + rows, 0) / sample);
  const parts = tables
    .toSorted((one, other) => rowsOf(other) - rowsOf(one))
    .slice(0, MAX_NAMED_TABLES)
    .map((one) => `${one.sample < 1 ? 'about ' : ''}${count(rowsOf(one), 'row')} of ${one.name}`);
  const others = tables.length - parts.length;
  if (others > 0) parts.push(`rows of ${count(others, 'other table')}`);
  return (
    `Running ${sql} would delete or overwrite ${listOf(parts)}. They were written by ` +
    `${formatNumber(transactionsOf(tables).length)} or more transactions, which is too many for the ` +
    'leftovers of a search. Use another database that is only for tests. If nobody needs these ' +
    `rows, run ${sql} once yourself, and then start the search again.`
  );
}
