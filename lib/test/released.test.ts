// The release's grades and drafts are tested in grade/ and site/.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { buildSync } from 'esbuild';
import { difference, isMatch, pick } from 'lodash';
import { parseSync } from 'oxc-parser';
import * as today from '../index';
import { Types } from '../kernel/types';
import { manifest } from '../manifest';
import { unpackRelease } from './release';

const parts = ['lib', 'package.json', 'notebooks', 'exercises', 'solutions'];
const release = unpackRelease(parts, ['node_modules']);
const read = (file: string) => readFileSync(join(release, file), 'utf8');

const outfile = join(release, 'page.cjs');
const entryPoints = [join(release, 'lib/page.ts')];
buildSync({ entryPoints, outfile, bundle: true, platform: 'node', packages: 'external' });
const released = require(outfile);

test('a cell can import every released name and type', async (t) => {
  const names = ['lib/index.ts', 'lib/page.ts', 'lib/real/index.ts']
    .flatMap((file) => parseSync(file, read(file)).module.staticExports)
    .flatMap(({ entries }) => entries.flatMap(({ exportName }) => exportName.name ?? []));
  assert.ok(['grade', 'World', 'startRedis'].every((name) => names.includes(name)));
  const types = new Types(resolve('notebooks'));
  t.after(() => types.close());
  const cell = `import { ${[...new Set(names)].join(', ')} } from '../lib';`;
  assert.deepEqual(await types.check(cell, []), []);
});

test("a released function's rows go to the lock or the storage, also by their type", async (t) => {
  const types = new Types(resolve('notebooks'));
  t.after(() => types.close());
  const cell = `
    import { AccountStory, accountWorld, runFreeze, runOrdering } from '../lib';
    const options = { storage: 'NONE' } as const;
    declare const frozen: Awaited<ReturnType<typeof runFreeze>>;
    const runs: { rows: readonly { to?: 'lock' | 'storage' }[] }[] = [
      runOrdering('AB', options),
      new AccountStory(options).trace(),
      accountWorld(options).trace('AB'),
      accountWorld(options).start().trace(),
      frozen,
    ];`;
  assert.deepEqual(await types.check(cell, []), []);
});

test('page.ts has its released functions, and classes have their methods', () => {
  for (const name of Object.keys(released)) {
    const current = require('../page')[name];
    assert.equal(typeof current, 'function', name);
    for (const method of Object.getOwnPropertyNames(released[name].prototype ?? {})) {
      assert.ok(method in Object(current.prototype), `${name}.${method}`);
    }
  }
});

test('runs and counts have their released fields and values', () => {
  for (const storage of ['NONE', 'WRITES_ONLY', 'READS_AND_WRITES', 'VERSION'] as const) {
    const count = released.countByListing(released.accountWorld({ storage }));
    assert.ok(isMatch(today.countByListing(today.accountWorld({ storage })), count), storage);
    for (const ordering of ['AAABBB', 'AAPBBBA', 'AAPBBABP', 'APBBAAB']) {
      const { rows, ...before } = released.runOrdering(ordering, { storage });
      const now = today.runOrdering(ordering, { storage });
      assert.deepEqual(pick(now, Object.keys(before)), before);
      const facts = (row: any) => [row.atMs, row.to, row.lost, !!row.refused, !!row.late];
      assert.deepEqual(now.rows.map(facts), rows.map(facts));
    }
  }
});

test('every released notebook has its file name and all its cell ids', () => {
  const ids = (text: string): string[] => JSON.parse(text).cells.map(({ id }: any) => id);
  const listed = manifest.flatMap(({ file, solution }) => [file, solution]);
  for (const directory of ['notebooks', 'exercises', 'solutions']) {
    for (const name of readdirSync(join(release, directory))) {
      const file = `${directory}/${name}`;
      assert.ok(listed.includes(file), file);
      assert.deepEqual(difference(ids(read(file)), ids(readFileSync(file, 'utf8'))), [], file);
    }
  }
});

for (const script of Object.keys(JSON.parse(read('package.json')).scripts)) {
  test(`npm run ${script} is still a command`, () => {
    const run = spawnSync('npm', ['run', '--silent', script, '--', '--help'], { encoding: 'utf8' });
    assert.equal(run.status, 0, run.stderr);
    assert.match(run.stdout, new RegExp(script));
  });
}
