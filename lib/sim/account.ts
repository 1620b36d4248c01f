import { AccountRun } from './account-run';
import type { AccountOptions, LockOrStorage, Step, Trace } from './trace';
import type { Letters, World, WorldProperties } from '../explore/world';

/**
 * Tells a run step by step. Two clients share an account that holds 100: A adds 50, B adds 10.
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

  /** The client takes these steps, as far as it gets. */
  do(client: string, ...steps: Step[]): this {
    steps.every((step) => this.run.take(client, step));
    return this;
  }

  /** The client stops, and time goes on. */
  pause(client: string, ms: number): this {
    this.run.pause(client, ms);
    return this;
  }

  /** Ends the story, and tells it. Every client that hasn't done its job starts over first. */
  trace(): Trace<LockOrStorage> {
    this.run.finish();
    return this.run.trace();
  }
}

/**
 * Runs one ordering. Each A, B or C is that client's next step, and a P lets 15 seconds pass. Then every client that
 * hasn't done its job starts over, or goes on if that's the `convention`.
 *
 * @example
 * runOrdering('AAPBBBA', { storage: 'NONE' }).finalBalance; // 150, and not 160
 */
export function runOrdering(word: string, options: AccountOptions): Trace<LockOrStorage> {
  const run = new AccountRun(options, []);
  for (const letter of word) run.step(letter);
  run.finish();
  return run.trace();
}

/** Every ordering of two clients and two pauses, or of the letters you give it. */
export function accountWorld(options: AccountOptions & { letters?: Letters }): World<AccountRun> & {
  always: WorldProperties<AccountRun>;
  trace(word: string): Trace<LockOrStorage>;
} {
  const steps = options.steps?.length ?? 3;
  return {
    letters: options.letters ?? { A: steps, B: steps, P: 2 },
    start: () => new AccountRun(options),
    step: (run, letter) => run.step(letter),
    end: (run) => run.finish(),
    // Not `atEnd`: programs spread this world, and replace its property under this name.
    always: { 'no update is lost': (run) => !run.lostUpdate },
    progress: { 'a job is done': (run) => run.included !== '' },
    trace: (word) => runOrdering(word, options),
  };
}
