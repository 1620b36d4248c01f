// Runs the user's scripts in one transaction, so that the caller can look at the result and roll it back.
import type { DatabaseError } from 'pg';
import type { ParsedStatement } from './parser';
import type { Script } from './preflight';
import type { Sequence } from './sequences';
import type { Session } from './session';
import { affectsNoRow, mayLoseRows } from './skipped-statements';
import { analyse } from './statements';
import type { StoredCode } from './stored-code';

/** Another session may have locked something that the scripts don't need, so we wait only briefly. */
export const BRIEFLY = 'SET LOCAL lock_timeout = 100';

const LOCK_NOT_AVAILABLE = '55P03';
const INVALID_TRANSACTION_TERMINATION = '2D000';
const COMMIT = /\bCOMMIT(\s+AND\s+(NO\s+)?CHAIN)?\s*;/gi;

/** Why some statements couldn't be run, and the code that they would have run. */
export interface Obstacle {
  reason: string;
  code: string;
}

/** Leaves the transaction open, and returns an obstacle if the real scripts may lose other rows. */
export async function dryRun(
  scripts: Script[],
  storedCode: StoredCode,
  sequences: Sequence[],
  session: Session,
): Promise<Obstacle | undefined> {
  const statements = [...scripts, { text: 'SET CONSTRAINTS ALL IMMEDIATE' }]
    .flatMap(({ text }) => analyse(text).statements)
    .filter(({ type }) => !/^(Transaction|Vacuum)Stmt$/.test(type));
  const sourcesOf = ({ text }: ParsedStatement): string[] =>
    storedCode.sourcesReachedFrom(analyse(text).effects);
  const codeOf = (statement: ParsedStatement): string =>
    [statement.text, ...sourcesOf(statement)].join(';');
  const hindrance = await findHindrance(scripts, storedCode, session);
  if (hindrance) return { reason: hindrance, code: statements.map(codeOf).join(';') };

  await session.rows(`BEGIN; ${BRIEFLY}`);
  // A rollback doesn't undo nextval, unless ALTER has replaced the sequence. Only its owner can do that.
  for (const { name, increment } of sequences) {
    await attempt(`ALTER SEQUENCE ${name} INCREMENT ${increment}`, session);
  }
  await session.rows('RESET lock_timeout');
  let failure: DatabaseError | undefined;
  let reason: string | undefined;
  let isUncertain = false;
  const skipped: string[] = [];
  for (const statement of statements) {
    // After one wait for a lock has timed out, every other statement might wait for as long.
    if (failure?.code !== LOCK_NOT_AVAILABLE) {
      failure = await run(analyse(statement.text).simulatedText, sourcesOf(statement), session);
    }
    if (failure && !affectsNoRow(statement)) {
      reason ??= failure.message;
      skipped.push(codeOf(statement));
    }
    // After a failed INSERT, for example, a later DELETE may select fewer rows than it really will.
    if (reason && mayLoseRows(statement, codeOf(statement))) isUncertain = true;
  }
  return isUncertain ? { reason: reason!, code: skipped.join(';') } : undefined;
}

/** Says why running the scripts would be unsafe, or would tell us nothing. */
async function findHindrance(
  scripts: Script[],
  storedCode: StoredCode,
  session: Session,
): Promise<string | undefined> {
  const events = scripts.flatMap(({ text }) => [
    ...storedCode.reachedFrom(analyse(text).effects).events,
  ]);
  if (events.some((event) => event.startsWith('call dblink'))) {
    return "a rollback doesn't undo dblink";
  }
  const [{ track_counts }] = await session.rows('SHOW track_counts');
  return track_counts === 'off' ? 'track_counts is off' : undefined;
}

/**
 * Runs a statement, and returns its error. A block or a procedure can't commit inside our transaction,
 * so it gets a second attempt without its COMMITs. The rollback restores the procedures.
 *
 * @param sources the definitions that the statement can reach
 */
async function run(
  statement: string,
  sources: string[],
  session: Session,
): Promise<DatabaseError | undefined> {
  const failure = await attempt(statement, session);
  if (failure?.code !== INVALID_TRANSACTION_TERMINATION) return failure;
  const procedures = sources.filter((source) => source.startsWith('CREATE OR REPLACE PROCEDURE'));
  const withoutCommits = [...procedures, statement].join(';').replace(COMMIT, 'NULL;');
  return (await attempt(withoutCommits, session)) && failure;
}

/** Runs some SQL without endangering the transaction, and returns its error. */
async function attempt(sql: string, session: Session): Promise<DatabaseError | undefined> {
  const reply = await session.send({ text: `SAVEPOINT s; ${sql}\n; RELEASE s` });
  if ('value' in reply) return undefined;
  await session.rows('ROLLBACK TO s; RELEASE s');
  return reply.error as DatabaseError;
}
