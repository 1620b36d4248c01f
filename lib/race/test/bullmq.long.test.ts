import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { startRedis } from '../../real';
import { needsRecentRedis } from '../../test/needs';

const recipe = readFileSync('lib/race/recipes/bullmq.test.mjs', 'utf8');

let server: Awaited<ReturnType<typeof startRedis>>;
before(async () => needsRecentRedis.skip || (server = await startRedis()));
after(() => server?.end());

/** From the repository's root, `lease-lab/race` resolves through the package's own exports. */
function run(input: string) {
  const env = { TEST_REDIS_URL: server.url };
  return spawnSync(process.execPath, ['--input-type=module'], { input, env, encoding: 'utf8' });
}

test(
  'the BullMQ recipe finds the duplicate job, tells it briefly, and its fix passes',
  needsRecentRedis,
  () => {
    const { status, stdout, stderr } = run(recipe);
    assert.equal(status, 0, stdout + stderr);
    assert.match(stdout, /pause[^]*A payments: charge\(50\)[^]*→ -2[^]*B payments: charge\(50\)/);
    assert.match(stdout, /leaves out 28 of the run's 47 steps/);
    assert.match(stdout, /✓ Property "the customer pays at most once" held/);
    assert.match(stdout, /✓ Outcome "the customer pays" occurred/);
  },
);

test(
  "the recipe's fix doesn't pass if the processor throws a TypeError on every job",
  needsRecentRedis,
  () => {
    const broken = recipe.replace('job.data.amount, job.id', 'job.typo.amount');
    const { status, stdout } = run(broken.replace('upTo: 1', 'upTo: 0'));
    assert.equal(status, 1);
    assert.match(stdout, /✓ Property "the customer pays at most once" held/);
    assert.match(stdout, /✗ Outcome "the customer pays" occurred in 0 of/);
  },
);

test('the recipe names the versions that it is tested with', () => {
  for (const name of ['bullmq', 'ioredis']) {
    const { version } = JSON.parse(readFileSync(`node_modules/${name}/package.json`, 'utf8'));
    assert.ok(recipe.split('\nimport ')[0].includes(`${name}@${version}`), name);
  }
});
