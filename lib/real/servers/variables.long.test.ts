// Starts each server in a shell that is set up for the learner's own servers at work.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { Client } from 'pg';
import { onPostgres, race } from '../../race';
import {
  needsEtcd,
  needsKubernetes,
  needsLibfaketime,
  needsPostgres,
  needsZooKeeper,
} from '../../test/needs';
import { runFreeze } from '../importer';
import { startEtcd } from './etcd';
import { startKubernetes } from './kubernetes';
import { startPostgres } from './postgres';
import { startRedisWithClock } from './redis';
import { freePort } from './server';
import { startZooKeeper } from './zookeeper';

function setVariables(t: TestContext, variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) {
    const before = process.env[name];
    process.env[name] = value;
    t.after(() => {
      if (before === undefined) delete process.env[name];
      else process.env[name] = before;
    });
  }
}

const raceOn = (url: string) =>
  race({
    shared: { db: onPostgres(url, 'SELECT 1') },
    clients: { A: ({ db }) => db.query('SELECT 1') },
    atEnd: { 'the client has finished': () => true },
  });

const FOR_POSTGRES = {
  PGSSLMODE: 'require',
  PGSSLNEGOTIATION: 'direct',
  PGOPTIONS: '-c search_path=work -c default_transaction_read_only=on',
  PGAPPNAME: 'work',
  PGREPLICATION: 'database',
  PGCLIENT_ENCODING: 'latin1',
  PGCLIENTENCODING: 'LATIN1',
  PGDATESTYLE: 'German',
  PGTZ: 'Asia/Tokyo',
  PGPORT: 'none',
  PGUSER: 'work',
  PGPASSWORD: 'work',
  PGDATABASE: 'work',
  PGDATA: 'missing',
};

test('PostgreSQL, its clients and its pods ignore the variables', needsPostgres, async (t) => {
  setVariables(t, FOR_POSTGRES);
  const db = await startPostgres();
  t.after(db.end);
  await db.query('CREATE TABLE words (word text)');
  const sql = `SELECT $1::text AS word, '2026-01-02'::date::text AS day, current_schema() AS schema,
    current_setting('application_name') = 'work' AS "isWork"`;
  const expected = [{ word: 'é€', day: '2026-01-02', schema: 'public', isWork: false }];
  assert.deepEqual(await db.query(sql, ['é€']), expected);

  // Lessons 18 and 19 give the URL to clients of their own.
  const client = new Client(db.url).on('error', () => {});
  await client.connect();
  assert.deepEqual((await client.query(sql, ['é€'])).rows, expected);
  await client.end();
  assert.equal((await raceOn(db.url)).orderings, 1);
  assert.equal((await runFreeze(db)).file, 'tuesday.csv');
});

test("race still follows PGSSLMODE on the learner's own server", needsPostgres, async (t) => {
  setVariables(t, { PGSSLMODE: 'require' });
  const db = await startPostgres();
  t.after(db.end);
  await assert.rejects(raceOn(db.url.split('?')[0]), /does not support SSL/);
});

test('etcd ignores the variables', needsEtcd, async (t) => {
  setVariables(t, { ETCD_NAME: 'work', ETCD_MAX_REQUEST_BYTES: '1' });
  const etcd = await startEtcd();
  t.after(etcd.end);
  assert.equal((await etcd.send('lease/grant', { TTL: 10 })).TTL, '10');
});

test('ZooKeeper ignores the options for Java', needsZooKeeper, async (t) => {
  const agent = '-javaagent:missing.jar';
  setVariables(t, { JAVA_TOOL_OPTIONS: agent, JDK_JAVA_OPTIONS: agent, _JAVA_OPTIONS: '-Xms2g' });
  const zooKeeper = await startZooKeeper();
  t.after(zooKeeper.end);
  assert.equal((await zooKeeper.createSequential('/lock/a-')).path, '/lock/a-0000000000');
});

test("a Redis server's clock ignores the settings of libfaketime", needsLibfaketime, async (t) => {
  setVariables(t, { FAKETIME: '2020-01-01 00:00:00' });
  const redis = await startRedisWithClock();
  t.after(redis.end);
  await redis.send('SET', 'lock', 'a1', 'PX', 60_000);
  await redis.jumpClock(120_000);
  assert.equal(await redis.send('GET', 'lock'), null);
});

test('kube-apiserver ignores the variables, and any proxy', needsKubernetes, async (t) => {
  // The program is downloaded first, because a download has to use the real proxy.
  await (await startKubernetes()).end();
  const proxy = `http://127.0.0.1:${await freePort()}`;
  setVariables(t, {
    ETCD_NAME: 'work',
    KUBECONFIG: 'missing',
    HTTP_PROXY: proxy,
    https_proxy: proxy,
  });
  const kubernetes = await startKubernetes();
  t.after(kubernetes.end);
  assert.equal((await kubernetes.send('GET', '/version')).status, 200);
});
