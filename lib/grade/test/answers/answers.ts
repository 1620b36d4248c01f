import type { Slow } from '../parts';

export interface Answers {
  /** Right answers that are written differently from the model answer. */
  right: string[];
  /** Replacements that make the model answer wrong, each with a part of the expected message. */
  wrong: [from: string, to: string, says: string, speed?: Slow][];
}
