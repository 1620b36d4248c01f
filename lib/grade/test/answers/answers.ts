import type { Slow } from '../parts';

/** A replacement that makes the model answer wrong, with a part of the expected message. */
type Mistake = [from: string, to: string, says: string, speed?: Slow];

export interface Answers {
  /** Right answers that are written differently from the model answer. */
  right: string[];
  /** Each rule that a coding question states, with a natural mistake that breaks only that rule. */
  rules?: Record<string, Mistake>;
  /** Further mistakes. */
  wrong: Mistake[];
}
