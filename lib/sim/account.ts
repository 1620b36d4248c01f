// Three ways to run the simulator: `runOrdering` runs one ordering, `AccountStory` lets you name
// each step, and `accountWorld` lets the model checker run every ordering.
//
// The account starts at 100. Client A deposits 50 and client B deposits 10, each in three steps:
// acquire the lock, read the balance, and write the new balance. A lease lasts 10 seconds.
import { AccountRun } from './account-run';
import type { AccountOptions, LockOrStorage, Step, Trace } from './trace';
import type { Letters, World, WorldProperties } from '../explore/world';

/**
 * Runs one ordering, and returns its trace. Each A, B or C makes that client take its next step,
 * and each P is a pause of 15 seconds, which is longer than a lease. When the ordering ends, every
 * unfinished client retries its job, or continues it if that is the `convention`.
 *
 * @example
 * runOrdering('AAPBBBA', { storage: 'NONE' }).finalBalance; // 150, and not 160
 */
export function runOrdering(ordering: string, options: AccountOptions): Trace<LockOrStorage> {
  const run = new AccountRun(options, []);
  for (const letter of ordering) run.step(letter);
  run.finish();
  return run.trace();
}

/**
 * Builds a run by naming each step. The account starts at 100, A deposits 50, and B deposits 10.
 *
 * @example
 * new AccountStory({ storage: 'NONE' })
 *   .do('A', 'acquire', 'read')
 *   .pause('A', 15_000)
 *   .do('B', 'acquire', 'read', 'write')
 *   .do('A', 'write')
 *   .trace();
 */
export class AccountStory {
  private readonly run: AccountRun;

  constructor(options: AccountOptions) {
    this.run = new AccountRun(options, []);
  }

  /** Makes a client take these steps, and stops at the first that fails. Returns the story. */
  do(client: string, ...steps: Step[]): this {
    for (const step of steps) {
      if (!this.run.take(client, step)) break;
    }
    return this;
  }

  /** Pauses a client while the clock advances by `ms` milliseconds. Returns the story. */
  pause(client: string, ms: number): this {
    this.run.pause(client, ms);
    return this;
  }

  /** Lets every unfinished client finish as the `convention` says, and returns the run's trace. */
  trace(): Trace<LockOrStorage> {
    this.run.finish();
    return this.run.trace();
  }
}

/**
 * Returns the account as a `World`, so that `explore` can test whether any ordering loses an
 * update. It has two clients and two pauses, unless you pass other `letters`.
 */
export function accountWorld(options: AccountOptions & { letters?: Letters }): World<AccountRun> & {
  always: WorldProperties<AccountRun>;
  trace(ordering: string): Trace<LockOrStorage>;
} {
  const steps = options.steps?.length ?? 3;
  return {
    letters: options.letters ?? { A: steps, B: steps, P: 2 },
    start: () => new AccountRun(options),
    step: (run, letter) => run.step(letter),
    end: (run) => run.finish(),
    // This can't become `atEnd`, because programs copy this world and override its `always`.
    always: { 'no update is lost': (run) => !run.lostUpdate },
    progress: { 'a job is done': (run) => run.included !== '' },
    trace: (ordering) => runOrdering(ordering, options),
  };
}
