import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { ownTmpdir } from '../test/temporary';
import { openDatabase, startPostgres } from './postgres';
import { freePort, startServer } from './server';
import { needsPostgres } from '../../test/needs';

test('a server that dies during a query says what to do', needsPostgres, async () => {
  const db = await startPostgres();
  const query = db.query('SELECT pg_sleep(60)');
  const died = assert.rejects(query, {
    message: 'PostgreSQL has ended. Run the cell that starts it again, then this one.',
  });
  await db.end();
  await died;
});

test(
  'PostgreSQL starts under a private TMPDIR, and wants its password',
  needsPostgres,
  async (t) => {
    ownTmpdir(t);
    const db = await startPostgres();
    t.after(db.end);
    const stranger = openDatabase(Object.assign(new URL(db.url), { password: 'wrong' }).href);
    await assert.rejects(stranger.query('SELECT 1'), { code: '28P01' });
    const listens = await db.query(`SELECT current_setting('listen_addresses') AS address,
    current_setting('unix_socket_directories') AS socket`);
    assert.deepEqual(listens, [{ address: '127.0.0.1', socket: '' }]);
  },
);

test('a server does not start without its own directory, so its watchdog cannot remove another one', async (t) => {
  const before = process.cwd();
  t.after(() => process.chdir(before));
  process.chdir(ownTmpdir(t));
  const env = { TMPDIR: join(process.cwd(), 'missing') };
  const start = startServer({ name: 'Redis', command: ['echo', 'Ready'], ready: /Ready/, env });
  await assert.rejects(start, /Redis didn't start.*mktemp/s);
});

test("the search for a port skips other processes' ports without running out of files", async () => {
  const taken: number[] = [];
  while (taken.length < 100) taken.push(await freePort());
  const script = `require(${JSON.stringify(require.resolve('./server'))}).freePort().then(console.log)`;
  const withFewFiles = ['-c', 'ulimit -n 64 && exec "$@"', 'sh', process.execPath, '-e', script];
  const port = Number(execFileSync('sh', withFewFiles, { encoding: 'utf8', timeout: 30_000 }));
  assert.ok(port > 20_000 && !taken.includes(port), `It chose port ${port}.`);
});

test('the error for a program that does not start quotes its last output', async () => {
  const command = ['sh', '-c', 'echo no such disk; exit 1'];
  await assert.rejects(startServer({ name: 'Redis', command, ready: /Ready/ }), {
    message: "Redis didn't start. Its last output was:\nno such disk",
  });
});
