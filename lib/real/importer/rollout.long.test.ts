import assert from 'node:assert/strict';
import { after, before, test, type TestContext } from 'node:test';
import { chunk, isEqual, range } from 'lodash';
import { cellsOf, readNotebook } from '../../test/lessons/cells';
import type { Database } from '../servers/database';
import { startPostgres } from '../servers/postgres';
import type { PriceFile } from './import-file';
import { startNight } from './night';
import { readPriceFile } from './price-file';
import { runRollout } from './rollout';
import { type PodVersion, type Resume, startRolloutPod } from './rollout-pods';
import { runStage4 } from './rollout-scenarios';
import { laterStages, STAGE_4, startRollout } from './rollout-stages';
import type { Shop } from './shop';

let postgres: Database;
before(async () => void (postgres = await startPostgres()));
after(() => postgres.end());

const [monday, tuesday] = [readPriceFile('monday'), readPriceFile('tuesday')];
const [compare, revoke, reset] = laterStages();

async function open(t: TestContext): Promise<Shop> {
  const shop = await startRollout(postgres);
  t.after(shop.end);
  return shop;
}

const pricesOf = async (shop: Shop, store = 1): Promise<unknown> =>
  (await shop.query('SELECT prices FROM store_catalogue WHERE store_id = $1', [store]))[0].prices;

const importNow = async (shop: Shop, file: PriceFile, store = 1): ReturnType<Resume> =>
  (await startRolloutPod(shop, 'new', store, file))();

interface Plan {
  version: PodVersion;
  file: PriceFile;
  freezeAfter: number;
  startsIn: number;
  resumesIn: number;
}

/** Two pods in one store. A starts first. */
interface Run {
  a: Plan;
  b: Plan;
  /** The order in which the pods resume if they do so in the same stage. */
  order: ('a' | 'b')[];
}

/** Returns every way to freeze a pod between two requests, from one stage to the same or a later one. */
function plansFor(file: PriceFile): Plan[] {
  const requests = { old: 2, new: 5 };
  return (['old', 'new'] as const).flatMap((version) =>
    range(1, requests[version]).flatMap((freezeAfter) =>
      range(1, 5).flatMap((startsIn) =>
        range(startsIn, 5).map((resumesIn) => ({
          version,
          file,
          freezeAfter,
          startsIn,
          resumesIn,
        })),
      ),
    ),
  );
}

/**
 * Returns the runs in which A follows any plan. To keep the test short, B starts in A's stage, freezes
 * no later than after its first batch, and resumes in that stage or in stage 4.
 */
function runsOf(fileOfA: PriceFile, fileOfB: PriceFile): Run[] {
  return plansFor(fileOfA).flatMap((a) =>
    plansFor(fileOfB).flatMap((b): Run[] => {
      if (b.startsIn !== a.startsIn || b.freezeAfter > 2) return [];
      if (b.resumesIn !== b.startsIn && b.resumesIn !== 4) return [];
      const run: Run = { a, b, order: ['b', 'a'] };
      return a.resumesIn === b.resumesIn ? [run, { a, b, order: ['a', 'b'] }] : [run];
    }),
  );
}

/** Plays each run in a store of its own, and asserts what lesson 15 promises after stage 4. */
async function assertSafe(shop: Shop, runs: Run[]): Promise<void> {
  for (const table of ['import_lock', 'store_catalogue'])
    await shop.query(`INSERT INTO ${table} (store_id) SELECT generate_series(101, ${runs.length})`);
  const stores = runs.map((run, i) => ({ run, id: i + 1, pods: new Map<Plan, Resume>() }));
  const inEachStore = async (act: (store: (typeof stores)[0]) => Promise<void>): Promise<void> => {
    for (const group of chunk(stores, 8)) await Promise.all(group.map(act));
  };
  const describe = (id: number): string =>
    JSON.stringify(runs[id - 1], (key, value) => (key === 'file' ? value.file : value));

  for (const stage of range(1, 5)) {
    if (stage > 1) await laterStages()[stage - 2](shop);
    if (stage === 4) await shop.query('DELETE FROM catalogue_history');
    await inEachStore(async ({ run, id, pods }) => {
      for (const plan of [run.a, run.b].filter(({ startsIn }) => startsIn === stage))
        pods.set(plan, await startRolloutPod(shop, plan.version, id, plan.file, plan.freezeAfter));
      for (const plan of run.order.map((pod) => run[pod])) {
        if (plan.resumesIn !== stage) continue;
        const outcome = await pods.get(plan)!().catch((error) => {
          // Before stage 4, a pod may find that a stale pod has emptied the staging area.
          if (stage === 4 || !/no prices to publish/.test(error.message)) throw error;
        });
        const hadPublished = plan.freezeAfter === 4;
        if (stage === 4 && plan.startsIn < 4 && !hadPublished)
          assert.notEqual(outcome, 'imported', `An earlier token was accepted: ${describe(id)}`);
      }
    });
  }
  await inEachStore(async ({ id }) => {
    assert.equal(await importNow(shop, monday, id), 'superseded', describe(id));
    await importNow(shop, tuesday, id);
  });

  const published = await shop.query('SELECT store_id, prices FROM catalogue_history');
  const wrong = published.filter(({ prices }) => !isEqual(prices, tuesday.prices));
  assert.deepEqual(wrong.map(({ store_id }) => describe(store_id)).slice(0, 1), []);
  // Every store has a new entry in the history, so Tuesday's file could be imported everywhere.
  assert.equal(new Set(published.map(({ store_id }) => store_id)).size, runs.length);
}

for (const [a, b] of [
  [monday, tuesday],
  [tuesday, monday],
]) {
  test(`stage 4 is safe wherever pods with ${a.file} and ${b.file} freeze and resume`, async (t) => {
    await assertSafe(await open(t), runsOf(a, b));
  });
}

test('a new pod that stays frozen from stage 2 cannot overwrite what an old pod imported', async (t) => {
  const shop = await open(t);
  await compare(shop);
  const resume = await startRolloutPod(shop, 'new', 1, monday, 1);
  await startRolloutPod(shop, 'old', 1, tuesday);
  await revoke(shop);
  await reset(shop);
  assert.equal(await resume(), 'fencedOut');
  assert.deepEqual(await pricesOf(shop), tuesday.prices);
});

test('a healthy holder that loses its batches in stage 4 publishes nothing', async (t) => {
  const shop = await open(t);
  await compare(shop);
  await revoke(shop);
  await importNow(shop, monday);
  const resume = await startRolloutPod(shop, 'new', 1, tuesday, 2);
  await reset(shop);
  assert.equal(await resume(), 'fencedOut');
  assert.deepEqual(await pricesOf(shop), monday.prices);
  const free = 'SELECT FROM import_lock WHERE store_id = 1 AND expires_at < now()';
  assert.equal((await shop.query(free)).length, 1);
});

test('each part of stage 4 is needed, and a fence that equals the token is too low', async () => {
  const failures = async (sql: string): Promise<string[]> =>
    (await runStage4(postgres, sql))
      .filter((row) => row['after stage 4'].startsWith('✗'))
      .map(({ scenario }) => scenario);
  const [redelivery, batch, repair] = [
    "Monday's file is redelivered",
    'a pod has lost a batch',
    'a store needs a repair',
  ];
  assert.deepEqual(await failures(STAGE_4), []);
  assert.deepEqual(await failures(STAGE_4.replace('l.token + 1', 'l.token')), [batch]);
  assert.deepEqual(await failures(STAGE_4.replace(/greatest.* - 1/, 'c.upload')), [
    redelivery,
    repair,
  ]);
  const onlyRaisesFence = `UPDATE store_catalogue c SET fence = l.token, incoming = '{}'
    FROM import_lock l WHERE l.store_id = c.store_id AND c.fence < l.token`;
  assert.deepEqual(await failures(onlyRaisesFence), [redelivery, batch, repair]);
});

test("an outdated list of uploads doesn't let stage 4 restore old prices", async (t) => {
  const shop = await open(t);
  await importNow(shop, tuesday);
  await shop.query(`DROP VIEW newest_upload;
    CREATE TABLE newest_upload AS SELECT 1 AS store_id, ${monday.upload} AS upload`);
  for (const stage of laterStages()) await stage(shop);
  assert.equal(await importNow(shop, monday), 'superseded');
  assert.equal(await importNow(shop, tuesday), 'imported');
});

test('stage 4 discards staged prices, so that they do not reach the next file', async (t) => {
  const shop = await open(t);
  await startRolloutPod(shop, 'new', 1, { ...monday, prices: { withdrawn: 1 } }, 2);
  for (const stage of laterStages()) await stage(shop);
  assert.equal(await importNow(shop, tuesday), 'imported');
  assert.deepEqual(await pricesOf(shop), tuesday.prices);
});

for (const [version, early, late, name] of [
  ['new', revoke, compare, 'tokens are compared'],
  ['old', compare, revoke, 'UPDATE is revoked'],
] as const) {
  test(`stage 4 is not enough if it runs before ${name}`, async (t) => {
    const shop = await open(t);
    const resume = await startRolloutPod(shop, version, 1, monday, 1);
    await early(shop);
    await reset(shop);
    await importNow(shop, tuesday);
    await resume();
    await late(shop);
    assert.deepEqual(await pricesOf(shop), monday.prices);
  });
}

/** Waits until a connection waits for a lock. The database has no event for that. */
async function untilBlocked(shop: Shop): Promise<void> {
  const waiting = `SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'`;
  while ((await shop.query(waiting)).length === 0);
}

for (const [name, sql, reply] of [
  ['is rejected', STAGE_4, 'fencedOut'],
  ['loses a batch without the table lock', STAGE_4.replace(/LOCK TABLE.*/, ''), 'accepted'],
]) {
  test(`a pod that starts while stage 4 is waiting ${name}`, async (t) => {
    const shop = await open(t);
    await compare(shop);
    await revoke(shop);
    const other = await shop.connect();
    await other.query('BEGIN; SELECT FROM store_catalogue WHERE store_id = 1 FOR UPDATE');
    const stage4 = shop.query(sql);
    await untilBlocked(shop);
    await other.query(`SELECT acquire_import(1, 'pod', '30 s', now());
      SELECT write_prices(1, 1, 2, 'tuesday.csv', '{"tea": 1}'); COMMIT`);
    await Promise.all([stage4, other.close()]);
    const next = `SELECT incoming, write_prices(1, 1, 2, 'tuesday.csv', '{"soap": 2}') AS reply
      FROM store_catalogue WHERE store_id = 1`;
    assert.deepEqual(await shop.pods.query(next), [{ incoming: {}, reply }]);
  });
}

test('stage 4 ends the transaction of an old pod that froze after its write', async (t) => {
  const shop = await open(t);
  const old = await shop.pods.connect();
  await old.query('BEGIN');
  await old.query('UPDATE store_catalogue SET prices = $1 WHERE store_id = 1', [monday.prices]);
  for (const stage of laterStages()) await stage(shop);
  assert.equal(await importNow(shop, tuesday), 'imported');
  await assert.rejects(old.query('COMMIT'));
  await old.close();
  assert.deepEqual(await pricesOf(shop), tuesday.prices);
});

for (const [name, sql, prices] of [
  ['changes nothing after stage 4', STAGE_4, tuesday.prices],
  ['runs the old function unless it is ended', STAGE_4.replace(/SELECT pg_term.*?;/s, ''), {}],
] as const) {
  test(`a new pod that froze after BEGIN in stage 1 ${name}`, async (t) => {
    const shop = await open(t);
    const pod = await shop.pods.connect();
    const write = (batch: object | null) =>
      pod.query('SELECT write_prices($1, $2, $3, $4, $5)', [1, 1, 1, monday.file, batch]);
    await pod.query(`SELECT acquire_import(1, 'pod', '0 s', now())`);
    await write(monday.prices);
    await pod.query('BEGIN');
    for (const stage of laterStages(sql)) await stage(shop);
    assert.equal(await importNow(shop, tuesday), 'imported');
    await write(null).then(
      () => pod.query('COMMIT'),
      () => {},
    );
    await pod.close();
    assert.deepEqual(await pricesOf(shop), prices);
  });
}

test("stage 4 fails loudly for a login that can't see the pods' transactions", async (t) => {
  const shop = await open(t);
  const [pod, owner] = [await shop.pods.connect(), await shop.connect()];
  await pod.query('BEGIN');
  await owner.query(`CREATE ROLE migrations;
    GRANT ALL ON ALL TABLES IN SCHEMA public TO migrations; SET ROLE migrations`);
  const outcome = await owner.query(STAGE_4).catch((error) => error.code);
  await Promise.all([pod.close(), owner.close()]);
  assert.equal(outcome, '42501');
});

test('lesson 15 shows the stage 4 that is tested here', () => {
  const cells = cellsOf(readNotebook('notebooks/15-two-in-the-morning.ipynb'));
  assert.ok(cells.some(({ source }) => source.includes(`\`${STAGE_4}\``)));
});

test("an error in a learner's stage 4 is reported", async () => {
  await assert.rejects(runStage4(postgres, 'BEGIN; SELECT FROM nowhere; COMMIT'), /"nowhere"/);
  await assert.rejects(runStage4(postgres, undefined as never), /SQL as a string/);
});

test('runRollout still returns its four rows', async () => {
  assert.deepEqual((await runRollout(postgres)).map(Object.values), [
    ['before', '✗ old prices', 'B fails', 'A fails', 'B fails'],
    ['tokens are sent', '✗ old prices', '✗ old prices', '✗ old prices', '✗ old prices'],
    ['tokens are checked', '✗ old prices', '✗ old prices', '✗ old prices', '✓ refused'],
    ['UPDATE is revoked', 'B fails', 'A fails', 'B fails', '✓ refused'],
  ]);
});

test("the table across stages calls the pods old and new, unless it's given names", async () => {
  const [first] = await runRollout(postgres, 'across stages');
  const columns = ['stage', 'A old, B old', 'A old, B new', 'A new, B old', 'A new, B new'];
  assert.deepEqual(Object.keys(first), columns);
});

test('after a script has changed only prices, a repair has to lower `upload`', async (t) => {
  const night = await startNight(postgres);
  t.after(night.end);
  await night.import('pod-a', 17, 'tuesday');
  await night.query('UPDATE store_catalogue SET prices = $1 WHERE store_id = 17', [monday.prices]);
  assert.equal(await night.import('pod-a', 17, 'tuesday'), 'superseded');
  await night.query('UPDATE store_catalogue SET upload = upload - 1 WHERE store_id = 17');
  assert.equal(await night.import('pod-a', 17, 'tuesday'), 'imported');
  assert.deepEqual(await pricesOf(night, 17), tuesday.prices);
});

test('after the script has run, a pod can import a file that is not the newest', async (t) => {
  const night = await startNight(postgres);
  t.after(night.end);
  await importNow(night, { ...tuesday, file: 'wednesday.csv', upload: 3 }, 17);
  assert.equal(await night.import('pod-a', 17, 'tuesday'), 'superseded');
  await night.runScript();
  assert.equal(await night.import('pod-a', 17, 'tuesday'), 'imported');
});
