import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { assertNoRace } from '..';
import { type Handles, shared } from './counter';

const folder = fs.mkdtempSync(join(tmpdir(), 'race-'));
after(() => fs.rmSync(folder, { recursive: true }));

// Like graceful-fs, this copies the functions before a search starts.
const { stat, statSync, writeFile, writeFileSync } = fs;

async function play(work: () => unknown) {
  const A = ({ counter }: Handles) => counter.add().then(work);
  const { replayed, warnings } = await assertNoRace({ shared, clients: { A }, replay: '' });
  return { returned: replayed?.returned.A, warnings: warnings.join() };
}

test('a file that a client writes ages in simulated time, however it is read', async () => {
  const file = join(folder, 'new');
  const { returned } = await play(async () => {
    await sleep(60_000);
    writeFileSync(file, '');
    await sleep(1_234);
    const handle = await fs.promises.open(file);
    const stats = [
      statSync(file),
      statSync(file, { bigint: true }),
      await promisify(stat)(file),
      await fs.promises.lstat(file),
      await handle.stat(),
    ];
    await handle.close();
    return stats.map(({ mtime }) => Date.now() - mtime.getTime());
  });
  assert.deepEqual(returned, Array(5).fill(1_234));
  assert.ok(statSync(file).mtimeMs < Date.now() + 1_000);
});

test('an asynchronous write also gets the simulated time', async () => {
  const file = join(folder, 'asynchronous');
  const { returned } = await play(async () => {
    await sleep(60_000);
    await fs.promises.writeFile(file, '');
    await sleep(5);
    return Date.now() - statSync(file).mtimeMs;
  });
  assert.equal(returned, 5);
});

test('an older file keeps its age, and reading it causes no warning', async () => {
  const file = join(folder, 'old');
  writeFileSync(file, '');
  fs.utimesSync(file, new Date(), new Date(Date.now() - 3_600_000));
  const { returned, warnings } = await play(async () => {
    await fs.promises.readFile(file);
    await assert.rejects(promisify(stat)(join(folder, 'missing')), { code: 'ENOENT' });
    return Math.round((Date.now() - statSync(file).mtimeMs) / 60_000);
  });
  assert.deepEqual([returned, warnings], [60, '']);
});

test('a time that a client sets is read back unchanged', async () => {
  const { returned } = await play(() =>
    [Date.now() + 5_000, Date.UTC(2020, 0)].map((ms) => {
      fs.utimesSync(folder, new Date(ms), new Date(ms));
      return statSync(folder).mtimeMs - ms;
    }),
  );
  assert.deepEqual(returned, [0, 0]);
});

test('the result warns about every way of writing files', async () => {
  const file = join(folder, 'written');
  const writes = [
    () => writeFileSync(file, 'text'),
    () => fs.promises.appendFile(file, 'text'),
    () => promisify(writeFile)(file, 'text'),
    () => promisify(fs.rename)(file, `${file}2`),
    () => fs.rmSync(`${file}2`),
    () => fs.promises.mkdir(file),
    () => fs.mkdtempSync(join(file, 'temporary')),
    () => fs.cpSync(file, `${file}3`, { recursive: true }),
    () => fs.cpSync(__filename, join(folder, 'old')),
  ];
  for (const write of writes) {
    assert.match((await play(write)).warnings, /does not schedule file operations/, `${write}`);
  }
});
