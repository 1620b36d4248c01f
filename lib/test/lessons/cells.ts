import { manifest } from '../../manifest';
import { shipped } from '../shipped';

export interface LessonCell {
  id: string;
  isCode: boolean;
  source: string;
  hidesOutput: boolean;
}

export const lessons = manifest.filter(({ kind }) => kind === 'lesson');

/** Returns a notebook as it was shipped. */
export const readNotebook = (file: string) => JSON.parse(shipped(file));

export function cellsOf(notebook: { cells: any[] }): LessonCell[] {
  return notebook.cells.map(({ id, cell_type, source, metadata }) => ({
    id,
    isCode: cell_type === 'code',
    source: [source].flat().join(''),
    hidesOutput: Boolean(metadata.jupyter?.outputs_hidden),
  }));
}

/** Returns a lesson's tasks, each with its stub and with the model answer in the stub's place. */
export function tasksOf(file: string): { id: string; stub: string; solved: string }[] {
  const cells = cellsOf(readNotebook(file));
  return cells.flatMap(({ id, isCode, source }, i) => {
    if (!isCode || !source.includes('notAttempted()')) return [];
    const folded = /^<details><summary>Show our answer<\/summary>\s+```ts\n(.*?)\n```/s;
    const answer = folded.exec(cells[i + 1].source)?.[1];
    if (!answer) throw new Error(`The task ${id} in ${file} has no folded answer below it.`);
    const parts = source.split('\n\n');
    return { id, stub: source, solved: [parts[0], answer, parts.at(-1)].join('\n\n') };
  });
}
