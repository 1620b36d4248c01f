// Lesson 03's task: an import loop that lets the watchdog run, and stops when its signal is aborted.
import range from 'lodash/range';
import { timeline } from '../../show/timeline';
import { FakeClock } from '../../sim/clock';
import { seconds } from '../../sim/narrate';
import type { TraceRow } from '../../sim/trace';
import { quote, quoteValue } from '../checks/message';
import { failed, passed, type Verdict } from '../checks/question';
import { type Ending, simulate } from './simulate';
import { requireFunction, task } from './task';

/** The type of the function that the learner writes. */
export type ImportRowsAnswer = (
  rows: string[],
  importRow: (row: string) => void,
  signal: AbortSignal,
) => unknown;

const ROW_MS = 1_000;
const LEASE_MS = 10_000;
const RENEW_EVERY_MS = 3_000;
const MAX_DRAWN_STEPS = 9;

/** The size of an import, and the second at which a renewal fails, if one does. */
interface Import {
  rowCount: number;
  failsAtSecond?: number;
}

/** This is a prime number, so that batches of any size leave a remainder. */
const USUAL_ROWS = 13;
const COMPLETE: Import[] = [USUAL_ROWS, 101, 1, 0].map((rowCount) => ({ rowCount }));
const ABORTED: Import[] = [...range(3, USUAL_ROWS), 1, 2].map((failsAtSecond) => ({
  rowCount: USUAL_ROWS,
  failsAtSecond,
}));

/** Checks lesson 03's `importRows` in imports of several sizes, and with a failure after each row. */
export const checkImportRows = task<ImportRowsAnswer>(
  [
    'A timer can fire only when your function gives control back to the event loop. The watchdog is a timer, so `signal` can also change only at those moments.',
    "Awaiting a promise that has already resolved isn't enough, because Node.js continues your function before it looks at any timer. Wait for a timer of your own, however short.",
    'In a loop over the rows, call `importRow` and await `wait(0)`. Test `signal.aborted` at a point where no `await` lies between the test and the next `importRow`.',
  ],
  async (importRows) => {
    requireFunction(importRows);
    for (const each of [...COMPLETE, ...ABORTED]) {
      const failure = await tryImport(importRows, each);
      if (failure) return failure;
    }
    return passed(
      `Your function completed ${COMPLETE.length} imports of different sizes while the watchdog kept the lease valid. In ${ABORTED.length} more runs a renewal failed, each time at a different moment, and your function imported no row after that.`,
    );
  },
);

/** Runs one import, and returns a verdict if it goes wrong. */
async function tryImport(
  answer: ImportRowsAnswer,
  { rowCount, failsAtSecond = Infinity }: Import,
): Promise<Verdict | undefined> {
  const rows = range(rowCount).map((index) => `row ${index + 1}`);
  const failsAtMs = failsAtSecond * 1_000;
  const run = new ImportRun(rows, failsAtMs);
  const ending = await simulate(run.clock, async (timers) => {
    const watchdog = timers.add(() => run.renew() || watchdog.close(), RENEW_EVERY_MS, true);
    // The first renewal may come early, so that a later one is due at the moment of the failure.
    watchdog.dueAtMs = failsAtMs % RENEW_EVERY_MS || RENEW_EVERY_MS;
    const importRow = (row: string): void => {
      run.importRow(row);
      // Immediates aren't simulated, but Node fires a timer that is due before it runs the next ones.
      globalThis.setImmediate?.(() => {
        if (timers.next === watchdog && watchdog.dueAtMs <= run.clock.nowMs()) watchdog.fire();
      });
    };
    try {
      await answer([...rows], importRow, run.controller.signal);
      run.returned();
    } finally {
      watchdog.close();
    }
  });
  run.finish(ending);
  if (!run.problem) return undefined;
  const title = run.steps.length > MAX_DRAWN_STEPS ? 'The end of the run' : '';
  const size = rowCount === 1 ? 'one row' : `${rowCount || 'no'} rows`;
  return failed(
    rowCount === USUAL_ROWS ? run.problem : `${run.problem} This import had ${size}.`,
    timeline(
      { rows: run.steps.slice(-MAX_DRAWN_STEPS) },
      { title, lanes: ['lock', 'A'], times: true },
    ),
  );
}

/** The lease and the imported rows of one run, which is recorded up to its first problem. */
class ImportRun {
  readonly clock = new FakeClock();
  readonly controller = new AbortController();
  readonly steps: TraceRow[] = [];
  problem?: string;
  private imported = 0;
  private renewals = 0;
  private expiresAtMs = 0;
  private firstRowOfStep = 1;
  private hasReturnedEarly = false;

  constructor(
    private readonly rows: string[],
    private readonly failsAtMs: number,
  ) {
    this.record({ to: 'lock', says: 'acquires the lock', ...this.extendLease() });
  }

  /** Takes the watchdog's step, and returns whether the watchdog continues. */
  renew(): boolean {
    if (this.problem) return false;
    this.renewals += 1;
    if (this.clock.nowMs() >= Math.min(this.failsAtMs, this.expiresAtMs)) {
      const aside = 'and the watchdog aborts the signal';
      this.record({ to: 'lock', says: 'fails to renew the lease', aside, refused: true });
      this.controller.abort();
      return false;
    }
    const last = this.steps.at(-1)!;
    if (last.to === 'lock' && this.renewals > 1) {
      Object.assign(last, { says: 'renews the lease repeatedly', ...this.extendLease() });
    } else {
      this.record({ to: 'lock', says: 'renews the lease', ...this.extendLease() });
    }
    return true;
  }

  importRow(row: string): void {
    if (this.hasReturnedEarly) {
      this.problem = `Your function returned ${this.progress()}, but the rest of its work was still running. Await all the work that it starts.`;
    }
    // Throwing ends a loop that would otherwise never stop.
    if (this.problem) throw new Error('The check has ended this import.');
    const expected = this.rows[this.imported];
    if (row !== expected || !expected) {
      const next = expected ? `the next row was ${quoteValue(expected)}` : 'no row was left';
      return this.fail(
        { to: 'storage', says: 'imports the wrong row', violation: 'The row is out of order.' },
        `Your function passed ${quoteValue(row)} to \`importRow\`, but ${next}. Import each row once, in order.`,
      );
    }
    if (this.controller.signal.aborted) {
      return this.fail(
        { to: 'storage', says: `imports ${row}`, violation: 'The signal has been aborted.' },
        `A renewal failed and the watchdog aborted \`signal\`, but your function still imported ${row}. The signal can be aborted during any wait, and your function then has to stop, because the client can no longer rely on its lease.`,
      );
    }
    this.imported += 1;
    const last = this.steps.at(-1)!;
    if (last.to === 'storage') {
      last.says = `imports rows ${this.firstRowOfStep} to ${this.imported}`;
    } else {
      this.firstRowOfStep = this.imported;
      this.record({ to: 'storage', says: `imports ${row}` });
    }
    this.clock.advanceMs(ROW_MS);
    if (this.clock.nowMs() < this.expiresAtMs) return;
    this.fail(
      { says: 'has lost its lease', isEvent: true, violation: 'The watchdog could not run.' },
      `The lease expired while your function was importing ${row}, because the watchdog's timer had no chance to renew it in time.`,
    );
  }

  /** Records a problem if the answer has returned too early. */
  returned(): void {
    if (this.problem || this.controller.signal.aborted || this.imported === this.rows.length)
      return;
    this.hasReturnedEarly = true;
    this.fail(
      { says: 'returns', isEvent: true, violation: 'The import is incomplete.' },
      `Your function returned ${this.progress()}, although \`signal\` had not been aborted. It must import every row.`,
    );
  }

  /** Records a problem if the answer hung or threw an unexpected error. */
  finish({ kind, value }: Ending): void {
    const isAborted = this.controller.signal.aborted;
    const progress = this.progress();
    if (kind === 'hung') {
      this.fail(
        { says: 'is still waiting', isEvent: true, violation: 'The import never ends.' },
        `Your function never finished ${progress}. It waits for something that doesn't happen, or that the check can't simulate.`,
      );
    } else if (kind === 'uncaught' || (kind === 'threw' && !isAborted)) {
      const where = kind === 'uncaught' ? ' in code that nothing awaited' : '';
      this.fail(
        { says: 'throws an error', isEvent: true, violation: 'The import has failed.' },
        `Your function threw ${quote(value)}${where}, ${progress}.`,
      );
    }
  }

  private progress(): string {
    return `after importing ${this.imported} of the ${this.rows.length} rows`;
  }

  private extendLease(): Partial<TraceRow> {
    const expiresAtMs = (this.expiresAtMs = this.clock.nowMs() + LEASE_MS);
    const aside = `until ${seconds(rounded(expiresAtMs))}`;
    return { aside, leases: [{ lane: 'lock', holder: 'A', expiresAtMs: rounded(expiresAtMs) }] };
  }

  private record(step: Step): void {
    this.steps.push({ atMs: rounded(this.clock.nowMs()), who: 'A', ...step });
  }

  private fail(step: Step, problem: string): void {
    if (this.problem) return;
    this.record(step);
    this.problem = problem;
  }
}

type Step = Omit<TraceRow, 'atMs' | 'who'>;

/** Each `wait(0)` takes a millisecond, which would only clutter the drawing. */
const rounded = (ms: number): number => Math.round(ms / 100) * 100;
