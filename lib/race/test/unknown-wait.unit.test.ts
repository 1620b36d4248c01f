// A client that waits for neither a request nor a timer is refused, with the run that led there.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inMemory, race, RaceError } from '..';
import { type Handles, type Options, shared } from './counter';

/** A lock inside a process, which is a chain of promises. */
function createLock() {
  let last: Promise<unknown> = Promise.resolve();
  return (work: () => Promise<unknown>) => (last = last.then(work));
}

const twoLocks = () => [createLock(), createLock()];

/** Two tasks of one client acquire two locks in opposite orders, which can deadlock. */
function transfers({ counter }: Handles, [x, y] = twoLocks()) {
  return Promise.all([
    x(() => counter.write(1).then(() => y(() => counter.write(2)))),
    counter.read().then(() => y(() => counter.write(3).then(() => x(() => counter.write(4))))),
  ]);
}

async function refusalOf(search: Promise<unknown>): Promise<string> {
  const error = await search.catch((reason) => reason);
  assert.ok(error instanceof RaceError, String(error));
  assert.equal(error.result, undefined);
  return error.message;
}

/** Returns the ordering and the steps in a message. */
const traceOf = (message: string) =>
  message.split('\n').flatMap((line) => (/^Ordering|^ +\d+ ms/.test(line) ? line.trim() : []));

const outliving = twoLocks();
const searches: Record<string, Partial<Options>> = {
  'in a plain search': {},
  'with merge': { merge: true },
  'with countAll': { countAll: true },
  'if the locks outlive the run': { clients: { A: (all) => transfers(all, outliving) } },
};
for (const [name, options] of Object.entries(searches)) {
  test(`a deadlock inside a client is named, with an ordering that replays, ${name}`, async () => {
    const program = { shared, clients: { A: (all: Handles) => transfers(all) } };
    const message = await refusalOf(race({ ...program, ...options }));
    assert.match(
      message,
      /^A waits for something that is neither a request nor a timer[^]*deadlock/,
    );
    assert.doesNotMatch(message, /HTTP/);
    const trace = traceOf(message);
    assert.deepEqual(trace.slice(1).sort(), [
      '0 ms  A counter: read() → 0',
      '0 ms  A counter: write(1) → done',
      '0 ms  A counter: write(3) → done',
    ]);
    const replay = trace[0].replace('Ordering ', '');
    assert.deepEqual(traceOf(await refusalOf(race({ ...program, replay }))), trace);
  });
}

test('a lock that two clients share through a variable is named as a cause', async () => {
  const lock = createLock();
  const A = ({ counter }: Handles) => lock(() => counter.add());
  const message = await refusalOf(race({ shared, clients: { A, B: A } }));
  assert.match(
    message,
    /^B waits for something[^]*shares with another client[^]*driver other than/,
  );
  assert.match(message, /before the first step/);
});

test('the steps of a later run show waits and times, and nothing runs twice', async () => {
  class Gate {
    #open?: (value: string) => void;
    wait = () => new Promise((resolve) => (this.#open = resolve));
    open = () => this.#open?.('opened') ?? this.#open !== undefined;
  }
  let waits = 0;
  const search = (replay?: string) =>
    race({
      shared: { gate: inMemory(() => new Gate()) },
      clients: {
        A: async ({ gate }) => {
          await gate.wait();
          if (performance.now() > 0) await new Promise(() => (waits += 1));
        },
        B: async ({ gate }) => {
          while (!(await gate.open())) await new Promise((done) => setTimeout(done, 5));
        },
      },
      faults: { slow: 0 },
      replay,
    });
  const trace = traceOf(await refusalOf(search()));
  assert.equal(waits, 1);
  assert.match(trace.join('\n'), /A gate: wait\(\) has to wait\n[^]*\d ms  A .*→ 'opened'$/);
  assert.deepEqual(traceOf(await refusalOf(search(trace[0].replace('Ordering ', '')))), trace);
});
