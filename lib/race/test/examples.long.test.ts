// The test files that the README and lesson 17 tell readers to save.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { startRedis } from '../../real';

const FUNCTION = /^async function [^]*?^}/m;

const blocks = (markdown: string, language: string) =>
  markdown
    .split(`\`\`\`${language}\n`)
    .slice(1)
    .map((rest) => rest.split('\n```')[0]);

/** From the repository's root, `lease-lab/race` resolves through the package's own exports. */
function run(input: string, env = {}) {
  return spawnSync(process.execPath, ['--input-type=module'], { input, env, encoding: 'utf8' });
}

test("the README's test fails and then passes, with the output that it shows", () => {
  const readme = readFileSync('lib/race/README.md', 'utf8');
  const [file, fix] = blocks(readme, 'js');
  const runs = [run(file), run(file.replace(FUNCTION, fix))];
  assert.deepEqual(
    runs.map(({ status }) => status),
    [1, 0],
  );
  const outputs = blocks(readme, 'text');
  runs.forEach(({ stdout }, i) => {
    for (const line of outputs[i].split('\n')) assert.ok(stdout.includes(line), stdout);
  });
});

test("lesson 17's test fails until it uses INCRBY", async (t) => {
  const server = await startRedis();
  t.after(() => server.end());
  const { cells } = JSON.parse(readFileSync('notebooks/17-test-the-code-you-ship.ipynb', 'utf8'));
  const [file] = blocks(cells.at(-1).source.join(''), 'js');
  const env = { TEST_REDIS_URL: server.url };
  assert.match(run(file, env).stdout, /✗ Property "no deposit is lost"/);
  const fix = "const deposit = (redis, amount) => redis.incrby('balance', amount);";
  assert.equal(run(file.replace(FUNCTION, fix), env).status, 0);
});
