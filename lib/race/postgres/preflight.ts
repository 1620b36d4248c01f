// The checks that come before the first reset. None of them changes the user's data.
import { findInvisible } from '../core/invisible';
import { RaceError } from '../core/errors';
import { START_MS } from '../core/globals';
import type { Scheduler } from '../core/resource';
import { effectsOfRunning, type Trait } from './effects';
import { syntaxErrorOf } from './parser';
import type { QueryChecker } from './query-checker';
import type { Session } from './session';
import * as sql from './sql';
import { analyse } from './statements';
import { StoredCode } from './stored-code';

/** A rollback doesn't undo all of these. For example, an INSERT may advance a sequence. */
const NOT_REHEARSED: Trait[] = ['writes', 'changesSequence', 'changesSession'];

/** The user's SQL that prepares the database, with a name for error messages. */
export interface Script {
  name: string;
  text: string;
}

export interface Claim {
  /** The settings for race's other sessions. */
  settings: Record<string, string>;
  hasUuidv7: boolean;
}

/** Makes sure that no other search uses the database, and switches off the server's timeouts. */
export async function claimDatabase(admin: Session, scheduler: Scheduler): Promise<Claim> {
  const timeouts = await admin.rows<Record<string, string>>(sql.SWITCH_OFF_TIMEOUTS);
  const [{ claimed, path, superuser, uuidv7 }] = await admin.rows<Record<string, string>>(
    sql.CLAIM_DATABASE,
  );
  if (claimed !== 'true') {
    throw new RaceError(
      'Another race is using this database. Give each test file its own database, or run the ' +
        'files one at a time.',
    );
  }
  for (const { name, setting } of timeouts) {
    if (setting === '0') continue;
    scheduler.warn(
      `The database is configured with a ${name} of ${setting} ms. race switched it off, because ` +
        'it runs on the real clock, so no run was tried in which it fires.',
    );
  }
  const schemas = path.split(',').filter((name) => name.trim() !== 'pg_catalog');
  const settings = {
    search_path: [...schemas, sql.SCHEMA, 'pg_catalog'].join(','),
    [`${sql.SCHEMA}.now`]: String(START_MS),
    synchronous_commit: 'off',
    ...Object.fromEntries(timeouts.map(({ name }) => [name, '0'])),
    // Only a superuser may set this. For other users the server looks for a deadlock after one
    // second, and race usually finds it much sooner.
    ...(superuser === 'on' && { deadlock_timeout: '1h' }),
  };
  return { settings, hasUuidv7: uuidv7 === 'true' };
}

/**
 * Checks the scripts, and returns the code that the database will contain once they have run. The
 * scripts may create or replace definitions, so those statements run in a transaction that is
 * rolled back. All other statements are only analysed.
 */
export function rehearseScripts(
  scripts: Script[],
  session: Session,
  checker: QueryChecker,
): Promise<StoredCode> {
  return session.rehearse(async () => {
    for (const { name, text } of scripts) {
      const { isParsed, statements, leavesTransactionOpen } = analyse(text);
      if (leavesTransactionOpen) {
        throw new RaceError(`${name} leaves a transaction open. End it with COMMIT.`);
      }
      if (!isParsed) {
        const note = findInvisible(text, 'SQL')?.note;
        throw new RaceError(`${name} fails: ${syntaxErrorOf(text)}${note ? `. ${note}` : ''}`);
      }
      for (const statement of statements) {
        await checker.refuseUnsupported({ text: statement.text });
        const effects = effectsOfRunning(statement);
        if (!effects.has('changesSchema') || NOT_REHEARSED.some((trait) => effects.has(trait)))
          continue;
        // An error is ignored here, since it may only be due to a statement that was left out.
        await session.rows('SAVEPOINT definition');
        const code = await session.errorCodeOf(analyse(statement.text).simulatedText);
        await session.rows(`${code ? 'ROLLBACK TO' : 'RELEASE'} definition`);
      }
    }
    return StoredCode.read(session);
  });
}

/** Returns a message if some of the stored code is bound to the real clock. */
export async function describeRealClock(
  storedCode: StoredCode,
  session: Session,
): Promise<string | undefined> {
  const names = storedCode.findRealClock();
  if (names.length === 0) return undefined;
  // Without its schema's name, a function such as now() is found in race's schema.
  const fixes = (await session.rows<Record<string, string>>(sql.FIND_DEFAULTS))
    .filter(({ name }) => names.includes(name))
    .map(({ statement }) => `\n  ${statement.replaceAll(/pg_catalog\.(?=\w+\()/g, '')}`)
    .filter((statement) => !analyse(statement).effects.realClock);
  const advice =
    'To redefine the defaults, add the following statements to { schema }. Outside race, the new defaults ' +
    `still use the real clock. However, they depend on the schema ${sql.SCHEMA}, so dropping that ` +
    'schema would drop them too. To remove that dependency, rerun the statements outside race.';
  return (
    `These definitions read the real clock instead of the simulated one: ${names.join(', ')}. ` +
    "Redefine them in onPostgres's option { schema }, or pass { allowRealTime: true } if no " +
    "decision depends on them. CREATE TABLE IF NOT EXISTS isn't enough, because it skips existing tables." +
    (fixes.length > 0 ? ` ${advice}${fixes.join('')}` : '')
  );
}
