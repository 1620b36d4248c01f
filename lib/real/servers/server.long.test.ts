import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { needsAll, needsPostgres, needsRecentRedis } from '../../test/needs';
import { processes } from '../test/processes';
import { ownTmpdir } from '../test/temporary';
import { createPrivateDirectory } from './server';

test(
  'killing the parent leaves no process, directory or shared memory, even of frozen servers',
  needsAll(needsPostgres, needsRecentRedis),
  async () => {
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
  },
);

test("a server's directory is removed even if all its processes get SIGTERM, as from VS Code", async (t) => {
  const folder = ownTmpdir(t);
  await createPrivateDirectory('a test');
  const own = () => processes().filter(({ tmpdir }) => tmpdir === folder);
  const started = () => own().filter(({ command }) => !command.includes('processes.py'));
  while (!started().some(({ command }) => command === 'cat')) await setTimeout(10);
  const all = started();
  // The watchdog goes first, because it would otherwise see the others end and might finish in time.
  for (const { pid } of all.sort((a, b) => b.command.length - a.command.length)) process.kill(pid);
  while (started().length > 0) await setTimeout(100);
  assert.deepEqual(readdirSync(folder), []);
});
