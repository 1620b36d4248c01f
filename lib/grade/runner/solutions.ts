// Tells the course's solutions from a student's work. Names can't: students call theirs "solution" too.
import has from 'lodash/has';
import { type Notebook, type NotebookCell, sourceOf } from './read-notebook';

/** Whether it's one of the course's solutions, rather than an exercise with cells pasted from one. */
export function isSolution(notebook: Notebook): boolean {
  return hasSolutionCells(notebook) && /^# Solution \d+ · /.test(sourceOf(notebook.cells[0]));
}

export function hasSolutionCells({ cells }: Notebook): boolean {
  return cells.some(
    (cell) => isModelAnswer(cell) || isExplanation(cell) || SOLUTION_TEXT.test(sourceOf(cell)),
  );
}

/** What's left of formats 3 and 2 when an editor drops the metadata. */
const SOLUTION_TEXT = /^(Each answer is folded below its question|> \*\*This is the solution\.)/m;

function isModelAnswer(cell: NotebookCell): boolean {
  return cell.cell_type === 'code' && has(cell, 'metadata.lease_lab.stub');
}

/** The cells that grade have the same tag, but give nothing away. */
function isExplanation(cell: NotebookCell): boolean {
  const isTagged = [cell.metadata?.tags].flat().includes('solution-only');
  return isTagged && cell.cell_type === 'markdown' && !sourceOf(cell).startsWith('## Your grade');
}
