import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { Mutex } from 'redis-semaphore';
import { assertNoRace, onRedis, race, type RaceOptions } from '..';
import { startRedis } from '../../real';

type Shared = { redis: ReturnType<typeof onRedis<Redis>> };
type Handles = { redis: Redis };

let server: Awaited<ReturnType<typeof startRedis>>;
let shared: Shared;
before(async () => {
  server = await startRedis();
  shared = { redis: onRedis(server.url) };
});
after(() => server.end());

const twice = (A: (handles: Handles) => unknown) => ({ shared, clients: { A, B: A } });
const atEnd = { 'nothing is lost': async ({ redis }: Handles) => (await redis.get('n')) === '2' };
const increment = async ({ redis }: Handles) => redis.set('n', Number(await redis.get('n')) + 1);

async function returnedBy(
  A: (handles: Handles) => unknown,
  more: Partial<RaceOptions<Shared>> = {},
) {
  const { replayed } = await assertNoRace({ shared, clients: { A }, replay: '', ...more });
  return replayed?.returned.A;
}

test('GET, then SET loses an update in 4 of 6 orderings, and the database is left empty', async () => {
  const result = await race({ ...twice(increment), atEnd, countAll: true });
  assert.deepEqual([result.violations, result.orderings], [4, 6]);
  assert.match(`${result}`, /A redis: GET n → null/);
  assert.equal(await server.send('DBSIZE'), 0);
});

test('a non-breaking space in a script is named, with and without race', async () => {
  const script = 'return\u00a01';
  const named = /a non-breaking space.*`return<U\+00A0>1`/;
  await assert.rejects(server.send('eval', script, 0), named);
  await assert.rejects(server.send('SCRIPT', 'LOAD', script), named);
  assert.equal(await server.send('EVAL', "return 'a\u00a0b'", 0), 'a\u00a0b');
  assert.match(`${await race(twice(({ redis }) => redis.eval(script, 0)))}`, named);
  const caught = twice(({ redis }) => redis.script('LOAD', script).catch(() => null));
  assert.match(`${await race(caught)}`, named);
});

test('a transaction is one step, and the commands of a connection keep their order', async () => {
  const clients: [(handles: Handles) => unknown, number][] = [
    [({ redis }) => redis.multi().incr('a').incr('b').exec(), 2],
    [({ redis }) => redis.pipeline().incr('a').incr('b').exec(), 6],
    [({ redis }) => Promise.all([redis.incr('a'), redis.incr('b')]), 6],
    [({ redis }) => Promise.all([redis.incr('a'), redis.duplicate().incr('b')]), 24],
  ];
  for (const [client, orderings] of clients) {
    assert.equal((await assertNoRace(twice(client))).orderings, orderings, `${client}`);
  }
});

test('replies and errors are those of a plain ioredis client', async () => {
  const message = (error: Error) => error.message;
  const session = async ({ redis }: Handles) => {
    redis.defineCommand('twice', { numberOfKeys: 1, lua: 'return {KEYS[1], ARGV[1] * 2}' });
    const script = Reflect.get(redis, 'twice').bind(redis);
    return [
      redis instanceof Redis,
      await redis.hset('h', { a: 1, b: 'ü' }),
      await redis.hgetall('h'),
      await redis.set('b', Buffer.from([255, 0]), 'EX', 100),
      await redis.getBuffer('b'),
      await redis.incr('h').catch(message),
      await redis.set('k', 1, 'PX', -1).catch(message),
      await redis.call('expire').catch(message),
      (await redis.multi().hgetall('h').incr('h').exec())?.map(
        ([error, value]) => error?.message ?? value,
      ),
      await redis.multi().call('nonsense').exec().catch(message),
      await redis.pipeline().get('none').hgetall('h').exec(),
      [await redis.multi({ pipeline: false }), await redis.incr('n'), await redis.exec()],
      [await redis.multi({ pipeline: false }), await redis.incr('n'), await redis.discard()],
      await redis.eval("local a = 1\nredis.call('incr', 'h')\nreturn a", 0).catch(message),
      await redis.eval("\n\nerror('no')", 0).catch(message),
      await redis.eval('return 1 +', 0).catch(message),
      await redis.eval('return 1', 1).catch(message),
      await redis.eval("return redis.error_reply('MY error')", 0).catch(message),
      await redis.eval(
        "return {redis.pcall('incr', 'h').err, false, true, {ok = 'x'}, #ARGV}",
        0,
        1,
      ),
      await redis.eval('-- nothing', 0),
      await redis.call('eval_ro', "return redis.call('ttl', 'b')", 0),
      await redis.eval("#!lua flags=no-writes\nredis.call('del', 'b')", 0).catch(message),
      await redis.rpush('long', ...Array.from({ length: 9000 }, (_, index) => index)),
      await redis.xgroup('CREATE', 's', 'g', '$', 'MKSTREAM'),
      await redis.xadd('h', '*', 'a', 1).catch(message),
      await redis.blpop('long', -1).catch(message),
      await redis.multi().blpop('none', 0).exec(),
      [await script('k', 2), await script('k', 3), await redis.get('n')],
    ];
  };
  const plain = new Redis(`${server.url}/1`);
  const expected = await session({ redis: plain }).finally(() => plain.disconnect());
  assert.deepEqual(await returnedBy(session), expected);
});

test('keys expire in simulated time, to the millisecond, however the expiry was set', async () => {
  const ways: ((redis: Redis) => unknown)[] = [
    (redis) => redis.set('k', 1, 'PX', 2),
    (redis) => redis.psetex('k', 2, 1),
    (redis) => redis.multi().set('k', 1).pexpire('k', 2).exec(),
    (redis) => redis.pipeline().set('k', 1, 'PX', 1).pexpire('k', 2, 'GT').exec(),
    (redis) => redis.pipeline().set('old', 1, 'PX', 2).rename('old', 'k').exec(),
    (redis) => redis.eval("redis.call('set', 'k', 1, ARGV[1], 2)", 0, 'px'),
  ];
  for (const set of ways) {
    const seen = await returnedBy(async ({ redis }) => {
      await set(redis);
      await sleep(1);
      const left = new Set();
      for (let i = 0; i < 50; i += 1) left.add(await redis.pttl('k'));
      left.add(await redis.eval("return redis.call('pttl', 'k')", 0));
      await sleep(1);
      return [...left, await redis.get('k')];
    });
    assert.deepEqual(seen, [1, null], `${set}`);
  }
});

test('WATCH makes the increment safe, also on a key that expires', async () => {
  const { sometimes, orderings } = await assertNoRace({
    ...twice(async ({ redis }) => {
      for (let tries = 1; ; tries += 1) {
        await redis.watch('n');
        const n = Number(await redis.get('n'));
        if (
          await redis
            .multi()
            .set('n', n + 1, 'PX', 5)
            .exec()
        )
          return tries;
      }
    }),
    shared: { redis: onRedis(server.url, (redis) => redis.set('n', 0, 'PX', 5)) },
    atEnd,
    sometimes: { 'no retry': (_, { returned }) => returned.A === 1 && returned.B === 1 },
  });
  assert.deepEqual([sometimes['no retry'], orderings], [2, 20]);
});

test('WATCH notices the same value and an expiry, but not time or other keys', async () => {
  const cases: [(redis: Redis) => unknown, boolean][] = [
    [(redis) => redis.set('k', 1, 'KEEPTTL'), false],
    [() => sleep(10), false],
    [() => sleep(9), true],
    [(redis) => redis.set('other', 1, 'PX', 5), true],
    [(redis) => redis.pttl('k'), true],
    [(redis) => redis.pexpire('k', 5, 'GT'), true],
    [(redis) => redis.pexpire('k', 5, 'LT'), false],
    [(redis) => redis.pipeline().del('k').unwatch().exec(), true],
  ];
  for (const [meanwhile, commits] of cases) {
    const result = await returnedBy(async ({ redis }) => {
      await redis.set('k', 1, 'PX', 10);
      await redis.watch('k');
      await meanwhile(redis);
      return redis.multi().del('k').exec();
    });
    assert.equal(result !== null, commits, `${meanwhile}`);
  }
});

test("each run starts without scripts, and the server's cache is left alone", async () => {
  const sha = await server.send('SCRIPT', 'LOAD', 'return 1');
  const { warnings } = await assertNoRace({
    ...twice(({ redis }) =>
      redis.evalsha(sha, 0).catch(() => redis.eval('return 1', 0).then(() => 'cold')),
    ),
    atEnd: { cold: (_, { returned }) => Object.values(returned).includes('cold') },
    sometimes: { warm: (_, { returned }) => returned.B === 1 },
  });
  assert.deepEqual([warnings, await server.send('SCRIPT', 'EXISTS', sha)], [[], [1]]);
});

test('a lock from npm holds until one pause is allowed', async () => {
  const options = twice(async ({ redis }) => {
    const mutex = new Mutex(redis, 'account', { lockTimeout: 1000, refreshInterval: 0 });
    await mutex.acquire();
    await increment({ redis });
    await mutex.release();
  });
  assert.ok((await assertNoRace({ ...options, atEnd })).exhausted);
  const { counterexample } = await race({ ...options, atEnd, faults: { pauses: [1000] } });
  assert.match(counterexample!.ordering, /^A+PB/);
});

test("a database that isn't empty is refused, and keeps its keys", async () => {
  await server.send('SET', 'precious', '1');
  await assert.rejects(race(twice(increment)), /Database 0 .* has 1 key/);
  const inDatabase = (db: number) => ({
    ...twice(increment),
    shared: { redis: onRedis(`${server.url}/${db}`) },
  });
  await assertNoRace(inDatabase(2));
  await assert.rejects(race(inDatabase(99)), /DB index is out of range/);
  assert.equal(await server.send('GETDEL', 'precious'), '1');
});

test('keys that somebody else writes in mid-search end it, and are kept', async () => {
  const write = async () => {
    await server.send('SET', 'order', '1');
    await server.send('SET', 'lock', '1', 'EX', '3600');
  };
  let written: Promise<void>;
  const search = race({
    ...twice(async ({ redis }) => {
      await redis.eval("redis.call('set', 'com' .. 'puted' .. string.char(255), 1)", 0);
      await sleep(7_200_000);
      await increment({ redis });
    }),
    invariants: { write: () => (written ??= write()).then(() => true) },
  });
  await assert.rejects(search, /Somebody else .* '(order|lock)'/);
  const seconds = await server.send('TTL', 'lock');
  assert.deepEqual(
    [await server.send('DEL', 'order', 'lock'), await server.send('DBSIZE')],
    [2, 0],
  );
  assert.ok(seconds > 3000 && seconds <= 3600, `${seconds}`);
});

test('there is no default address, and one database serves one search', async () => {
  for (const url of [undefined, '', 'redis://', '6379', 'postgres://example.invalid/db']) {
    assert.throws(() => onRedis(url as string), /needs the URL/);
  }
  assert.throws(() => onRedis(`${server.url}/test`), /number, not 'test'/);
  const both = { ...shared, again: onRedis(server.url) };
  await assert.rejects(race({ ...twice(increment), shared: both }), /in use by another race/);
  const wrong = Object.assign(new URL(server.url), { password: 'secret' }).href;
  await assert.rejects(
    race({ ...twice(increment), shared: { redis: onRedis(wrong) } }),
    (error: Error) => /WRONGPASS/.test(error.message) && !error.message.includes('secret'),
  );
});

test("what isn't supported is refused by name, even if the client catches everything", async (context) => {
  const cases: [(redis: Redis) => Promise<unknown>, RegExp][] = [
    [(redis) => redis.xread('BLOCK', 0, 'STREAMS', 's', '$'), /XREAD BLOCK, which blocks/],
    [
      (redis) => redis.call('xreadgroup', 'GROUP', 'g', 'c', 'CLAIM', 9, 'STREAMS', 's', '>'),
      /CLAIM/,
    ],
    [(redis) => redis.xpending('s', 'g', '-', '+', 1), /XPENDING with a range, .* own clock/],
    [(redis) => redis.xautoclaim('s', 'g', 'c', 9, 0), /XAUTOCLAIM/],
    [(redis) => redis.xinfo('CONSUMERS', 's', 'g'), /XINFO CONSUMERS/],
    [(redis) => redis.xinfo('STREAM', 's', 'FULL'), /XINFO FULL/],
    [
      (redis) => redis.call('xadd', 's', 'MAXLEN', '~', 5, 'IDMPAUTO', 'p', '*', 'a', 1),
      /IDMPAUTO/,
    ],
    [(redis) => redis.object('IDLETIME', 'k'), /OBJECT IDLETIME/],
    [(redis) => redis.eval("redis.pcall('object', 'idle' .. 'time', 'k')", 0), /OBJECT IDLETIME/],
    [(redis) => redis.eval("pcall(redis.call, 'flush' .. 'all')", 0), /FLUSHALL/],
    [(redis) => redis.multi().eval("redis.call('spop', 'k')", 0).set('k', 1).exec(), /SPOP/],
    [
      (redis) => redis.eval("redis.call('set', 'k', 1) redis.call('copy', 'k', 'k', 'db', 3)", 0),
      /COPY DB/,
    ],
    [(redis) => redis.subscribe('k'), /SUBSCRIBE/],
    [(redis) => redis.set('k', 1, 'PXAT', 5), /SET PXAT/],
    [(redis) => redis.multi().select(1).exec(), /SELECT/],
    [(redis) => redis.flushall(), /FLUSHALL/],
    [(redis) => redis.eval('redis.call(ARGV[1])', 0, 'flushall'), /FLUSHALL/],
    [(redis) => redis.eval("local name = 'select' redis.call(name, 1)", 0), /SELECT/],
    [(redis) => redis.eval("redis.call('set', 'k', 1, ARGV[1], 5)", 0, 'pxat'), /SET PXAT/],
    [() => server.send('PING'), /A writes to a connection of its own/],
  ];
  const other = new Redis(`${server.url}/3`);
  context.after(() => other.disconnect());
  await other.set('precious', 1);
  for (const [use, reason] of cases) {
    await assert.rejects(race(twice(({ redis }) => use(redis).catch(() => {}))), reason);
    assert.deepEqual(await server.send('KEYS', '*'), [], `${use}`);
  }
  assert.deepEqual(await other.keys('*'), ['precious']);
});

test('a server that dies ends the search, and is no pass', async () => {
  const doomed = await startRedis('doomed');
  const search = race({
    ...twice((handles) => increment(handles).catch(() => {})),
    shared: { redis: onRedis(doomed.url) },
    invariants: { kill: () => doomed.end().then(() => true) },
  });
  await assert.rejects(search, /failed in mid-search/);
});

test('a report shows leases, a rejected SET NX and the last write, and mutes NOSCRIPT', async () => {
  const client = async (handles: Handles) => {
    const mutex = new Mutex(handles.redis, 'n', { lockTimeout: 1000, refreshInterval: 0 });
    await mutex.acquire();
    await increment(handles);
    await mutex.release();
  };
  const faults = { pauses: [1000] };
  const result = await race({ ...twice(client), atEnd, faults, replay: 'AABPBBBBBBAA' });
  const { steps, evidence } = result.counterexample!;
  assert.deepEqual(
    steps.flatMap(({ locks = [] }, index) =>
      locks.map(({ holder, change, expiresAtMs }) => [index, holder, change, expiresAtMs]),
    ),
    [
      [0, 'A', 'acquired', 1000],
      [3, 'A', 'expired', 1000],
      [5, 'B', 'acquired', 2000],
      [9, 'B', 'ended', 2000],
    ],
  );
  assert.deepEqual(evidence?.lastWrite, { step: 10, resource: 'redis', name: 'n' });
  assert.match(`${result}`, /NX → null \(rejected\)/);
  assert.match(`${result}`, /redis replied to "GET n" with '1'\.$/);
  assert.doesNotMatch(`${result}`, /NOSCRIPT/);
});

test('a renewal keeps the holder, and a NOSCRIPT that is not retried stays an error', async () => {
  const A = async ({ redis }: Handles) => {
    await redis.set('lock', 'A', 'PX', 100);
    await redis.pexpire('lock', 500);
    await redis.evalsha('a'.repeat(40), 0);
  };
  const text = `${await race({ shared, clients: { A } })}`;
  assert.match(text, /PEXPIRE lock 500 → 1 \(A's lease now lasts until 500 ms\)/);
  assert.match(text, /→ NOSCRIPT.*\n +↑ A throws after this step\./);
});

test('a trace names a script after defineCommand or the comment on its first line', async () => {
  const acquire = '-- acquire\nreturn 1';
  const A = async ({ redis }: Handles) => {
    redis.defineCommand('release', { numberOfKeys: 0, lua: '-- ignored\nreturn 2' });
    const release = Reflect.get(redis, 'release').bind(redis);
    await release();
    await release();
    await redis.evalsha(String(await redis.script('LOAD', acquire)), 0);
    await redis
      .multi()
      .eval('#!lua\n-- renew\nreturn 3', 0, Buffer.from([255, 1]))
      .exec();
    await redis.eval('--[[ A block comment is no name. ]] return 4', 0);
  };
  const { replayed } = await race({ shared, clients: { A }, replay: '' });
  const requests = replayed!.steps.map(({ request }) => request);
  assert.match(requests.pop()!, /^EVAL ‹script [\da-f]{4}› 0$/);
  assert.deepEqual(requests.toSpliced(2, 1), [
    'EVAL ‹script release› 0',
    'EVALSHA ‹script release› 0',
    'EVALSHA ‹script acquire› 0',
    'MULTI; EVAL ‹script renew› 0 ‹2 bytes›; EXEC',
  ]);
});

test('a key that the run has only named, or has removed again, is not deleted', async () => {
  const uses: ((redis: Redis) => Promise<unknown>)[] = [
    (redis) => redis.rpush('queue', 'user:7'),
    (redis) => redis.get('user:7'),
    (redis) => redis.set('user:7', 1, 'XX'),
    (redis) => redis.pipeline().set('user:7', 1).rename('user:7', 'other').exec(),
    (redis) => redis.eval("redis.call('set', KEYS[1], 1) redis.call('del', KEYS[1])", 1, 'user:7'),
    (redis) => redis.rpush('queue', ...Array<string>(9000).fill('user:7')),
  ];
  for (const use of uses) {
    await race({
      shared,
      clients: { A: ({ redis }) => use(redis) },
      atEnd: { write: () => server.send('SET', 'user:7', 'theirs').then(() => true) },
    }).catch((error: Error) => assert.match(error.message, /Somebody else .* 'user:7'/));
    assert.equal(await server.send('GETDEL', 'user:7'), 'theirs', `${use}`);
    assert.equal(await server.send('DBSIZE'), 0);
  }
});

test('data that looks like a command or an option is only data', async () => {
  const returned = await returnedBy(async ({ redis }) => [
    await redis.set('pxat', 'exat'),
    await redis.set('pxat', 'abs', 'GET'),
    await redis.eval("return string.len('time') + #('flushall') -- redis.call('select')", 0),
    await redis.eval('return redis.call(ARGV[1], ARGV[2], ARGV[3])', 0, 'set', 'select', 'exat'),
    await redis.copy('select', 'db'),
    await redis.xgroup('CREATE', 'full', 'claim', '$', 'MKSTREAM'),
    await redis.xreadgroup('GROUP', 'claim', 'block', 'STREAMS', 'full', '>'),
    await redis.xpending('full', 'claim'),
    await redis.xadd('full', '7', 'idmp', '*'),
  ]);
  assert.deepEqual(returned, ['OK', 'exat', 12, 'OK', 1, 'OK', null, [0, null, null, null], '7-0']);
});

test('TIME and the ids of XADD follow the simulated clock', async () => {
  const returned = await returnedBy(async ({ redis }) => {
    await sleep(1500);
    return [
      await redis.time(),
      await redis.eval("return redis.call('time')", 0),
      await redis.xadd('s', '*', 'a', '*'),
      await redis.eval("return redis.call('xadd', 's', 'maxlen', '~', 9, '*', 'a', 1)", 0),
      await redis.xadd('s', '9000000000000-0', 'a', 1).then(() => redis.xadd('s', '*', 'a', 1)),
    ];
  });
  const ms = Date.UTC(2030, 0, 1) + 1500;
  const time = [String(Math.floor(ms / 1000)), '500000'];
  assert.deepEqual(returned, [time, time, `${ms}-0`, `${ms}-1`, '9000000000000-1']);
});

test('INFO repeats its reply, and the result warns that it is not simulated', async () => {
  const { warnings } = await assertNoRace(twice(({ redis }) => redis.info()));
  assert.equal(warnings.length, 1);
  assert.match(warnings[0], /INFO may depend on the Redis server's own clock/);
});

test('client options reach every client, and those that race cannot honour are named', async () => {
  const options = { keyPrefix: 'app:', maxRetriesPerRequest: null, stringNumbers: true };
  const { replayed, warnings } = await assertNoRace({
    shared: { redis: onRedis(server.url, (redis) => redis.set('n', 1), options) },
    clients: {
      A: async ({ redis }) => [
        redis.duplicate().options.maxRetriesPerRequest,
        await redis.keys('*'),
      ],
    },
    replay: '',
  });
  assert.deepEqual(replayed?.returned.A, [null, ['app:n']]);
  assert.match(warnings.join(), /doesn't simulate the ioredis option 'stringNumbers'/);
  assert.throws(() => onRedis(server.url, undefined, { db: 2 }), /client option 'db'/);
  assert.throws(() => onRedis(server.url, options as never), /onRedis\(url, undefined, options\)/);
});
