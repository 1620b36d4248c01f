// Finds a deleted definition in the files that the course's JupyterLab has kept. The extension's
// `passed-answers.mjs` writes the answers' files, and `passed-answers.test.ts` compares the formats.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { factsOf } from './cell-facts';
import { findKeptCopy } from './saved-cells';

const DIRECTORY = 'passed-answers';
const BETWEEN_CELLS = '\n\n// %%\n';

/**
 * Returns the paths, from the notebook's directory, of the files that define a name which no cell defines.
 *
 * @param present the code of the notebook's cells, beginning with the cell that needs the name
 */
export function findDeleted(
  name: string,
  present: string[],
  folder: string,
): { passedAnswer?: string; keptCopy?: string } {
  const defines = (source: string): boolean =>
    factsOf(source).definitions.some((each) => each.name === name);
  if (present.some(defines)) return {};
  const answers = readPassedAnswers(folder).filter(({ cells }) => cells.some(defines));
  // Notebooks share the directory, so a file counts only if its check, which comes last, is in this one.
  const passedAnswer = present
    .map((source) => answers.find(({ cells }) => cells.at(-1) === source.trim())?.file)
    .find(Boolean);
  return { passedAnswer, keptCopy: findKeptCopy(folder, defines) };
}

function readPassedAnswers(folder: string): { file: string; cells: string[] }[] {
  try {
    const names = readdirSync(path.join(folder, DIRECTORY)).filter((name) => name.endsWith('.ts'));
    return names.map((name) => {
      const file = `${DIRECTORY}/${name}`;
      const text = readFileSync(path.join(folder, file), 'utf8');
      return { file, cells: text.trim().split(BETWEEN_CELLS) };
    });
  } catch {
    return []; // The directory exists only once an answer has passed.
  }
}
