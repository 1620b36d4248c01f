import { exercise1 } from './exercise-1';
import { exercise2 } from './exercise-2';
import { exercise3 } from './exercise-3';
import { exercise4 } from './exercise-4';

export interface Answers {
  /** Right answers that are written differently from the model answer. */
  right: string[];
  /** Replacements that make the model answer wrong, each with a part of the expected message. */
  wrong: [from: string, to: string, says: string][];
}

export const answers = { ...exercise1, ...exercise2, ...exercise3, ...exercise4 };
