// race imitates pg, so whatever happens to a program with the real pg has to happen under race too.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { Worker } from 'node:worker_threads';
import { onPostgres, race } from '..';
import { type Database, startPostgres } from '../../real';
import {
  createPrograms,
  type Pick,
  type Program,
  runProgram,
  seededPick,
} from './postgres-programs';
import { type Fault, Proxy } from './postgres-proxy';
import { type Handles, read, RESET, SCHEMA } from './transaction';

type Programs = Record<'A' | 'B', Program>;

const SEEDS = 12;
const EXITED = 'exited';

let server: Database;
const idleWorkers: Worker[] = [];
before(async () => {
  server = await startPostgres();
  await server.query(SCHEMA);
});
after(async () => {
  await Promise.all(idleWorkers.map((worker) => worker.terminate()));
  await server.end();
});

const outcomeOf = (A: unknown, B: unknown, n: unknown) => `A: ${A}, B: ${B}, n: ${n}`;

/** Returns nothing if the result admits a gap, as when a lost query and its retry wait together. */
async function exploredOutcomes(programs: Programs, isDelayed: boolean) {
  const outcomes = new Set<string>();
  const client = ({ db }: Handles, name: string) => runProgram(programs[name as 'A' | 'B'], db);
  const { ok, gaps } = await race({
    shared: { db: onPostgres(server.url, RESET) },
    clients: { A: client, B: client },
    faults: isDelayed ? { delayed: 1 } : { lost: 1 },
    atEnd: {
      async record({ db }, { returned: { A = EXITED, B = EXITED } }) {
        outcomes.add(outcomeOf(A, B, (await db.query(read(1))).rows[0].n));
        return true;
      },
    },
    maxMs: Infinity,
    onProgress: () => {},
  });
  assert.equal(ok, gaps.length === 0);
  return ok ? outcomes : undefined;
}

async function runInWorker(program: Program, url: string): Promise<string> {
  const worker = idleWorkers.pop() ?? new Worker(join(__dirname, 'postgres-worker.js'));
  worker.postMessage({ program, url });
  try {
    const [seen] = await once(worker, 'message');
    idleWorkers.push(worker);
    return seen;
  } catch (error) {
    assert.match(String(error), /Connection terminated unexpectedly/);
    return EXITED;
  }
}

async function realOutcome(programs: Programs, pick: Pick, fault: Fault, faultAt: number) {
  await server.query(RESET);
  const proxy = new Proxy(new URL(server.url), pick, { clients: 2, fault, faultAt });
  const url = await proxy.listen();
  const [A, B] = await Promise.all(
    [programs.A, programs.B].map((program) =>
      runInWorker(program, url).finally(() => proxy.removeSender()),
    ),
  );
  await proxy.close();
  return outcomeOf(A, B, (await server.query(read(1)))[0].n);
}

test('race explores every outcome that the real pg has behind a faulty proxy', async (t) => {
  const real = new Set<string>();
  let compared = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const pick = seededPick(seed);
    const programs = createPrograms(pick);
    const isDelayed = seed % 3 === 0;
    const explored = await exploredOutcomes(programs, isDelayed);
    if (!explored) continue;
    compared += 1;
    for (let run = 0; run < 18; run += 1) {
      const lost = pick<Fault>(['reply lost', 'reply lost', 'request lost']);
      const fault = isDelayed ? 'request delayed' : lost;
      const outcome = await realOutcome(programs, pick, fault, 1 + (run % 6));
      const context: string = JSON.stringify(
        { seed, fault, programs, explored: [...explored] },
        null,
        1,
      );
      assert.ok(explored.has(outcome), `race never reached "${outcome}" in ${context}`);
      real.add(`${seed} ${outcome}`);
    }
  }
  t.diagnostic(`The real runs of ${compared} programs had ${real.size} distinct outcomes.`);
  assert.ok(compared >= 8, 'Too many searches had a gap.');
  for (const kind of [EXITED, 'lost']) {
    assert.ok([...real].join().includes(kind), `No real run had the outcome '${kind}'.`);
  }
});
