// A grammar of ordinary SQL, from which a seed chooses a schema and a query for each of two clients.
//
// It has no query with its own BEGIN and COMMIT, because a test can't hold back that commit.
import { type Pick, seededPick } from './postgres-programs';

export interface Query {
  text: string;
  values: number[];
  /** The query behaves differently after BEGIN, so a test can't hold back its commit. */
  mustRunAlone: boolean;
}

export interface Pair {
  seed?: number;
  /** The default isolation level of both clients. */
  isolation: string;
  /** The constraints, triggers and functions that this pair adds to `TABLES`. */
  definitions: string[];
  A: Query;
  B: Query;
}

type Rule = () => string;

/** PostgreSQL's default is the most common level, and a race is much rarer there than at the others. */
const ISOLATION_LEVELS = [...Array(4).fill('read committed'), 'repeatable read', 'serializable'];

const COLUMNS = 'id serial PRIMARY KEY, grp int, n int DEFAULT 8, active boolean DEFAULT true';
const ROWS = '(grp, n, active) VALUES (1, 0, true), (1, 2, false), (2, 4, true)';

/** The main tables have the same columns, so that every rule applies to both. */
export const TABLES = `
  CREATE TABLE parent (${COLUMNS}) WITH (autovacuum_enabled = false);
  CREATE TABLE child (${COLUMNS}) WITH (autovacuum_enabled = false);
  CREATE TABLE log (id serial, n int) WITH (autovacuum_enabled = false)`;

/**
 * Unlike DELETE, TRUNCATE restores the physical order of the rows, which decides the order in which
 * a statement locks them. The setting keeps the triggers from firing.
 */
export const RESET = `
  SET LOCAL session_replication_role = replica;
  DROP TABLE IF EXISTS extra;
  DROP INDEX IF EXISTS extra_index;
  ALTER TABLE parent DROP COLUMN IF EXISTS note;
  ALTER TABLE child DROP COLUMN IF EXISTS note;
  TRUNCATE parent, child, log RESTART IDENTITY;
  INSERT INTO parent ${ROWS};
  INSERT INTO child ${ROWS}`;

/** Returns the same pair whenever it gets the same seed. */
export function createPair(seed: number): Pair {
  const pick = seededPick(seed);
  const [table, otherTable] = pick([
    ['parent', 'child'],
    ['child', 'parent'],
  ]);
  const isolation = pick(ISOLATION_LEVELS);
  const definitions: string[] = [];
  const grammar = (shape: number, mainTable = table): Grammar =>
    new Grammar(seededPick(-3 * seed - shape), pick, mainTable, definitions);
  const isLinked = grammar(0).defineSchema();
  const A = grammar(1).query();
  // Two clients often run the same code, so that their queries differ only in the values.
  const B = grammar(pick([1, 2]), isLinked ? pick([table, otherTable]) : table).query();
  return { seed, isolation, definitions, A, B };
}

export function queryOf(text: string, values: number[] = []): Query {
  return {
    text,
    values,
    mustRunAlone: /^(VACUUM|CREATE INDEX CONCURRENTLY|LOCK)[^;]*$/.test(text),
  };
}

class Grammar {
  /** The parameters so far. This is undefined if the query has literals instead. */
  #values?: number[];
  /** A factor for the weights of subqueries and joins, which is 0 in half of the queries. */
  #nesting = 0;

  /**
   * @param pick chooses the shape of the SQL
   * @param pickValue chooses its values, from so few that two queries often collide
   * @param mainTable is the table that most statements use
   * @param definitions receives whatever has to exist before the query runs
   */
  constructor(
    private readonly pick: Pick,
    private readonly pickValue: Pick,
    private readonly mainTable: string,
    private readonly definitions: string[],
  ) {}

  /** Returns whether a write to one of the main tables can involve the other. */
  defineSchema(): boolean {
    const define = (...rules: Rule[]): number => {
      const chosen = rules.filter(() => this.pick([true, false, false]));
      for (const rule of chosen) this.definitions.push(rule());
      return chosen.length;
    };
    define(this.#constraint, this.#constraint, this.#constraint);
    return define(this.#foreignKey, this.#trigger) > 0;
  }

  query(): Query {
    this.#nesting = this.pick([0, 1]);
    // Only a single statement can have parameters, and stored code can't refer to them.
    const single = (rule: Rule) => (): string => {
      this.#values = this.pick([[], undefined]);
      return rule();
    };
    const text = this.#weighted(
      [9, single(this.#returningWrite)],
      [6, single(this.#writableCte)],
      [3, single(this.#select)],
      [1, single(this.#advisoryLock)],
      [3, this.#call],
      [1, () => `DO $$ ${this.#block()} $$`],
      [10, this.#statements],
      [3, this.#ddl],
      [1, this.#loneStatement],
    );
    return queryOf(text, this.#values);
  }

  #oneOf(...rules: Rule[]): string {
    return this.pick(rules)();
  }

  #weighted(...rules: [weight: number, rule: Rule][]): string {
    return this.#oneOf(...rules.flatMap(([weight, rule]) => Array<Rule>(weight).fill(rule)));
  }

  #maybe(text: string): string {
    return this.pick(['', text]);
  }

  /** Returns the name of a new definition, which the caller has to add next. */
  #newName(): string {
    return `code_${this.definitions.length}`;
  }

  // Values and expressions. The rows with the ids 1 to 3 exist, and the next serial id is 4.

  #value(choices: number[]): string {
    const value = this.pickValue(choices);
    return this.#values ? `$${this.#values.push(value)}::int` : String(value);
  }

  #id = (): string => this.#value([1, 1, 2, 2, 3, 4]);
  #newId = (): string => this.#value([1, 4, 4, 4, 5]);
  #group = (): string => this.#value([1, 1, 1, 1, 2, 3]);
  #number = (): string => this.#value([2, 6, 6, 6, 7, 10]);

  #table = (): string => this.pick([...Array<string>(6).fill(this.mainTable), 'parent', 'child']);

  /** The target of every statement, and of every subquery, has the alias `t`. */
  #simpleCondition = (): string =>
    this.#weighted(
      [2, () => `t.id = ${this.#id()}`],
      [3, () => `t.grp = ${this.#group()}`],
      [1, () => `t.n ${this.pick(['<', '>=', '<>'])} ${this.#value([1, 2, 4, 6])}`],
      [4, () => this.pick(['t.active', 't.active', 't.active', 'NOT t.active'])],
    );

  #condition = (): string =>
    this.#weighted(
      [6, this.#simpleCondition],
      [3, () => `(${this.#simpleCondition()} OR ${this.#simpleCondition()})`],
      [1, () => `${this.#simpleCondition()} AND ${this.#simpleCondition()}`],
      [2 * this.#nesting, () => `${this.#simpleCondition()} AND ${this.#guard()}`],
      [3 * this.#nesting, () => `t.id IN (${this.#rows('id')})`],
    );

  #from = (): string => `FROM ${this.#table()} t WHERE ${this.#simpleCondition()}`;

  #aggregate = (): string =>
    `(SELECT ${this.pick(['count(*)', 'max(n)', 'sum(n)'])}::int ${this.#from()})`;

  #guard = (): string =>
    this.#oneOf(
      () => `${this.#maybe('NOT ')}EXISTS (SELECT ${this.#from()})`,
      () => `${this.#aggregate()} ${this.pick(['<', '>='])} ${this.#value([2, 3])}`,
      () => `pg_try_advisory_xact_lock(${this.#value([1, 1, 2])})`,
    );

  #amount = (): string =>
    this.#weighted(
      [3, this.#number],
      [this.#nesting, () => `coalesce(${this.#aggregate()}, 0) + 2`],
    );

  #assignment = (): string =>
    this.#oneOf(
      () => `n = ${this.#amount()}`,
      () => `n = t.n ${this.pick(['+', '-', '*'])} ${this.#value([1, 2, 3])}`,
      () => `active = ${this.pick(['true', 'false', 'NOT t.active'])}`,
      () => `active = (t.id = ${this.#id()})`,
      () => `grp = ${this.#group()}`,
      () => `id = ${this.#newId()}`,
    );

  // Statements that read.

  #rows(columns: string): string {
    const order = ` ORDER BY id${this.#maybe(' DESC')}${this.#maybe(' LIMIT 1')}`;
    const strength = this.pick(['UPDATE', 'UPDATE', 'NO KEY UPDATE', 'SHARE', 'KEY SHARE']);
    const lock = ` FOR ${strength}${this.pick(['', ' SKIP LOCKED', ' NOWAIT'])}`;
    return `SELECT ${columns} ${this.#from()}${order}${this.pick(['', lock, lock])}`;
  }

  #select = (): string =>
    this.#weighted(
      [6, () => this.#rows('id, n')],
      [1, () => `SELECT ${this.#aggregate()} AS total`],
      [1, () => `SELECT nextval('${this.#table()}_id_seq')`],
    );

  #advisoryLock = (): string => {
    const name = `pg_${this.#maybe('try_')}advisory_xact_lock${this.pick(['', '', '_shared'])}`;
    return `SELECT ${name}(${this.#value([1, 1, 1, 2])})`;
  };

  // Statements that write.

  #insert = (): string => {
    const hasId = this.pick([true, false]);
    const row = (): string =>
      `${hasId ? `${this.#newId()}, ` : ''}${this.#group()}, ${this.#amount()}`;
    const source = this.#weighted(
      [4, () => `VALUES (${row()})`],
      [1, () => `VALUES (${row()}), (${row()})`],
      [3 * this.#nesting, () => `SELECT ${row()} WHERE ${this.#guard()}`],
      [this.#nesting, () => `SELECT ${hasId ? 'id + 3, ' : ''}grp, n + 6 ${this.#from()}`],
    );
    const update = (): string =>
      this.#oneOf(
        this.#assignment,
        () => 'n = t.n + excluded.n',
        () => `n = excluded.n WHERE ${this.#simpleCondition()}`,
      );
    const onConflict = this.#weighted(
      [3, () => ''],
      [1, () => ' ON CONFLICT DO NOTHING'],
      [hasId ? 3 : 0, () => ` ON CONFLICT (id) DO UPDATE SET ${update()}`],
    );
    return `INSERT INTO ${this.#table()} AS t (${hasId ? 'id, ' : ''}grp, n) ${source}${onConflict}`;
  };

  /** Returns a WHERE clause, which may follow a join that starts with `keyword`. */
  #where(keyword: string): string {
    const join = this.#weighted(
      [6, () => 'WHERE'],
      [
        this.#nesting,
        () => `${keyword} ${this.#table()} other WHERE other.id = t.grp AND other.active AND`,
      ],
    );
    return `${join} ${this.#condition()}`;
  }

  #update = (): string =>
    `UPDATE ${this.#table()} t SET ${this.#assignment()} ${this.#where('FROM')}`;

  #delete = (): string => `DELETE FROM ${this.#table()} t ${this.#where('USING')}`;

  #merge = (): string => {
    const source = `(VALUES (${this.#newId()}, ${this.#group()})) AS s (id, grp)`;
    const key = this.pick(['id', 'grp']);
    const action = this.#weighted(
      [3, () => `UPDATE SET ${this.#assignment()}`],
      [1, () => 'DELETE'],
    );
    return (
      `MERGE INTO ${this.#table()} t USING ${source} ON t.${key} = s.${key} ` +
      `WHEN MATCHED${this.#maybe(' AND t.active')} THEN ${action} ` +
      `WHEN NOT MATCHED THEN INSERT (${key}, n) VALUES (s.${key}, ${this.#number()})`
    );
  };

  #write = (): string =>
    this.#weighted(
      [4, this.#insert],
      [4, this.#update],
      [2, this.#delete],
      [2 * this.#nesting, this.#merge],
    );

  #returningWrite = (): string => `${this.#write()}${this.#maybe(' RETURNING t.id, t.n')}`;

  #writableCte = (): string => {
    const first = `${this.#write()} RETURNING t.id, t.grp, t.n`;
    const second = this.#oneOf(
      this.#returningWrite,
      () => `INSERT INTO ${this.#table()} (grp, n) SELECT grp, n + 6 FROM changed`,
      () => `INSERT INTO log (n) SELECT count(*) FROM changed`,
      () => `SELECT id, n FROM changed UNION ALL SELECT id, n ${this.#from()}`,
    );
    return `WITH changed AS (${first}) ${second}`;
  };

  #ddl = (): string =>
    this.#oneOf(
      () => `CREATE TABLE ${this.pick(['', 'IF NOT EXISTS ', 'IF NOT EXISTS '])}extra (n int)`,
      () => `CREATE TABLE IF NOT EXISTS extra AS SELECT n ${this.#from()}`,
      () =>
        `CREATE ${this.#maybe('UNIQUE ')}INDEX IF NOT EXISTS extra_index ON ${this.#table()} (n)`,
      () => `ALTER TABLE ${this.#table()} ADD ${this.#maybe('IF NOT EXISTS ')}note int`,
      () => `DROP ${this.pick(['TABLE IF EXISTS extra', 'INDEX IF EXISTS extra_index'])}`,
      () => `TRUNCATE ${this.#table()}${this.#maybe(' RESTART IDENTITY')} CASCADE`,
    );

  #lockTable = (): string => {
    const mode = this.pick(['SHARE', 'SHARE ROW EXCLUSIVE', 'EXCLUSIVE', 'ACCESS EXCLUSIVE']);
    return `LOCK ${this.#table()} IN ${mode} MODE${this.pick(['', '', ' NOWAIT'])}`;
  };

  #loneStatement = (): string =>
    this.#oneOf(
      () => `VACUUM ${this.#table()}`,
      () => `CREATE INDEX CONCURRENTLY IF NOT EXISTS extra_index ON ${this.#table()} (n)`,
      this.#lockTable,
    );

  #statements = (): string => {
    const first = this.#weighted(
      [6, this.#returningWrite],
      [2, this.#select],
      [2, this.#advisoryLock],
      [2, this.#ddl],
      [1, this.#lockTable],
    );
    const next = (): string => this.#weighted([3, this.#returningWrite], [1, this.#select]);
    return [first, ...Array.from({ length: this.pick([1, 1, 2]) }, next)].join('; ');
  };

  // Stored code.

  /** Returns the body of a PL/pgSQL function. */
  #block = (): string =>
    `BEGIN ${this.#oneOf(
      () => `${this.#write()};`,
      () => `${this.#update()}; IF NOT FOUND THEN ${this.#insert()}; END IF;`,
      () => `IF ${this.#guard()} THEN ${this.#write()}; END IF;`,
      () => `${this.#insert()}; EXCEPTION WHEN unique_violation THEN ${this.#update()};`,
      () => `PERFORM pg_advisory_xact_lock(1); ${this.#write()};`,
    )} END`;

  #call = (): string => {
    const name = this.#newName();
    const [kind, call] = this.pick([
      [`FUNCTION ${name}() RETURNS void`, 'SELECT'],
      [`PROCEDURE ${name}()`, 'CALL'],
    ]);
    const body = this.#oneOf(
      () => `plpgsql AS $$ ${this.#block()} $$`,
      () => `sql AS $$ ${this.#write()} $$`,
    );
    this.definitions.push(`CREATE ${kind} LANGUAGE ${body}`);
    return `${call} ${name}()`;
  };

  // The schema.

  #timing = (): string => this.pick(['', '', ' DEFERRABLE', ' DEFERRABLE INITIALLY DEFERRED']);

  #constraint = (): string => {
    const table = this.#table();
    const add = `ALTER TABLE ${table} ADD`;
    return this.#oneOf(
      () => `${add} UNIQUE (${this.#maybe('grp, ')}n)${this.#timing()}`,
      () => `CREATE UNIQUE INDEX ON ${table} (grp) WHERE active`,
      () => `${add} EXCLUDE USING gist (int4range(n, n + 2) WITH &&)${this.#timing()}`,
      () => `${add} CHECK (n >= 0)`,
    );
  };

  #foreignKey = (): string =>
    'ALTER TABLE child ADD FOREIGN KEY (grp) REFERENCES parent' +
    `${this.pick(['', ' ON DELETE CASCADE', ' ON DELETE SET NULL'])}${this.#timing()}`;

  #trigger = (): string => {
    const table = this.#table();
    const other = table === 'parent' ? 'child' : 'parent';
    const action = this.pick([
      'INSERT INTO log (n) VALUES (coalesce(new.n, old.n))',
      `UPDATE ${other} SET n = n + 1 WHERE id = coalesce(new.grp, old.grp)`,
      `UPDATE ${other} SET n = (SELECT sum(n) FROM ${table}) WHERE id = 3`,
      `IF (SELECT count(*) FROM ${table} WHERE active) NOT BETWEEN 1 AND 3 THEN RAISE 'Out of range.'; END IF`,
    ]);
    const name = this.#newName();
    const events = `INSERT OR UPDATE OR DELETE ON ${table}`;
    const trigger = this.pick([
      `TRIGGER ${name} BEFORE ${events}`,
      `TRIGGER ${name} AFTER ${events}`,
      `CONSTRAINT TRIGGER ${name} AFTER ${events} INITIALLY DEFERRED`,
    ]);
    return (
      `CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS ` +
      `$$ BEGIN ${action}; RETURN coalesce(new, old); END $$; ` +
      `CREATE ${trigger} FOR EACH ROW EXECUTE FUNCTION ${name}()`
    );
  };
}
