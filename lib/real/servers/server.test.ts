import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { processes } from '../test/processes';
import { ownTmpdir } from '../test/temporary';
import { openDatabase, startPostgres } from './postgres';
import { startServer } from './server';

test('killing the parent leaves no process, directory or shared memory, even of frozen servers', async () => {
  const folder = mkdtempSync('/tmp/everything-');
  chmodSync(folder, 0o711);
  const parent = spawn(process.execPath, [join(__dirname, '../test', 'everything.js')], {
    detached: true,
    env: { ...process.env, TMPDIR: folder },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(parent.stdout, 'readable');
  const sharedMemory = String(parent.stdout.read()).trim();
  const left = () => ({
    processes: processes().filter(({ tmpdir }) => tmpdir === folder),
    folders: readdirSync(folder),
    sharedMemory: execFileSync('ipcs', ['-m'], { encoding: 'utf8' })
      .split('\n')
      .filter((line) => line.split(/\s+/)[1] === sharedMemory),
  });
  const before = left();
  assert.ok(before.processes.length > 7 && before.folders.length > 7, JSON.stringify(before));
  assert.equal(before.sharedMemory.length, 1);

  process.kill(-parent.pid!, 'SIGKILL');
  while (Object.values(left()).flat().length > 0) await setTimeout(100);
  rmSync(folder, { recursive: true });
});

test('a server that dies during a query says what to do', async () => {
  const db = await startPostgres();
  const query = db.query('SELECT pg_sleep(60)');
  const died = assert.rejects(query, {
    message: 'PostgreSQL has ended. Run the cell that starts it again, then this one.',
  });
  await db.end();
  await died;
});

test('PostgreSQL starts under a private TMPDIR, and wants its password', async (t) => {
  ownTmpdir(t);
  const db = await startPostgres();
  t.after(db.end);
  const stranger = openDatabase(Object.assign(new URL(db.url), { password: 'wrong' }).href);
  await assert.rejects(stranger.query('SELECT 1'), { code: '28P01' });
  const listens = await db.query(`SELECT current_setting('listen_addresses') AS address,
    current_setting('unix_socket_directories') AS socket`);
  assert.deepEqual(listens, [{ address: '127.0.0.1', socket: '' }]);
});

test('a server does not start without its own directory, so its watchdog cannot remove another one', async (t) => {
  const before = process.cwd();
  t.after(() => process.chdir(before));
  process.chdir(ownTmpdir(t));
  const env = { TMPDIR: join(process.cwd(), 'missing') };
  const start = startServer({ name: 'Redis', command: ['echo', 'Ready'], ready: /Ready/, env });
  await assert.rejects(start, /Redis didn't start.*mktemp/s);
});

test('the error for a program that does not start quotes its last output', async () => {
  const command = ['sh', '-c', 'echo no such disk; exit 1'];
  await assert.rejects(startServer({ name: 'Redis', command, ready: /Ready/ }), {
    message: "Redis didn't start. Its last output was:\nno such disk",
  });
});
