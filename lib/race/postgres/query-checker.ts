import type { QueryConfig } from 'pg';
import { annotateSqlError } from '../core/invisible';
import { shorten } from '../core/format';
import type { Scheduler } from '../core/resource';
import { DateWordFinder } from './date-words';
import type { Effects, Trait } from './effects';
import { syntaxErrorOf } from './parser';
import type { Session } from './session';
import { TIMEOUTS } from './sql';
import { analyse } from './statements';
import { StoredCode } from './stored-code';

/** Refuses the queries that race can't run, and reports those that it can't explore completely. */
export class QueryChecker {
  storedCode = new StoredCode();
  deferrableTriggers: Record<'name' | 'deferred' | 'event', string>[] = [];
  #hasDeferredAny = false;
  readonly #dateWords: DateWordFinder;

  /** @param session is used to ask the server about types */
  constructor(
    session: Session,
    private readonly scheduler: Scheduler,
  ) {
    this.#dateWords = new DateWordFinder(session);
  }

  /** Returns what a query does, including the effects of the stored code that it can reach. */
  effectsOf(text: string): Effects {
    return this.storedCode.reachedFrom(analyse(text).effects);
  }

  /** Returns the timeouts that a query switches on. They run on the real clock. */
  timeoutsOf(query: QueryConfig): string[] {
    return settingsOf(this.effectsOf(query.text), query).filter((name) => TIMEOUTS.includes(name));
  }

  /** Ends the search, before the query is sent, if the query needs something that race lacks. */
  async refuseUnsupported(query: QueryConfig): Promise<void> {
    const unsupported = findUnsupported(query) ?? (await this.#findDateWord(query));
    if (unsupported) throw this.scheduler.refuse(`onPostgres doesn't support ${unsupported}.`);
  }

  /** Warns about the parts of a client's query in which a race could go unnoticed. */
  warnOfBlindSpots({ text }: QueryConfig): void {
    const { effects: own, committed, statements } = analyse(text);
    const effects = this.effectsOf(text);
    const warn = (warning: string): void => this.scheduler.warn(warning);
    const placesWith = (trait: Trait): string[] => {
      if (!effects.has(trait)) return [];
      const isInBlock = own.has(trait) && statements.some(({ type }) => type === 'DoStmt');
      return [...(isInBlock ? ['a DO block'] : []), ...this.storedCode.findReached(own, trait)];
    };

    const beforeCommit = this.storedCode.reachedFrom(committed);
    if (effects.has('controlsTransaction') && beforeCommit.has('writes')) {
      const [what, first] = beforeCommit.has('reads')
        ? ['reads, writes', 'read']
        : ['writes', 'write'];
      warn(
        `A single query ${what} and commits, so no other client was run between its ${first} ` +
          'and its commit. Send COMMIT as a query of its own to test that.',
      );
    }
    this.#hasDeferredAny ||= effects.has('defersConstraints');
    for (const { name, deferred, event } of this.deferrableTriggers) {
      if (!effects.events.has(event) || (deferred === 'false' && !this.#hasDeferredAny)) continue;
      warn(
        `race runs the deferred trigger ${shorten(name, 100)} and COMMIT as one step. On a real server, ` +
          "however, two transactions can both pass the trigger's check before either commits. That is " +
          'only tested if the clients send SET CONSTRAINTS ALL IMMEDIATE before COMMIT.',
      );
    }
    if (effects.has('definesCode')) {
      warn(
        'A client created a function, view, trigger, rule or policy, and race did not look for ' +
          "races within that code. Create it in onPostgres's option { schema } instead.",
      );
    }
    for (const place of placesWith('isOpaque')) {
      warn(
        `Some of the code in ${place} is dynamic SQL or can't be parsed, so race can't tell ` +
          'whether it reads the real clock.',
      );
    }
    for (const place of placesWith('hasDateWord')) {
      warn(
        `A string such as 'now' or 'today' in ${place} reads the real clock if it is used as a ` +
          'date. Use now() for a date, or cast the string to text.',
      );
    }
  }

  /** Called when the server has run a query. Its version may know syntax that our parser doesn't. */
  checkAccepted({ text }: QueryConfig): void {
    if (analyse(text).isParsed) return;
    this.scheduler.reportGap(
      `The server ran a query that race can't parse (${syntaxErrorOf(text)}), so race can't tell ` +
        'what the query reads and writes.',
    );
  }

  /** Names an invisible character in the query's error, and in a warning, because the client may catch the error. */
  checkRejected({ text }: QueryConfig, error: unknown): void {
    const found = annotateSqlError(error, text);
    if (found && !found.isQuoted) this.scheduler.warn(found.note);
  }

  async #findDateWord({ text, values }: QueryConfig): Promise<string | undefined> {
    for (const { value, isCertain } of await this.#dateWords.find(
      analyse(text).statements,
      values,
    )) {
      const quoted = `'${shorten(value, 40)}'`;
      if (isCertain) return readsRealClock(quoted);
      this.scheduler.warn(
        `race could not determine whether the string ${quoted} is used as a date. If it is, it ` +
          'reads the real clock, so use now() instead.',
      );
    }
    return undefined;
  }
}

/** Whether a query can write something that depends on other rows that it has read. */
export function readsAndWrites(effects: Effects): boolean {
  return effects.has('reads') && effects.has('writes');
}

function findUnsupported(query: QueryConfig): string | undefined {
  if ('submit' in query)
    return 'cursors and streams. Fetch the rows with an ordinary query instead';
  if (Reflect.get(query, 'query_timeout')) {
    return "query_timeout, which runs on the real clock. Use the fault 'delayed' instead";
  }
  const { effects } = analyse(query.text);
  if (effects.realClock) return readsRealClock(effects.realClock);
  if (settingsOf(effects, query).includes('search_path')) {
    return (
      'search_path, which would hide the simulated clock if a query set it. Put it into the ' +
      'URL instead, as in ?options=-csearch_path=name'
    );
  }
  return effects.unsupported;
}

function readsRealClock(expression: string): string {
  return `${expression}, which reads the real clock. Use now(), without a schema name, instead`;
}

function settingsOf({ settings }: Effects, { values = [] }: QueryConfig): string[] {
  return [...settings].map((setting) =>
    String(typeof setting === 'number' ? values[setting - 1] : setting).toLowerCase(),
  );
}
