import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { before, test } from 'node:test';
import { loadParser } from '../postgres/parser';
import { readsAndWrites } from '../postgres/query-checker';
import { analyse } from '../postgres/statements';

before(loadParser);

test('importing race does not load the parser', () => {
  const script = `require(${JSON.stringify(require.resolve('..'))});
    console.log(Object.keys(require.cache).some((file) => file.includes('libpg-query')))`;
  assert.equal(execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' }), 'false\n');
});

test('names, strings and comments do not change what a query reads and writes', () => {
  const cases = {
    'INSERT INTO b (commit, rollback) SELECT 1, 2 WHERE NOT EXISTS (TABLE b)': true,
    'UPDATE t SET n = 1 WHERE EXISTS (TABLE u) RETURNING n AS create': true,
    'WITH gone AS (DELETE FROM t RETURNING *) SELECT FROM u': true,
    'DELETE FROM t USING u': true,
    'MERGE INTO t USING u ON true WHEN MATCHED THEN DELETE': true,
    'DO $$ BEGIN UPDATE t SET n = 1; IF NOT FOUND THEN INSERT INTO t VALUES (1); END IF; END $$': true,
    'UPDATE t SET n = 1 /* /* */ SELECT FROM u */': false,
    'INSERT INTO t VALUES ($$SELECT$$) ON CONFLICT (id) DO UPDATE SET n = 1': false,
    'CREATE FUNCTION f() RETURNS void LANGUAGE sql AS $$ INSERT INTO t SELECT FROM u $$': false,
  };
  for (const [sql, expected] of Object.entries(cases)) {
    const { effects } = analyse(sql);
    assert.equal(readsAndWrites(effects) && !effects.has('controlsTransaction'), expected, sql);
  }
});

test('a write that had a commit step in 0.2.0 still has one, so saved orderings replay', () => {
  for (const sql of [
    'UPDATE t SET n = extract(epoch FROM now())',
    'UPDATE t SET n = 1 WHERE owner IS DISTINCT FROM $1',
    'INSERT INTO t VALUES (1) ON CONFLICT (id) DO UPDATE SET s = substring(t.s from 2)',
    'UPDATE t SET n = 1 FROM unnest($1::int[]) AS ids (id) WHERE t.id = ids.id',
    'DELETE FROM t USING unnest($1::int[]) AS ids (id) WHERE t.id = ids.id',
    'INSERT INTO t SELECT 1',
    'INSERT INTO t VALUES (1); SELECT 1',
  ]) {
    assert.ok(readsAndWrites(analyse(sql).effects), sql);
  }
  assert.ok(!readsAndWrites(analyse('SET LOCAL x.y = 1; DELETE FROM t').effects));
});

test('only an expression reads the clock, and only a statement sets a timeout', () => {
  const harmless = [
    'SELECT now() AS current_time, t.localtime, 1 current_date, $$ pg_sleep(1) $$ FROM t',
    "SELECT lock_timeout, timeofday, age(a, b), 'now'::text, '; LISTEN x' FROM t",
    "SET lock_timeout = 0; SET statement_timeout TO '0'; SHOW transaction_timeout",
    'UPDATE t SET search_path = 1',
  ];
  for (const sql of harmless) {
    const { effects, simulatedText, isParsed } = analyse(sql);
    const found = [effects.realClock, effects.unsupported, ...effects.settings].filter(Boolean);
    assert.deepEqual([isParsed, found, simulatedText], [true, [], sql]);
  }
  const real = ['current_time(2)', 'pg_catalog.age(x)', "'Today 12:00'::text::timestamptz"];
  for (const expression of real) {
    const block = `DO $$ DECLARE x text; BEGIN x := ${expression}; END $$`;
    for (const sql of [`SELECT ${expression}`, block])
      assert.ok(analyse(sql).effects.realClock, sql);
  }
});

test('time keywords are rewritten after other alphabets, and in the body of a function', () => {
  const call = 'lease_lab_race."current_date"()';
  assert.equal(analyse("SELECT 'é🔒', current_date").simulatedText, `SELECT 'é🔒', ${call}`);
  const create = (body: string) => `CREATE FUNCTION f() RETURNS date LANGUAGE sql AS ${body}`;
  assert.equal(
    analyse(create("$f$ SELECT current_date AS current_date WHERE 'é' > '' $f$")).simulatedText,
    create(`' SELECT ${call} AS current_date WHERE ''é'' > '''' '`),
  );
});
