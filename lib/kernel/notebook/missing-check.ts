// Recognises the edits after which a check gives no verdict.
import { withoutComments } from '../compiler/comments';
import { wordsOf } from '../compiler/names';
import {
  type Check,
  defines,
  findLostCode,
  type LostCode,
  PROVIDED,
  type ProvidedCode,
} from './provided-code';

/** Advice that the kernel and the pages each display in their own way. */
export interface Advice {
  /** A paragraph of Markdown. */
  text: string;
  /** Code for the learner to copy, which is displayed below the text. */
  code?: string;
}

const CHECK_IS_MISSING =
  "Your answer isn't checked, because this cell's check is missing or commented out.";

const CODE_IS_ORIGINAL =
  'The code below comes from the original cell. If you pasted only a changed line, or renamed something, move your change into that code.';

const UNCOMMENT_PUZZLE =
  "Your design isn't checked, because the call to `findTheRace` is commented out. Uncomment that call, and run the cell again.";

export const SAVE_IF_MOVED =
  'If another cell already calls the check, ignore this notice, and save the notebook.';

export const RENAME_CHECK =
  "Your code defines its own `check`, which hides the course's `check` function. Rename yours, run its cell, and then run this cell again.";

/**
 * Says how to restore a cell's check, if the check is missing or commented out and no other cell calls it.
 *
 * @param readNotebook returns the code of all cells by their ids, which may lack the latest edits
 */
export function describeMissingCheck(
  cellId: string,
  source: string,
  readNotebook?: () => Map<string, string> | undefined,
): Advice | undefined {
  const cell = withoutComments(source);
  const isPuzzleCommentedOut = source.includes('findTheRace(') && !cell.includes('findTheRace(');
  if (isPuzzleCommentedOut) return { text: UNCOMMENT_PUZZLE };

  const isCourseCell = cellId in PROVIDED;
  const provided = isCourseCell ? PROVIDED[cellId] : findOriginalOfCopy(source);
  if (!provided?.check || calls(cell, provided.check)) return undefined;
  const { check } = provided;
  if (check.puzzle && testsOwnModel(cell)) return undefined;

  const savedCells = new Map(readNotebook?.());
  // This cell's saved code is outdated, so it usually doesn't count. However, if the call has moved to
  // a cell that isn't saved yet, that code is the only sign of the call.
  if (!mayHaveMoved(check, source)) savedCells.delete(cellId);
  const notebook = [source, ...savedCells.values()].map(withoutComments).join('\n');
  if (calls(notebook, check)) return undefined;

  const lost = findLostCode(provided, wordsOf(`${cell}\n${check.line}`), { cell, notebook });
  const { text, code } = adviceToRestore(check, lost);
  const sentences = [CHECK_IS_MISSING];
  // A second definition that stayed in a question's check would override the answer above it.
  const isTypedOver = isCourseCell && cell.trim() !== '';
  if (check.question && isTypedOver) sentences.push(adviceToMoveAnswer(check.question.answer));
  // A puzzle's fix or a review's decision may be a single line, which can't stand alone.
  if (code) sentences.push(CODE_IS_ORIGINAL);
  return { text: [...sentences, text].join(' '), code };
}

/** A learner's copy of a cell has a new id, so we recognise it by its check, even in a comment. */
function findOriginalOfCopy(source: string): ProvidedCode | undefined {
  return Object.values(PROVIDED).find(({ check }) => check && source.includes(check.line));
}

/** Returns whether some code calls a check, with any answer, spacing and quotation marks. */
function calls(code: string, { callee, question, puzzle }: Check): boolean {
  const normalised = code.replace(/\s/g, '').replace(/["`]/g, "'");
  if (question) return normalised.includes(`${callee}('${question.id}'`);
  if (puzzle) return normalised.includes(`puzzles.${puzzle}(`);
  return normalised.includes(`${callee}(`);
}

/** A puzzle's cell from before release 1.0.0 holds a whole model, and gets its verdict without `puzzles`. */
function testsOwnModel(code: string): boolean {
  return /\b(explore|findTheRace)\s*[(<]/.test(code);
}

/** A learner who moves a call to another cell leaves its import behind, whereas a paste removes both. */
function mayHaveMoved(check: Check, source: string): boolean {
  const isStillImported = defines(withoutComments(source), check.callee);
  const isCommentedOut = calls(source, check);
  return isStillImported && !isCommentedOut;
}

function adviceToRestore({ line }: Check, { imports, definitions }: LostCode): Advice {
  const firstLine = imports.length > 0 ? `\`${imports.join(' ')}\` as its first line, and ` : '';
  if (definitions.length === 0) {
    return { text: `Run this cell again with ${firstLine}\`${line}\` as its last line.` };
  }
  return {
    text: `Run this cell again with ${firstLine}this code at its end:`,
    code: [...definitions, line].join('\n\n'),
  };
}

/** The answer's own cell may also define types that the answer needs, so they have to stay. */
function adviceToMoveAnswer(answer: string): string {
  return `If you typed an answer here, move it to the answer's own cell, where it replaces only the definition of \`${answer}\`. Delete anything else here.`;
}

/** Returns whether a cell is the check of an exercise's question. */
export const checksQuestion = (source: string): boolean => /^await check\('\d+\.\d+'/.test(source);
