// Three statements about the copies, over seeded schemas, resets and later changes:
// 1. An announced copy can be restored while the columns are unchanged, and later resets don't destroy it.
// 2. Restoring changes no row in a table that the reset didn't change.
// 3. The size limit refuses no search, unless it would damage a table of which there is no copy at all.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { difference, isEqual, range } from 'lodash';
import { type Database, startPostgres } from '../../real';
import { openDatabase } from '../../real/servers/postgres';
import { block, forEachTable, restore, search, wideTable } from './copies';
import { type Pick, seededPick } from './postgres-programs';

const SEEDS = range(1, 61);
const TABLES = ['a', 'b', 'c', 'd'];
/** The tables a and b have keys, to which later tables may refer. */
const PARENTS = ['a', 'b'];

let server: Database;
before(async () => {
  server = await startPostgres();
  // In the second template, one copy has already used up the whole limit.
  for (const name of ['roomy', 'crowded']) await server.query(`CREATE DATABASE ${name}`);
  const crowded = open('crowded');
  await crowded.query(
    `${wideTable('ballast', 99.5)}; INSERT INTO ballast VALUES (repeat('x', 500000))`,
  );
  const { error } = console;
  console.error = () => {};
  await search(crowded, 'TRUNCATE ballast').finally(() => (console.error = error));
  await crowded.end();
});
after(() => server.end());

const open = (name: string) => openDatabase(server.url.replace(/postgres$/, name));

/** Every table has the same columns. `parent` is NULL if the table doesn't refer to one that has rows. */
function createSchema(pick: Pick) {
  const parents = new Map<string, string | undefined>();
  const statements = TABLES.map((table, index) => {
    const parent = pick([undefined, ...PARENTS.slice(0, index), ...PARENTS.slice(0, index)]);
    parents.set(table, parent);
    const action = pick([
      'ON DELETE CASCADE',
      'ON DELETE SET NULL',
      'ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED',
    ]);
    const isPartitioned = pick([false, false, true]);
    const partitions = [0, 1].map(
      (n) =>
        `CREATE TABLE ${table}${n} PARTITION OF ${table} FOR VALUES WITH (MODULUS 2, REMAINDER ${n})`,
    );
    return [
      `CREATE TABLE ${table} (id serial ${PARENTS.includes(table) ? 'PRIMARY KEY' : pick(['PRIMARY KEY', ''])},
        parent int ${parent ? `REFERENCES ${parent} ${action}` : ''}, n int ${pick(['', 'CHECK (n >= 0)'])}, mood mood)
        ${isPartitioned ? 'PARTITION BY HASH (id)' : ''}`,
      ...(isPartitioned ? partitions : []),
      pick(['', '', addTrigger(table, 'early')]),
    ];
  });
  const insert = (table: string, rows: number) => `INSERT INTO ${table} (parent, n)
    SELECT ${parents.get(table) ? `(SELECT max(id) FROM ${parents.get(table)})` : 'NULL'}, n % 7 FROM generate_series(1, ${rows}) AS n`;
  const sql = [
    `CREATE TYPE mood AS ENUM ('good'); CREATE TABLE audit (n int); CREATE MATERIALIZED VIEW report AS SELECT 1 AS n;
    CREATE UNIQUE INDEX ON report (n);
    CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit VALUES (1); RETURN NULL; END'`,
    ...statements.flat(),
    ...TABLES.map((table) => insert(table, pick([0, 5, 150, 150, 250]))),
  ];
  return { sql: sql.join(';'), insert };
}

const addTrigger = (table: string, name: string) =>
  `CREATE OR REPLACE TRIGGER ${name} AFTER INSERT ON ${table} FOR EACH ROW EXECUTE FUNCTION note()`;

const LOOPS = [
  forEachTable("format('TRUNCATE %I.%I CASCADE', schemaname, tablename)"),
  forEachTable("format('DELETE FROM %I', tablename)"),
  forEachTable("format('REFRESH MATERIALIZED VIEW %I', matviewname)", 'pg_matviews'),
  forEachTable("format('DROP MATERIALIZED VIEW %I.%I', schemaname, matviewname)", 'pg_matviews'),
  forEachTable(
    "format('REFRESH MATERIALIZED VIEW CONCURRENTLY %I.%I', schemaname, matviewname)",
    "(SELECT relnamespace::regnamespace::text, relname FROM pg_class WHERE relkind = 'm') AS t (schemaname, matviewname)",
  ),
  forEachTable(
    "format('DELETE FROM %s', relid::regclass)",
    "(SELECT * FROM pg_stat_user_tables WHERE relname <> 'report') AS t",
  ),
  forEachTable(
    "format('DROP MATERIALIZED VIEW %I.%I', schemaname, matviewname)",
    'pg_catalog.pg_matviews',
  ),
];

type Insert = (table: string, rows: number) => string;

function createScripts(pick: Pick, insert: Insert, mayLoop: boolean) {
  const [table, other] = [pick(TABLES), pick(TABLES)];
  const damage = pick([
    `UPDATE ${table} SET n = n + 1`,
    `UPDATE ${table} SET n = n + 1; UPDATE ${other} SET n = n + 1 WHERE id = 1`,
    `DELETE FROM ${table}`,
    `DELETE FROM ${table} WHERE id > 20; ${insert(other, 3)}`,
    `TRUNCATE ${table} RESTART IDENTITY CASCADE; ${insert(table, 120)}`,
    ...(mayLoop ? [pick(LOOPS.slice(0, 2))] : []),
  ]);
  const reset = block(damage);
  return pick([
    { reset },
    { reset: block(`ROLLBACK; ${damage}`) },
    { reset: block(`COMMIT; ${damage}`) },
    { reset, schema: `CREATE INDEX CONCURRENTLY ON audit (n)` },
    {
      reset: `${reset}; INSERT INTO ${other} (mood) VALUES ('bad')`,
      schema: "ALTER TYPE mood ADD VALUE IF NOT EXISTS 'bad'",
    },
  ]);
}

function createChange(pick: Pick, insert: Insert, step: number) {
  const [table, parent] = [pick(TABLES), pick(PARENTS)];
  return pick([
    TABLES.map((each) => insert(each, 10)).join(';'),
    `DELETE FROM ${parent}`,
    `CREATE TABLE newer${step} AS SELECT id FROM ${parent}; ALTER TABLE newer${step} ADD FOREIGN KEY (id) REFERENCES ${parent} ON DELETE CASCADE`,
    `ALTER TABLE ${table} ADD CHECK (id > 3) NOT VALID; SELECT setval('${table}_id_seq', 5000 * ${step + 1})`,
    `DELETE FROM ${table}; CREATE UNIQUE INDEX ON ${table} (id, n)`,
    `DELETE FROM ${table}; ${addTrigger(table, 'late')}`,
    `DROP TRIGGER IF EXISTS early ON ${table}`,
    `CREATE RULE echo${step} AS ON INSERT TO ${table} DO ALSO INSERT INTO audit VALUES (2)`,
  ]);
}

/** Returns the rows of each table, with the transactions that wrote them if `version` is `xmin`. */
async function readTables(db: Database, version = "''") {
  const tables = await db.query(
    "SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename <> 'wide'",
  );
  const rows: Record<string, string[]> = {};
  for (const { tablename } of tables) {
    const query = `SELECT ARRAY(SELECT concat(t, ${version}) FROM ONLY ${tablename} AS t ORDER BY 1) AS rows`;
    [{ rows: rows[tablename] }] = await db.query(query);
  }
  return rows;
}

/** Restoring may only make a constraint NOT VALID. */
const readDefinitions = (db: Database) =>
  db.query(`SELECT concat(conrelid::regclass, conname, replace(pg_get_constraintdef(oid), ' NOT VALID', '')) AS text
      FROM pg_constraint WHERE oid >= 16384 AND conparentid = 0
    UNION ALL SELECT concat(tgrelid::regclass, tgname, tgenabled) FROM pg_trigger WHERE NOT tgisinternal
    UNION ALL SELECT concat(rulename, ev_enabled) FROM pg_rewrite WHERE rulename ^@ 'echo' ORDER BY 1`);

const seen = { restores: 0, fullStores: 0, narrowed: 0, notValid: 0 };

for (const seed of SEEDS) {
  test(`the statements hold for seed ${seed}`, async (t) => {
    const pick = seededPick(seed);
    // Large tables take time, so each of these situations has only a tenth of the seeds.
    const [isCrowded, hasWideTable] = [seed % 10 === 1, seed % 10 === 2];
    await server.query(`CREATE DATABASE seed${seed} TEMPLATE ${isCrowded ? 'crowded' : 'roomy'}`);
    const db = open(`seed${seed}`);
    t.after(() => db.end().then(() => server.query(`DROP DATABASE seed${seed} WITH (FORCE)`)));
    const printed: string[] = [];
    t.mock.method(console, 'error', (text: string) => printed.push(text));
    const { sql, insert } = createSchema(pick);
    await db.query(sql);
    if (hasWideTable) await db.query(wideTable('wide', 101));
    const { reset, schema } = createScripts(pick, insert, !hasWideTable);

    const [original, oldVersions] = [await readTables(db), await readTables(db, 'xmin')];
    await search(db, reset, { schema });
    const newVersions = await readTables(db, 'xmin');
    const lostRowsOf = (table: string) => difference(oldVersions[table], newVersions[table]).length;
    const damaged = Object.keys(original).filter(lostRowsOf);
    const changed = Object.keys(original).filter(
      (table) => !isEqual(oldVersions[table], newVersions[table]),
    );
    const announcement = printed.find((text) => text.includes('.restore('));
    const lostRows = damaged.reduce((sum, table) => sum + lostRowsOf(table), 0);
    assert.ok(
      announcement || lostRows <= 100,
      `${reset} destroyed ${lostRows} rows without a copy.`,
    );

    // A suite seeds its tables again before each search. None of these searches may be refused.
    const repetitions = isCrowded ? 2 : pick([0, 2]);
    for (let i = 0; i < repetitions; i += 1) {
      await db.query(TABLES.map((table) => insert(table, 110)).join(';'));
      await search(db, reset, { schema });
    }
    if (printed.some((text) => text.includes('exceed their limit'))) seen.fullStores += 1;
    if (!announcement) return;

    if (!hasWideTable && pick([true, false])) await search(db, block(pick(LOOPS)));
    for (let step = 0; step < 3; step += 1) await db.query(createChange(pick, insert, step));
    const [before, definitions] = [await readTables(db), await readDefinitions(db)];
    const warnings = await restore(db, announcement);
    const restored = await readTables(db);
    for (const table of Object.keys(restored)) {
      if (damaged.includes(table))
        assert.deepEqual(restored[table], original[table], `${table} is restored.`);
      if (!changed.includes(table))
        assert.deepEqual(restored[table], before[table], `${table} is left alone.`);
    }
    assert.deepEqual(await readDefinitions(db), definitions);
    seen.restores += 1;
    if (announcement.includes('had copied beforehand')) seen.narrowed += 1;
    if (warnings.some((text) => text.includes('NOT VALID'))) seen.notValid += 1;
  });
}

test('the seeds have covered each kind of situation', (t) => {
  t.diagnostic(JSON.stringify(seen));
  assert.ok(
    seen.restores >= SEEDS.length / 2 && Object.values(seen).every((count) => count >= 3),
    JSON.stringify(seen),
  );
});
