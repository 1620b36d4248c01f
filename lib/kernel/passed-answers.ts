// Finds a deleted definition among the answers that the course's JupyterLab has kept. The extension's
// `passed-answers.mjs` writes these files, and `passed-answers.test.ts` compares the formats.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { factsOf } from './cell-facts';

const DIRECTORY = 'passed-answers';
const BETWEEN_CELLS = '\n\n// %%\n';

/**
 * Returns the path, from the notebook's directory, of a file that defines a name which no cell defines.
 *
 * @param present the code of the notebook's cells, beginning with the cell that needs the name
 */
export function findPassedAnswer(
  name: string,
  present: string[],
  folder: string,
): string | undefined {
  const defines = (source: string): boolean =>
    factsOf(source).definitions.some((each) => each.name === name);
  if (present.some(defines)) return undefined;
  const answers = readPassedAnswers(folder).filter(({ cells }) => cells.some(defines));
  // Notebooks share the directory, so a file counts only if its check, which comes last, is in this one.
  return present
    .map((source) => answers.find(({ cells }) => cells.at(-1) === source.trim())?.file)
    .find(Boolean);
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
