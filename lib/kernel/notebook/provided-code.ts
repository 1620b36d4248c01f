// The code that the course provides in a cell, which a learner loses by pasting an answer over that cell.
// It comes from a table that `npm run make` generates, because the learner's notebook no longer has it.
import { withoutComments } from '../compiler/comments';
import { wordsOf } from '../compiler/names';
import checkLines from './check-lines.json';

/** What the course provides in one cell, apart from the answer's stub. */
export interface ProvidedCode {
  /** The cell of a question's answer has no check. */
  check?: Check;
  imports: Import[];
  /** The types and helpers, in the cell's order. */
  definitions: Definition[];
}

/** The call that ends a cell, and that judges the answer. */
export interface Check {
  /** The whole line, such as `await check('1.5', myOrdering)`. */
  line: string;
  /** The function that it calls, such as `check`, `checkToken` or `findTheRace`. */
  callee: string;
  /** An exercise's questions share one function, and each has its check in a cell of its own. */
  question?: { id: string; answer: string };
  /** The puzzles share one function too. For `puzzles.awsDns`, this is `awsDns`. */
  puzzle?: string;
}

export interface Import {
  module: string;
  isTypeOnly: boolean;
  /** A specifier's code may be more than its name, as in `type App` or `setTimeout as wait`. */
  specifiers: Definition[];
}

export interface Definition {
  name: string;
  code: string;
}

/** The provided code of each cell, by the cell's id. */
export const PROVIDED: Record<string, ProvidedCode> = checkLines;

/** The statements that a learner has to put back into a cell. */
export interface LostCode {
  imports: string[];
  definitions: string[];
}

/**
 * Returns the provided statements that some code needs, directly or through each other, and that are gone.
 *
 * @param usedNames the names that the code refers to
 * @param present the code, without comments, of the cell and of the whole notebook
 */
export function findLostCode(
  provided: ProvidedCode,
  usedNames: Iterable<string>,
  present: { cell: string; notebook: string },
): LostCode {
  const needed = new Set(usedNames);
  const definitions: string[] = [];
  // A definition may use the definitions above it, so the last one is considered first.
  for (const { name, code } of provided.definitions.toReversed()) {
    if (!needed.has(name) || defines(present.notebook, name)) continue;
    definitions.unshift(code);
    for (const word of wordsOf(withoutComments(code))) needed.add(word);
  }

  // An exercise imports `check` in its first cell, whereas a task has its own imports.
  const importingCode = provided.check?.question ? present.notebook : present.cell;
  const imports = provided.imports.flatMap((statement) => {
    // Importing a name twice is an error, so the statement keeps only the lost names.
    const specifiers = statement.specifiers.filter(
      ({ name }) => needed.has(name) && !defines(importingCode, name),
    );
    return specifiers.length > 0 ? [formatImport({ ...statement, specifiers })] : [];
  });
  return { imports, definitions };
}

function formatImport({ module, isTypeOnly, specifiers }: Import): string {
  const keyword = isTypeOnly ? 'import type' : 'import';
  return `${keyword} { ${specifiers.map(({ code }) => code).join(', ')} } from '${module}';`;
}

const IMPORTED_NAMES = /\bimport\s[^'"]*/g;
const DECLARED_NAME =
  /^[ \t]*(?:export )?(?:async )?(?:const|let|var|class|function|type|interface) \w+/gm;

/** Returns whether code imports or declares a name. It uses no parser, because the code may be half-typed. */
export function defines(code: string, name: string): boolean {
  const matches = [...code.matchAll(IMPORTED_NAMES), ...code.matchAll(DECLARED_NAME)];
  return matches.some(([text]) => wordsOf(text).has(name));
}
