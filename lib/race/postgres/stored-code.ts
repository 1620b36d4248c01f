// A query can run code that isn't in its text: functions, triggers, views, defaults and so on.
import { Effects, effectsOfCode, type Trait } from './effects';
import { parseSql } from './parser';
import type { Session } from './session';
import { FIND_DEFINITIONS } from './sql';

/**
 * The columns in which Prisma Migrate and Drizzle 1 record when a migration ran, in any schema. They
 * default to the real clock, but only those tools use them. The tables of TypeORM's, Sequelize's and
 * knex's migrations have no such default.
 */
const MIGRATION_TIME = /(^|\.)(_prisma_migrations\.started_at|__drizzle_migrations\.applied_at)$/;

interface Definition {
  name: string;
  /** What makes the code run, in the form of `Effects.events`. */
  event: string;
  source: string;
  effects: Effects;
}

/** The code that is stored in the database, as the server's catalogue describes it. */
export class StoredCode {
  readonly #byEvent = new Map<string, Definition[]>();
  readonly #reached = new WeakMap<Effects, Effects>();

  constructor(private readonly definitions: Definition[] = []) {
    for (const definition of definitions) {
      const { event } = definition;
      this.#byEvent.set(event, [...(this.#byEvent.get(event) ?? []), definition]);
    }
  }

  /**
   * Reads the database's catalogue, and returns its stored code.
   *
   * @param session must have race's search path, so that the real `now()` is printed qualified
   */
  static async read(session: Session): Promise<StoredCode> {
    const rows = await session.rows<Record<'name' | 'event' | 'source', string>>(FIND_DEFINITIONS);
    return new StoredCode(
      rows.map(({ name, event, source }) => {
        const [statement] = parseSql(source) ?? [];
        const effects = statement ? effectsOfCode(statement) : new Effects();
        if (!statement) effects.add('isOpaque', 'reads');
        return { name, event, source, effects };
      }),
    );
  }

  /**
   * Adds the effects of all the stored code that a query can reach. Names are compared without
   * their schema and argument types, which can only add effects.
   */
  reachedFrom(own: Effects): Effects {
    let all = this.#reached.get(own);
    if (all) return all;
    all = new Effects();
    all.include(own);
    // The loop also visits the events that it adds.
    for (const event of all.events) {
      if (event.startsWith('write ')) all.events.add('write *');
      for (const { effects } of this.#byEvent.get(event) ?? []) all.include(effects);
    }
    this.#reached.set(own, all);
    return all;
  }

  /** Returns the names of the definitions that are bound to the real clock, apart from a migration's time. */
  findRealClock(): string[] {
    const found = this.definitions.filter(
      ({ effects }) =>
        effects.realClock ||
        effects.hasTimeKeyword ||
        (effects.has('pinsSearchPath') && this.reachedFrom(effects).has('callsClock')),
    );
    const names = found.map(({ name }) => name).filter((name) => !MIGRATION_TIME.test(name));
    return [...new Set(names)].sort();
  }

  /** Returns the names of the definitions with a trait, among those that a query can reach. */
  findReached(own: Effects, trait: Trait): string[] {
    const { events } = this.reachedFrom(own);
    return this.definitions
      .filter(({ event, effects }) => events.has(event) && effects.has(trait))
      .map(({ name }) => name);
  }

  /** Returns the text of the definitions that a query can reach. */
  sourcesReachedFrom(own: Effects): string[] {
    const { events } = this.reachedFrom(own);
    return this.definitions.filter(({ event }) => events.has(event)).map(({ source }) => source);
  }
}
