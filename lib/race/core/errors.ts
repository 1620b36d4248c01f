import type { RaceResult } from './result';

/** `race` refuses to test something, or `assertNoRace` didn't pass. Only the latter has a `result`. */
export class RaceError extends Error {
  override readonly name = 'RaceError';
  readonly #result?: RaceResult;

  constructor(message: string, options: { cause?: unknown; result?: RaceResult } = {}) {
    super(message, options);
    this.#result = options.result;
  }

  /** A getter, so that test runners print the message and not every step once more. */
  get result(): RaceResult | undefined {
    return this.#result;
  }
}
