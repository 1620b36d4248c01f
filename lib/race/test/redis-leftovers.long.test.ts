// A search whose process is killed leaves its keys behind, and the next search is refused.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { after, before, test } from 'node:test';
import { Redis } from 'ioredis';
import { assertNoRace, onRedis } from '..';
import { startRedis } from '../../real';
import { requireProgram } from '../../real/servers/programs';

let server: Awaited<ReturnType<typeof startRedis>>;
before(async () => (server = await startRedis()));
after(() => server.end());

const search = (url: string) =>
  assertNoRace({ shared: { redis: onRedis(url) }, clients: { A: ({ redis }) => redis.incr('n') } });

const refusalOf = (url: string): Promise<string> =>
  search(url).then(
    () => assert.fail('The database was accepted.'),
    (error: Error) => error.message,
  );

/** Runs the commands that a message suggests, as a user would, and returns their output. */
async function follow(message: string, password: string): Promise<string[]> {
  const env = { PATH: dirname(await requireProgram('redis')) + delimiter + process.env.PATH };
  return message.match(/(?<=^ +)redis-cli .*/gm)!.map((command) => {
    const { stdout } = spawnSync(command, { shell: true, env, input: `${password}\n` });
    return String(stdout);
  });
}

test("the refusal names a killed search's keys, and its commands list and remove only those", async () => {
  const url = `${server.url}/4`;
  const { password } = new URL(url);
  const killed = `const { onRedis, race } = require('lease-lab/race');
    const A = ({ redis }) => redis.mset('lock', 1, 'balance', 2).then(() => process.exit(7));
    race({ shared: { redis: onRedis('${url}') }, clients: { A } });`;
  assert.equal(spawnSync(process.execPath, { input: killed }).status, 7);
  await server.send('SET', 'precious', 1);

  const message = await refusalOf(url);
  assert.match(message, /Database 4 .* has 2 keys: "balance" and "lock"\./);
  assert.match(message, /If the keys are anybody's data, leave them/);
  assert.match(message, /left over from an earlier search.*pass the test's signal/s);
  assert.ok(!message.includes(password));
  const [listed, removed] = await follow(message, password);
  assert.deepEqual(listed.match(/balance|lock|precious/g)?.sort(), ['balance', 'lock']);
  assert.match(removed, /OK/);
  await search(url);
  assert.equal(await server.send('GETDEL', 'precious'), '1');
});

test('the commands work for a user whose name needs quotes, with options in the query', async () => {
  await server.send('ACL', 'SETUSER', "o'neil", 'on', '>hidden', '~*', '+@all');
  const url = `redis://${new URL(server.url).host}?db=5&username=o'neil&password=hidden`;
  const redis = new Redis(url);
  await redis.set('lock', 1).finally(() => redis.disconnect());
  const message = await refusalOf(url);
  assert.ok(!message.includes('hidden'));
  await follow(message, 'hidden');
  await search(url);
});

test('the refusal shows only a few names, and none of them can control the terminal', async () => {
  const redis = new Redis(`${server.url}/6`);
  const keys = Array.from({ length: 50 }, (_, i) => `"\u001b[2J\n\u202e\u009b${i}`.repeat(99));
  await redis.mset(keys.flatMap((key) => [key, 1])).finally(() => redis.disconnect());
  const [firstLine] = (await refusalOf(`${server.url}/6`)).split('\n');
  assert.match(firstLine, /has 50 keys, including ("\\"[^]+?…"(, | and |\.)){5} race needs/);
  assert.doesNotMatch(firstLine, /\p{C}/u);
  assert.ok(firstLine.length < 1000, firstLine);
});
