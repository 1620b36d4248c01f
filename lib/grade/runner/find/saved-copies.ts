// Finds a learner's own copies of an exercise. After Save Notebook As, their later answers are in such a copy.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { withoutComments } from '../../../kernel/compiler/comments';
import type { Grade } from '../../score';
import { type Cell, declares, EXERCISES, exercisesIn, questionsOf } from '../cells';
import { LIMITS } from '../limits';
import { type Notebook, sourceOf } from '../read-notebook';
import { isSolution, parseWithinLimit } from './submission';

/** Save Notebook As suggests the exercise's directory, and puts a bare name in the course's root directory. */
const SEARCHED_DIRECTORIES = ['exercises', '.'];

/** The code of each attempted answer, by its question's id. */
type Answers = Map<string, string>;

/**
 * Returns a warning for each copy that has a different answer to a question that didn't pass.
 * The files' times don't show which answer is the later one, because Save All rewrites both files.
 *
 * @param course the directory of the learner's course
 * @param graded the path of the graded notebook within `course`
 */
export function copyWarnings(course: string, graded: string, { questions }: Grade): string[] {
  const isOriginalExercise = EXERCISES.some(({ file }) => file === graded);
  if (!isOriginalExercise) return [];

  const gradedAnswers = readAnswers(path.join(course, graded));
  const unpassedIds = questions.filter(({ result }) => result !== 'passed').map(({ id }) => id);
  const notebooks = SEARCHED_DIRECTORIES.flatMap((directory) => listNotebooks(course, directory));
  const copies = notebooks.filter((file) => file !== graded);
  return copies.flatMap((copy) => {
    const answers = readAnswers(path.join(course, copy));
    const differs = (id: string): boolean =>
      answers.has(id) && answers.get(id) !== gradedAnswers.get(id);
    const ids = unpassedIds.filter(differs);
    return ids.length > 0 ? [describeCopy(copy, graded, ids)] : [];
  });
}

function describeCopy(copy: string, graded: string, ids: string[]): string {
  return `${copy} has different answers (to ${ids.join(', ')}), but your grade counts only ${graded}. If you want those answers to count, copy them and any helpers that they use into ${graded}, save it, and grade it again.`;
}

/** Returns the paths, within `course`, of the notebooks that the learner has saved in a directory. */
function listNotebooks(course: string, directory: string): string[] {
  try {
    const names = readdirSync(path.join(course, directory));
    return names.filter(isSavedByLearner).map((name) => path.join(directory, name));
  } catch {
    return []; // The search only adds a warning, so it must never fail a grade.
  }
}

function isSavedByLearner(name: string): boolean {
  // Jupyter's temporary files are hidden, and the course makes backups, for example before a reset.
  const isHidden = name.startsWith('.');
  const isBackup = name.includes('.kept-');
  return name.endsWith('.ipynb') && !isHidden && !isBackup;
}

/** Returns a file's answers, or none if it is unreadable, damaged, or too large for the grader. */
function readAnswers(file: string): Answers {
  try {
    const stats = statSync(file);
    if (!stats.isFile() || stats.size > LIMITS.fileBytes) return new Map();
    return answersIn(parseWithinLimit(readFileSync(file)));
  } catch {
    return new Map();
  }
}

function answersIn(notebook: Notebook): Answers {
  // A copy of a solution has our answers instead of the learner's.
  if (isSolution(notebook)) return new Map();
  const cells = notebook.cells.map((cell) => ({ type: cell.cell_type, source: sourceOf(cell) }));
  const answers: Answers = new Map();
  for (const { id, answer } of exercisesIn(cells).flatMap(questionsOf)) {
    // As in a grade, the last definition counts.
    const definition = cells.findLast((cell) => cell.type === 'code' && declares(cell, answer));
    if (definition && !isStub(definition)) answers.set(id, definition.source);
  }
  return answers;
}

function isStub({ source }: Cell): boolean {
  return withoutComments(source).includes('notAttempted(');
}
