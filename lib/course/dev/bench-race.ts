// `npm run bench -- race` measures race and its baselines in turn, within one process.
import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { Redis } from 'ioredis';
import { Client } from 'pg';
import {
  inMemory,
  onPostgres,
  onRedis,
  race,
  type RaceOptions,
  type RaceResource,
  type RaceResult,
} from '../../race';
import { command, type Values, wholeNumber } from '../commands/command.mjs';
import { startPostgres, startRedis } from '../../real';
import { formatNumber } from '../../race/core/format';
import { depositsOf } from '../../race/test/deposit';

const HELP = `npm run bench -- race [--rounds N]

Measures the orderings per second in memory, on Redis and on PostgreSQL, the cost of slow commits,
the memory of a long search, and the effect of merging states.

  --rounds N  how many measurements each median is taken from (5)
  --memory N  only prints the memory of a search of N orderings
  --merge N   only prints the time and memory of a merged search with N clients`;

/** Two clients of 8 requests have 16!/8!² orderings, and two of 5 have 10!/5!². */
const IN_MEMORY = { requests: 8, orderings: 12_870 };
const ON_SERVER = { requests: 5, orderings: 252 };
const SMALL = { requests: 2, orderings: 6 };

type Size = typeof IN_MEMORY;
type Work = () => Promise<unknown>;

class Counter {
  value = 0;

  add(): number {
    return ++this.value;
  }
}

const OPTIONS = { rounds: 'string', memory: 'string', merge: 'string' } as const;

async function measure(values: Values<typeof OPTIONS>): Promise<void> {
  if (values.memory) return measureMemory(wholeNumber('memory', values.memory, 1));
  if (values.merge) return measureMerge(wholeNumber('merge', values.merge, 1, 6));
  const rounds = wholeNumber('rounds', values.rounds ?? '5', 1);

  await compareInMemory(rounds);
  await compareOnRedis(rounds);
  await compareOnPostgres(rounds);
  await compareMerged();
  for (const option of ['--memory=10000', '--memory=100000', '--merge=4']) {
    execFileSync(process.execPath, [__filename, option], { stdio: 'inherit' });
  }
}

async function compareInMemory(rounds: number): Promise<void> {
  const { requests, orderings } = IN_MEMORY;
  const property = fc.asyncProperty(fc.scheduler(), async (scheduler) => {
    const counter = new Counter();
    const add: Work = () => scheduler.schedule(Promise.resolve()).then(() => counter.add());
    await scheduler.waitFor(Promise.all([repeat(requests, add), repeat(requests, add)]));
  });
  const random: Work = () => fc.assert(property, { numRuns: orderings, seed: 1 });
  await compare('In memory', "fast-check's scheduler", rounds, IN_MEMORY, [
    () => searchInMemory(IN_MEMORY),
    random,
  ]);
}

async function compareOnRedis(rounds: number): Promise<void> {
  const server = await startRedis();
  const plain = new Redis(`${server.url}/1`);
  const requests: Record<string, (redis: Redis) => Promise<unknown>> = {
    'Redis, INCR': (redis) => redis.incr('n'),
    'Redis, SET PX': (redis) => redis.set('lock', 'A', 'PX', 30_000),
  };
  for (const [title, request] of Object.entries(requests)) {
    await compare(title, 'the bare requests', rounds, ON_SERVER, [
      () => search(onRedis(server.url), request, ON_SERVER),
      () =>
        sendBare(
          () => plain.flushdb(),
          () => request(plain),
        ),
    ]);
  }
  plain.disconnect();
  await server.end();
}

async function compareOnPostgres(rounds: number): Promise<void> {
  const server = await startPostgres();
  const plain = new Client({ connectionString: server.url, options: '-c synchronous_commit=off' });
  await plain.connect();
  await plain.query('CREATE TABLE counter (n int)');
  const reset = 'DELETE FROM counter; INSERT INTO counter VALUES (0)';
  const update = 'UPDATE counter SET n = n + 1';
  const searchWith = (slowCommits: RaceOptions['slowCommits'], size = ON_SERVER): Work => {
    const options = { slowCommits, maxOrderings: Infinity };
    return () => search(onPostgres(server.url, reset), (pool) => pool.query(update), size, options);
  };
  await compare('PostgreSQL, UPDATE', 'the bare requests', rounds, ON_SERVER, [
    searchWith('none'),
    () =>
      sendBare(
        () => plain.query(reset),
        () => plain.query(update),
      ),
  ]);
  for (const size of [SMALL, ON_SERVER]) {
    const title = `Slow commits by default, ${size.orderings} orderings`;
    await compare(title, 'without them', rounds, size, [
      searchWith(undefined, size),
      searchWith('none', size),
    ]);
  }
  await compare('All slow commits', 'without them', 1, ON_SERVER, [
    searchWith('all'),
    searchWith('none'),
  ]);
  await plain.end();
  await server.end();
}

/** Runs in a process of its own, because a process's peak memory never falls. */
async function measureMemory(orderings: number): Promise<void> {
  const before = peakMb();
  await searchInMemory({ requests: 10, orderings });
  console.log(
    `Peak memory at ${formatNumber(orderings)} orderings: ${peakMb()} MB (${before} MB before)`,
  );
}

/** The unmerged search would take too long, so its time is projected from its first orderings. */
async function compareMerged(): Promise<void> {
  const plain = await timed({ ...depositsOf('ABC'), maxOrderings: 20_000 });
  const { result, ms } = await timed({ ...depositsOf('ABC'), merge: true });
  const projectedMs = (plain.ms / plain.result.orderings) * result.orderings;
  console.log(
    `Merged, 3 clients: ${describeMerged(result, ms)}, which is ` +
      `${((100 * ms) / projectedMs).toFixed(2)}% of the unmerged ${formatNumber(Math.round(projectedMs / 1_000))} s`,
  );
}

async function measureMerge(clients: number): Promise<void> {
  const { result, ms } = await timed({ ...depositsOf('ABCDEF'.slice(0, clients)), merge: true });
  console.log(`Merged, ${clients} clients: ${describeMerged(result, ms)} and ${peakMb()} MB`);
}

function describeMerged(result: RaceResult, ms: number): string {
  const { ok, orderings, merged } = result;
  if (!ok || !merged) throw new Error(`The search ended early: ${result}`);
  return (
    `${formatNumber(orderings)} orderings and ${formatNumber(merged.states)} states in ` +
    `${formatNumber(merged.runs)} runs (plus the guard's ${merged.guardRuns}), ${(ms / 1_000).toFixed(1)} s`
  );
}

async function timed(
  options: ReturnType<typeof depositsOf>,
): Promise<{ result: RaceResult; ms: number }> {
  const start = performance.now();
  const result = await race(options);
  return { result, ms: performance.now() - start };
}

function peakMb(): number {
  return Math.round(process.resourceUsage().maxRSS / 1024);
}

async function compare(
  title: string,
  rival: string,
  rounds: number,
  { orderings }: Size,
  works: [ours: Work, theirs: Work],
): Promise<void> {
  for (const work of works) await work(); // warms up the compiler
  const times: number[][] = [[], []];
  for (let round = 0; round < rounds; round += 1) {
    for (const [index, work] of works.entries()) {
      const start = performance.now();
      await work();
      times[index].push(performance.now() - start);
    }
  }
  const [ours, theirs] = times.map((ms) => ms.sort((a, b) => a - b)[Math.floor(rounds / 2)]);
  const rate = (ms: number): string => formatNumber(Math.round((orderings / ms) * 1_000));
  console.log(
    `${title}: race ${rate(ours)} orderings/s, ${rival} ${rate(theirs)}: ` +
      `${(ours / theirs).toFixed(2)} times the time`,
  );
}

function searchInMemory(size: Size): Promise<void> {
  const resource = inMemory(() => new Counter());
  return search(resource, (counter) => counter.add(), size);
}

async function search<Handle>(
  resource: RaceResource<Handle>,
  request: (handle: Handle) => Promise<unknown>,
  { requests, orderings }: Size,
  options: Pick<RaceOptions, 'slowCommits' | 'maxOrderings'> = {},
): Promise<void> {
  const client = (shared: { resource: Handle }): Promise<void> =>
    repeat(requests, () => request(shared.resource));
  const result = await race({
    shared: { resource },
    clients: { A: client, B: client },
    maxOrderings: orderings,
    maxMs: Infinity,
    onProgress: () => {},
    ...options,
  });
  if (result.orderings !== orderings) throw new Error(`The search ended early: ${result}`);
}

/** The same resets and requests, one after another, on a connection that is already open. */
function sendBare(reset: Work, request: Work): Promise<void> {
  return repeat(ON_SERVER.orderings, () =>
    reset().then(() => repeat(2 * ON_SERVER.requests, request)),
  );
}

async function repeat(times: number, work: Work): Promise<void> {
  for (let done = 0; done < times; done += 1) await work();
}

// After an error, open connections would keep the process alive.
void command({ help: HELP, options: OPTIONS, run: measure }).then(() => process.exit());
