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
