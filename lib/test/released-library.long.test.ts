// The release's grades and drafts are tested in grade/ and site/.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, test } from 'node:test';
import { buildSync } from 'esbuild';
import { difference, intersection, isMatch, pick } from 'lodash';
import { parseSync } from 'oxc-parser';
import * as today from '../index';
import { Types } from '../kernel/compiler/types';
import { manifest } from '../manifest';
import { needsHistory, RECENT_RELEASES, unpackRelease } from './release';
import { shipped } from './shipped';

/** These cells held side topics, or answers to what is now a task or a puzzle. A learner's edits to them survive an update, and their ids are never reused. */
const REMOVED_CELLS: Record<string, string[]> = {
  'notebooks/06-every-ordering.ipynb': [
    'ts-const-fine-words-filter-word-outcome-wor',
    'md-does-it-hold-for-more-pauses',
    'ts-import-accountworld-chart-countbylisting',
  ],
  'notebooks/07-model-a-race.ipynb': ['ts-const-crowd-world-any-lastticket-letters'],
  'notebooks/09-redis-locks.ipynb': ['ts-delex'],
  'notebooks/11-the-debate.ipynb': ['ts-explore-add-mark-read-write', 'ts-confirming-the-leader'],
  'notebooks/12-where-tokens-come-from.ipynb': [
    'md-a-busy-row',
    'ts-const-busy-await-db-connect',
    'md-so-lock-the-row-first-and-then-look-at-t',
    'ts-datatable',
    'md-the-first-nine-grants-go-well-so-a-short',
    'ts-await-db-query-create-sequence-tokens',
  ],
  // These cells are in lesson 23.
  'notebooks/13-choosing.ipynb': [
    'md-half-finished-job',
    'ts-bad-bonus',
    'md-task-bonus',
    'ts-task-bonus',
    'md-answer-bonus',
  ],
  'notebooks/14-one-importer-per-store.ipynb': ['ts-const-shop-await-createshop-db'],
  'notebooks/16-races-from-the-field.ipynb': [
    'ts-explore-letters-e-1-t-1-r-1-start-leader',
    'md-whose-lock-am-i-touching',
    'ts-explore-letters-a-2-b-2-heartbeats-start',
    'md-etcd-two-holders',
    'ts-explore-letters-a-1-b-1-r-1-a-b-lock-r-a',
    'md-am-i-allowed-to-work-now',
    'ts-explore-letters-t-1-a-1-b-2-a-complete-b',
    'md-who-remembers',
    'ts-explore-letters-a-2-b-2-t-1-a-b-create-t',
    'md-bookkeeper-an-entry-that-isn-t-in-the-lo',
    'ts-explore-letters-a-1-b-2-p-1-a-b-a-heartb',
  ],
  'notebooks/19-a-complete-lock.ipynb': [
    'ts-redis-lock',
    'md-waiting',
    'ts-wait-for-lock',
    'md-testing-the-wait',
    'ts-test-the-wait',
    'ts-with-lock',
    'ts-the-signal',
    'ts-finally',
    'md-recipe-for-postgresql',
    'ts-postgres-lock',
    'md-using-postgresql',
  ],
};

describe('the released library and notebooks', needsHistory, () => {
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

  test('a cell that uses something deprecated gets no diagnostic', async (t) => {
    const types = new Types(resolve('notebooks'));
    t.after(() => types.close());
    const cell = `
    import { type Database, runRollout, type World } from '../lib';
    declare const db: Database;
    declare const world: World<number>;
    await runRollout(db);
    world.always;
    function* answer(): Steps {}`;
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

  test('every released notebook has its file name, and all its cell ids except those removed on purpose', () => {
    const ids = (text: string): string[] => JSON.parse(text).cells.map(({ id }: any) => id);
    const listed = manifest.flatMap(({ file, solution }) => [file, solution]);
    const recent = RECENT_RELEASES.map((commit) =>
      unpackRelease(['notebooks', 'exercises', 'solutions'], [], commit),
    );
    for (const folder of [release, ...recent]) {
      for (const directory of ['notebooks', 'exercises', 'solutions']) {
        for (const name of readdirSync(join(folder, directory))) {
          if (!name.endsWith('.ipynb')) continue;
          const file = `${directory}/${name}`;
          const before = ids(readFileSync(join(folder, file), 'utf8'));
          const now = ids(shipped(file));
          const removed = REMOVED_CELLS[file] ?? [];
          assert.ok(listed.includes(file), file);
          assert.deepEqual(difference(before, now, removed), [], file);
          assert.deepEqual(intersection(now, removed), [], file);
        }
      }
    }
  });
});
