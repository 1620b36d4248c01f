// Runs the same programs through a real ioredis whose connection breaks once, and through race.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { after, before, test } from 'node:test';
import fc from 'fast-check';
import { Redis, type RedisOptions } from 'ioredis';
import { assertNoRace, onRedis } from '..';
import { startRedis } from '../../real';
import { OPERATIONS, programOf, readKeys } from './redis-programs';

interface Case {
  A: string[];
  B: string[];
  options: keyof typeof OPTIONS;
}

/** Says which of A's writes to its socket breaks the connection, and how far that write gets. */
interface Break {
  write: number;
  loses: 'the request' | 'all replies' | 'the last reply';
}

const OPTIONS = {
  resends: { retryStrategy: () => 2 },
  rejects: { retryStrategy: () => 2, maxRetriesPerRequest: 0 },
  givesUp: { retryStrategy: () => null },
} satisfies Record<string, RedisOptions>;

let server: Awaited<ReturnType<typeof startRedis>>;
before(async () => (server = await startRedis()));
after(() => server.end());

const clientOf = (names: string[]) => programOf(names.map((name) => OPERATIONS[name]));

/** Starts a proxy that passes everything on until it is armed, and then breaks one connection. */
async function startBreakingProxy() {
  const address = new URL(server.url);
  const target = { host: address.hostname, port: Number(address.port), noDelay: true };
  let plan: (Break & { onBreak(): void }) | undefined;
  const proxy = createServer({ noDelay: true }, (client) => {
    const upstream = connect(target);
    let doom: typeof plan;
    const cut = (lastBytes: Buffer): void => {
      upstream.destroy();
      client.end(lastBytes);
      doom!.onBreak();
    };
    client.on('data', (request) => {
      if (plan && plan.write-- === 0) [doom, plan] = [plan, undefined];
      if (doom?.loses === 'the request') cut(Buffer.alloc(0));
      else upstream.write(request);
    });
    upstream.on('data', (replies) => {
      if (doom) cut(replies.subarray(0, doom.loses === 'all replies' ? 0 : -1));
      else client.write(replies);
    });
    client.on('error', () => {}).on('close', () => upstream.destroy());
    upstream.on('error', () => client.destroy());
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  address.port = String((proxy.address() as AddressInfo).port);
  return {
    url: address.href,
    arm: (next: Break) => new Promise<void>((onBreak) => (plan = { ...next, onBreak })),
    hasBroken: () => plan === undefined,
    close: () => proxy.close(),
  };
}

/** Returns undefined if A ended before the write that was to break. */
async function runForReal({ A, B, options }: Case, next: Break, bWaits: boolean) {
  const proxy = await startBreakingProxy();
  const [a, b] = [proxy.url, server.url].map(
    (url) => new Redis(url, { ...OPTIONS[options], lazyConnect: true }),
  );
  try {
    await Promise.all([a.on('error', () => {}).connect(), b.connect()]);
    const broken = proxy.arm(next);
    const runA = clientOf(A)({ redis: a }, 'A');
    // If B starts at the break, it usually runs between A's two attempts.
    if (bWaits) await Promise.race([broken, runA]);
    const results = await Promise.all([runA, clientOf(B)({ redis: b }, 'B')]);
    return proxy.hasBroken() ? JSON.stringify([...results, await readKeys(b)]) : undefined;
  } finally {
    await b.flushdb();
    for (const redis of [a, b]) if (redis.status !== 'end') redis.disconnect();
    proxy.close();
  }
}

async function exploredOutcomes({ A, B, options }: Case): Promise<Set<string>> {
  const outcomes = new Set<string>();
  // `lost` counts messages, and one break can lose both of two commands that were sent together.
  const lost = A.some((name) => name === 'pipeline' || name === 'concurrent') ? 2 : 1;
  await assertNoRace({
    shared: { redis: onRedis(server.url, undefined, OPTIONS[options]) },
    clients: { A: clientOf(A), B: clientOf(B) },
    faults: { lost, slow: 3 },
    atEnd: {
      note: async ({ redis }, { returned }) =>
        Boolean(outcomes.add(JSON.stringify([returned.A, returned.B, await readKeys(redis)]))),
    },
    onProgress: () => {},
  });
  return outcomes;
}

async function compare(each: Case): Promise<void> {
  const explored = await exploredOutcomes(each);
  for (const loses of ['the request', 'all replies', 'the last reply'] as const) {
    for (const bWaits of [true, false]) {
      for (let write = 0; ; write += 1) {
        const outcome = await runForReal(each, { write, loses }, bWaits);
        assert.ok(outcome || write > 0, 'The proxy never broke the connection.');
        if (!outcome) break;
        assert.ok(explored.has(outcome), `race missed ${outcome} (write ${write} lost ${loses}).`);
      }
    }
  }
}

test('race explores every outcome of a real ioredis whose connection breaks', async () => {
  const names = Object.keys(OPERATIONS);
  const cases = fc.record<Case>({
    A: fc.array(fc.constantFrom(...names), { minLength: 1, maxLength: 2 }),
    B: fc.tuple(fc.constantFrom('increment', 'push', 'pop', 'acquire', 'transaction', 'script')),
    options: fc.constantFrom('resends', 'resends', 'rejects', 'givesUp'),
  });
  const examples: [Case][] = [
    [{ A: ['compareAndSet'], B: ['increment'], options: 'resends' }],
    [{ A: ['pipeline'], B: ['pop'], options: 'resends' }],
    [{ A: ['increment', 'push'], B: ['pop'], options: 'givesUp' }],
  ];
  await fc.assert(fc.asyncProperty(cases, compare), {
    seed: 42,
    numRuns: 40,
    examples,
    endOnFailure: true,
  });
});
