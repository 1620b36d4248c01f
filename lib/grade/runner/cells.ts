// Inspects cells with regular expressions instead of a parser, because a cell may be half-typed or
// may crash the compiler.
import { withoutComments } from '../../kernel/compiler/comments';
import { manifest, type ManifestEntry } from '../../manifest';
import type { Question } from '../checks/question';
import { questions } from '../questions';

export interface Cell {
  /** `code`, `markdown` or `raw`. */
  type: string;
  source: string;
  /** Some editors save no ids. */
  id?: string;
}

/** The manifest's entries for the exercises, in order. */
export const EXERCISES = manifest.filter(({ kind }) => kind === 'exercise');

/** Returns the questions of an exercise, in order. */
export function questionsOf({ number }: ManifestEntry): Question[] {
  return questions.filter(({ id }) => id.startsWith(`${number}.`));
}

/**
 * Returns the exercises that a notebook answers. It goes by the cells, because learners rename
 * files.
 */
export function exercisesIn(cells: Cell[]): ManifestEntry[] {
  const code = codeOf(cells);
  const titles = cells.map(({ source }) => /^# (?:Exercise|Solution) (\d+)\b/.exec(source)?.[1]);
  const isChecked = ({ id }: Question): boolean => checkCall(id).test(code);
  const certain = EXERCISES.filter((exercise) => {
    const asked = questionsOf(exercise);
    const answered = asked.filter(({ answer }) => declaration(answer).test(code));
    const hasTitle = titles.includes(exercise.number);
    // A single name isn't enough evidence, because any notebook may define `refused` or `assign`.
    return (
      answered.length > (hasTitle ? 0 : asked.length / 2) ||
      (hasTitle ? asked : answered).some(isChecked)
    );
  });
  if (certain.length > 0) return certain;
  return EXERCISES.filter((exercise) => questionsOf(exercise).some(isChecked));
}

/** Returns whether a cell of any type contains a declaration of `name`. */
export function declares({ type, source }: Cell, name: string): boolean {
  return declaration(name).test(type === 'code' ? withoutComments(source) : source);
}

/** Returns whether a code cell calls `check` for the question with this id. */
export function checks(cell: Cell, id: string): boolean {
  return checkCall(id).test(codeOf([cell]));
}

/**
 * Returns whether a cell does nothing but check the answer, in which case a grade needn't run it.
 */
export function isPlainCheck({ source }: Cell, { id, answer }: Question): boolean {
  return source.trim().replace(/;$/, '').replaceAll('"', "'") === `await check('${id}', ${answer})`;
}

/** Returns whether the only answer to a question is a bare `notAttempted()`. */
export function isBlank(cells: Cell[], question: Question): boolean {
  const { id, answer } = question;
  const code = codeOf(cells.filter((cell) => !isPlainCheck(cell, question)));
  const stub = new RegExp(
    `^const ${answer} = notAttempted\\(\\);|^async function ${answer}\\([^)]*\\) {\\s*notAttempted\\(\\);\\s*}`,
    'm',
  );
  const rest = code.replace(stub, '').replaceAll(`await ${answer}(`, '');
  return stub.test(code) && !rest.includes(answer) && !checkCall(id).test(rest);
}

function codeOf(cells: Cell[]): string {
  return cells
    .filter(({ type }) => type === 'code')
    .map(({ source }) => withoutComments(source))
    .join('\n');
}

function declaration(name: string): RegExp {
  return new RegExp(`\\b(?:(?:const|let|var|class)\\s+|function[\\s*]+)${name}\\b`);
}

function checkCall(id: string): RegExp {
  return new RegExp(`\\bcheck\\(\\s*['"\`]${id.replace('.', '\\.')}['"\`]`);
}
