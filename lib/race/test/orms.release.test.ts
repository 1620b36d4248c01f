// Runs the recipes in another project, as a user would.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { type Database, startPostgres, startRedis } from '../../real';
import { LIBRARY_ROOT } from '../../root';

const project = mkdtempSync(join(tmpdir(), 'race-orms-'));
const RECIPES = readdirSync(join(LIBRARY_ROOT, 'lib/race/recipes'))
  .filter((file) => file.endsWith('.test.mjs'))
  .map((file) => file.replace('.test.mjs', ''));
let server: Database;
let redis: Awaited<ReturnType<typeof startRedis>>;

before(async () => {
  server = await startPostgres();
  redis = await startRedis();
  for (const source of ['lib/race/test/orms', 'lib/race/recipes']) {
    cpSync(join(LIBRARY_ROOT, source), project, { recursive: true });
  }
  const options = { cwd: project, stdio: 'pipe' } as const;
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--loglevel=error'], options);
  // Generating a client needs no schema engine. Naming any file as one prevents its download.
  const env = { ...process.env, CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: __filename };
  const prisma = ['node_modules/prisma/build/index.js', 'generate'];
  execFileSync(process.execPath, prisma, { ...options, env });
  for (const path of [
    'package.json',
    'lib/dist/race',
    'node_modules/lodash',
    'node_modules/libpg-query',
    'node_modules/@pgsql',
  ]) {
    cpSync(join(LIBRARY_ROOT, path), join(project, 'node_modules/lease-lab', path), {
      recursive: true,
    });
  }
});
after(async () => {
  await server.end();
  await redis.end();
  rmSync(project, { recursive: true });
});

function runNode(...args: string[]): { status: number | null; output: string } {
  // With NODE_TEST_CONTEXT, the child would send its results to our test runner in a binary format.
  const env = {
    ...process.env,
    NODE_TEST_CONTEXT: undefined,
    TEST_DATABASE_URL: server.url,
    TEST_REDIS_URL: redis.url,
  };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: project,
    encoding: 'utf8',
    env,
  });
  return { status, output: stdout + stderr };
}

const runTests = (file: string) => runNode('--test-reporter=tap', file);
const read = (file: string) => readFileSync(join(project, file), 'utf8');
const countTests = (name: string) => read(`${name}.test.mjs`).match(/^test\(/gm)!.length;

/** Runs a copy of a recipe in which some of the code has been replaced. */
function runVariant(name: string, ...replacements: [RegExp, string][]) {
  let code = read(`${name}.test.mjs`);
  for (const [pattern, replacement] of replacements) {
    assert.match(code, pattern);
    code = code.replace(pattern, replacement);
  }
  writeFileSync(join(project, 'variant.mjs'), code);
  return runTests('variant.mjs');
}

for (const name of RECIPES) {
  test(`the recipe for ${name} finds a race, and its fix passes`, () => {
    const { status, output } = runTests(`${name}.test.mjs`);
    assert.equal(status, 0, output);
    assert.match(output, new RegExp(`^# pass ${countTests(name)}$`, 'm'));
  });

  test(`the recipe for ${name} names the installed versions, and uses sometimes and signal`, () => {
    const code = read(`${name}.test.mjs`);
    const [comment, imports] = [code.split('\nimport ')[0], code.matchAll(/ from '(.*)';$/gm)];
    const { dependencies } = JSON.parse(read('package.json'));
    for (const [, path] of imports) {
      if (/^(node:|lease-lab)/.test(path)) continue;
      const [dependency] = /^(@[^/]+\/)?[^/]+/.exec(path)!;
      const version = new RegExp(`${dependency}[@ ]${dependencies[dependency]}\\b`, 'i');
      assert.match(comment, version);
    }
    assert.match(code, /^ +sometimes: /m);
    assert.match(code, /^ +signal,/m);
  });
}

test('every recipe passes in Vitest, if only the import of test is changed', () => {
  for (const name of RECIPES) {
    const code = read(`${name}.test.mjs`).replace("from 'node:test'", "from 'vitest'");
    writeFileSync(join(project, `${name}.spec.mjs`), code);
  }
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '.spec.mjs', '--no-file-parallelism'];
  const { status, output } = runNode(...vitest, '--reporter=tap-flat');
  assert.equal(status, 0, output);
  const passed = [...output.matchAll(/^ok \d+ - (\w+)\.spec\.mjs .* # time=/gm)];
  assert.deepEqual(
    passed.map(([, name]) => name).sort(),
    RECIPES.flatMap((name) => Array(countTests(name)).fill(name)).sort(),
  );
});

const KNEX_VARIANTS: Record<string, [RegExp, string]> = {
  'knex 3.2.10': [/from 'knex'/, "from 'knex-3.2'"],
  'the option connectionPool': [
    /const builder = .*\n.*\n.*/,
    "const builder = knex({ client: 'pg', connectionPool: db });",
  ],
};
for (const [name, replacement] of Object.entries(KNEX_VARIANTS)) {
  test(`the recipe for knex also passes with ${name}`, () => {
    const { status, output } = runVariant('knex', replacement);
    assert.equal(status, 0, output);
  });
}

const DEFAULT_FAULTS: [RegExp, string] = [/faults: \{ slow: 0 \},/, ''];
const ADVICE = /library's own timeout.*set faults: \{ slow: 0 \}/;

test('with the default faults, a correct Prisma transaction fails with advice that works', () => {
  const inTransaction: [RegExp, string] = [
    /twoClients\(fixedDeposit/,
    'twoClients((prisma) => prisma.$transaction(fixedDeposit)',
  ];
  assert.match(runVariant('prisma', inTransaction, DEFAULT_FAULTS).output, ADVICE);
  assert.equal(runVariant('prisma', inTransaction).status, 0);
});

test('an injected fault that Prisma has wrapped in its own error is not reported as a bug', () => {
  const { status, output } = runVariant(
    'prisma',
    [/faults: \{ slow: 0 \},/, 'faults: { slow: 0, lost: 1 },'],
    [/test\('a read and then[^]*?\n\}\);/, ''],
  );
  assert.equal(status, 0, output);
});

test('with the default faults, a correct Sequelize transaction fails with advice', () => {
  const onlyFixed: [RegExp, string] = [/const \{ counterexample \}.*\n.*\n/, ''];
  assert.match(runVariant('sequelize', onlyFixed, DEFAULT_FAULTS).output, ADVICE);
});

test("the recipe for Sequelize, which reads the server's catalogue, passes without a warning", () => {
  const { status, output } = runVariant('sequelize', [
    /await assertNoRace\(.*\);/,
    'assert.deepEqual((await assertNoRace(twoClients({ lock: true }, signal))).warnings, []);',
  ]);
  assert.equal(status, 0, output);
});

test('queries from sql-template-strings and sql-template-tag work', () => {
  for (const name of ['sql-template-strings', 'sql-template-tag']) {
    const { status, output } = runVariant(
      'knex',
      [/import knex from 'knex'/, `import sql from '${name}'`],
      [
        /const client = [^]*?\n {2}\};/,
        `const client = async ({ db }) => {
          const [{ balance }] = (await db.query(sql\`SELECT balance FROM account\`)).rows;
          await db.query(options.lock
            ? sql\`UPDATE account SET balance = balance + \${10}\`
            : sql\`UPDATE account SET balance = \${balance + 10}\`);
        };`,
      ],
    );
    assert.equal(status, 0, output);
  }
});
