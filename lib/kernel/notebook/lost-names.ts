// Says how to restore the imports, types and helpers that were lost when an answer was pasted over its cell.
import { withoutComments } from '../compiler/comments';
import { findLostCode, PROVIDED } from './provided-code';

/**
 * Returns the plain text to add to a cell's error, if it is about names that the course provided there.
 * The text doesn't say "this cell", because the error may appear under a later cell that needs it.
 *
 * @param missingNames the names that the error reports as missing
 */
export function describeLostNames(
  cellId: string,
  source: string,
  missingNames: string[],
): string | undefined {
  const provided = PROVIDED[cellId];
  // A question's check is all that its cell provides.
  if (!provided || provided.check?.question) return undefined;
  const cell = withoutComments(source);
  const { imports, definitions } = findLostCode(provided, missingNames, { cell, notebook: cell });
  if (imports.length === 0 && definitions.length === 0) return undefined;

  const paragraphs = ['The cell with this error has lost some code that the course provided.'];
  if (imports.length > 0) paragraphs.push('Add this at the top of that cell:', imports.join('\n'));
  if (definitions.length > 0) {
    paragraphs.push('Add this to that cell, above the code that uses it:', ...definitions);
  }
  return paragraphs.join('\n\n');
}
