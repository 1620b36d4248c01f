// Turns a grade into the record that a solution saves with the output of `grade`.
import { isChallenge } from '../../challenges';
import type { Grade, Result } from '../../score';
import { decodeText, parseNotebook, sourceOf } from '../read-notebook';

/** The grade of an exercise. It holds for as long as the exercise has the same code. */
export interface GradeRecord {
  exercise: string;
  /** The result of each question, by the question's id. */
  results: Record<string, Result>;
  /** The trimmed source of every code cell apart from a challenge, in order. */
  code: string[];
}

/**
 * Returns the record of an exercise's grade. The list is empty if the exercise's file has been
 * replaced by a notebook that answers only other exercises.
 *
 * @param content the file that was graded
 */
export function gradesOf(exercise: string, content: Buffer, { questions }: Grade): GradeRecord[] {
  const own = questions.filter(({ id }) => id.startsWith(`${exercise}.`));
  if (own.length === 0) return [];
  const results = Object.fromEntries(own.map(({ id, result }) => [id, result]));
  const code = parseNotebook(decodeText(content))
    .cells.filter(({ cell_type }) => cell_type === 'code')
    .map((cell) => ({ id: cell.id, source: sourceOf(cell).trim() }))
    .filter((cell) => !isChallenge(cell))
    .map(({ source }) => source);
  return [{ exercise, results, code }];
}
