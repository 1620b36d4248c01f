import type { RaceResult } from './result';

/**
 * Thrown when `race` refuses to test something, or when `assertNoRace` doesn't pass. Only in the
 * second case does it have a `result`.
 */
export class RaceError extends Error {
  override readonly name = 'RaceError';
  readonly #result?: RaceResult;

  constructor(message: string, options: { cause?: unknown; result?: RaceResult } = {}) {
    super(message, options);
    this.#result = options.result;
  }

  /**
   * The result of the search. It is a getter, so that test runners don't print every step again.
   */
  get result(): RaceResult | undefined {
    return this.#result;
  }
}

/** The same moves had different effects in two runs. */
export class NotRepeatable extends RaceError {
  constructor({ path }: { path: string[] }, difference: string) {
    super(
      `Not repeatable: ${path.length > 0 ? `after ${path.join('')}` : 'at the start'}, ` +
        `${difference}. Look for state that outlives a run (a variable outside the client, a ` +
        'cache, a table that the reset misses), or a decision that depends on a random id. ' +
        'If the reset missed some rows, they are still there and may hide a race in the next search.',
    );
  }
}
