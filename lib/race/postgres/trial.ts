// Runs the user's SQL in a transaction that will be rolled back, on a database that may be in use.
import type { DatabaseError } from 'pg';
import { bodyOf } from './effects';
import { type ParsedStatement, parseSql, tokensOf } from './parser';
import type { Session } from './session';
import { SCHEMA } from './sql';
import { analyse } from './statements';
import { StoredCode } from './stored-code';
import { LIMIT_WAITS } from './survey';

export const WAITS = "waits for another session's lock";
const FAILS = 'fails in a rehearsal';
const REASONS: Record<string, string> = {
  '55P03': WAITS,
  '57014': 'takes more than two seconds',
  '2D000': 'commits',
};

/** A rollback doesn't undo setval, but it discards the copy of a sequence that ALTER makes. */
const COPY_SEQUENCES = `
  SELECT format('ALTER SEQUENCE %s INCREMENT %s', seqrelid::regclass, seqincrement) AS copy
  FROM pg_sequence JOIN pg_class ON oid = seqrelid
  WHERE relpersistence <> 't' AND relnamespace::regnamespace::text <> '${SCHEMA}'`;

const FIND_ROUTINES = `
  SELECT pg_get_functiondef(oid) AS source FROM pg_proc
  WHERE oid >= 16384 AND prokind IN ('f', 'p') AND 'call ' || proname = ANY ($1)`;

// These patterns are matched against the text of the code, so that they also cover dynamic SQL.
const DESTROYS = /\b(delete|update|merge|truncate|drop|execute|dblink\w*)\b/i;
const ACTS_OUTSIDE = /\b(dblink\w*|lo_export|pg_(terminate|cancel)_backend)\s*\(/i;
const ONLY_DEFINES = /^(Create(?!TableAs)\w*|Grant|View|Rule)Stmt$/;

/** A statement that could destroy rows, and why it can't be rehearsed. */
export interface Obstacle {
  statement: string;
  reason: string;
}

/**
 * Runs the statements up to the first obstacle. The session must be in a transaction.
 *
 * @param guarded the names of the tables that seem to hold somebody's data
 */
export async function runTrial(
  texts: string[],
  guarded: string[],
  session: Session,
): Promise<Obstacle | undefined> {
  const copies = await session.rows<{ copy: string }>(COPY_SEQUENCES);
  const copyFailure = await attempt(copies.map(({ copy }) => copy).join(';'), session);
  let storedCode: StoredCode | undefined;
  for (const statement of texts.flatMap((text) => analyse(text).statements)) {
    if (statement.type === 'TransactionStmt') continue;
    const { effects, simulatedText } = analyse(statement.text);
    const parts = ONLY_DEFINES.test(statement.type) ? [] : [statement];
    if (effects.events.size > 0) {
      storedCode ??= await StoredCode.read(session);
      const values = [[...storedCode.reachedFrom(effects).events]];
      const routines = await session.rows<{ source: string }>({ text: FIND_ROUTINES, values });
      parts.push(...routines.flatMap(({ source }) => parseSql(source) ?? []));
    }
    const code = parts.map(codeOf).join(';');
    const mayDestroy = DESTROYS.test(code);
    if (copyFailure && !mayDestroy && /\b(insert|nextval)\b/i.test(code)) continue;
    let reason: string | undefined;
    if (statement.type === 'CopyStmt' || ACTS_OUTSIDE.test(code)) {
      reason = 'acts outside its transaction';
    } else if (copyFailure && /\bsetval\b/i.test(code)) {
      reason = copyFailure === WAITS ? WAITS : "may call setval on another role's sequence";
    } else reason = await attempt(simulatedText, session);
    // Some statements fail only because the scripts share one transaction here.
    const isHarmless = reason?.startsWith(FAILS) && !mayReach(code, guarded);
    if (reason && mayDestroy && !isHarmless) return { statement: statement.text.trim(), reason };
    if (effects.has('changesSchema')) storedCode = undefined;
  }
  return undefined;
}

function mayReach(code: string, tables: string[]): boolean {
  const namesTable = (table: string): boolean =>
    code.toLowerCase().includes(table.split('.').at(-1)!.toLowerCase());
  return /\b(cascade|execute)\b/i.test(code) || tables.some(namesTable);
}

/** Returns the code without the strings of a plain statement, which are only data. */
function codeOf(statement: ParsedStatement): string {
  if (bodyOf(statement)) return statement.text;
  const tokens = tokensOf(statement.text).map(({ text }) => text);
  return tokens.filter((text) => !/['$]$/.test(text)).join(' ');
}

/** Returns why a statement failed. A script may switch the timeouts off, so they are set each time. */
async function attempt(text: string, session: Session): Promise<string | undefined> {
  await session.rows(`SAVEPOINT part; ${LIMIT_WAITS}; SET LOCAL statement_timeout = 2000`);
  const reply = await session.send({ text });
  const error = 'error' in reply ? (reply.error as DatabaseError) : undefined;
  const end = error ? 'ROLLBACK TO part; RELEASE part' : 'RELEASE part';
  await session.rows(`${end}; ${LIMIT_WAITS}; SET LOCAL statement_timeout = 0`);
  return error && (REASONS[error.code!] ?? `${FAILS} (${error.message})`);
}
