// Turns the course's notebooks into the cells from which the pages are built.
import type { IDisplayData, IError, IStream } from '@jupyterlab/nbformat';
import { existsSync, readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import {
  type Notebook as SavedNotebook,
  type NotebookCell,
  parseNotebook,
  sourceOf,
} from '../../grade/runner/read-notebook';
import { manifest, type ManifestEntry } from '../../manifest';
import type { Bundle } from '../client/draw/output';
import { idOf } from '../client/work/notebook-file';
import { analyseCells, type CellFacts } from './needs';

/** A cell as a page shows it. */
export interface Cell extends CellFacts {
  id: string;
  /** An `answer` is in the reader's own words, and `grade` is the cell that calls `grade()`. */
  type: 'code' | 'markdown' | 'answer' | 'grade' | 'raw';
  source: string;
  outputs: Bundle[];
  /** Its output and the paragraph after it are hidden until the reader runs it or asks for them. */
  hidesOutput: boolean;
  /** Its code is folded, for example because it contains the answer to a task. */
  hidesSource: boolean;
  /** The cells below it are folded, up to the next heading. */
  foldsSection: boolean;
  /** Its explanation is covered. That of a task or a puzzle is in the next cell, and a prediction's is in its own. */
  coversExplanation: boolean;
  /** If it is a lesson's puzzle, this is the name of its level in the game. */
  level?: string;
}

/** A lesson, an exercise or a solution as a page shows it. */
export interface Notebook {
  entry: ManifestEntry;
  kind: ManifestEntry['kind'] | 'solution';
  /** Its path without the extension, such as `notebooks/03-the-paused-holder`. */
  name: string;
  title: string;
  cells: Cell[];
  /** The file's JSON, from which a page makes the download. */
  saved?: SavedNotebook;
  /** Why the file couldn't be read, in which case `cells` is empty. */
  problem?: string;
}

/** Returns the lessons and exercises in course order, followed by the solutions that exist on disk. */
export function readCourse(): Notebook[] {
  const solutions = manifest.flatMap((entry) =>
    entry.solution && existsSync(entry.solution)
      ? readNotebook(entry, 'solution', entry.solution)
      : [],
  );
  return [...manifest.map((entry) => readNotebook(entry, entry.kind, entry.file)), ...solutions];
}

function readNotebook(entry: ManifestEntry, kind: Notebook['kind'], file: string): Notebook {
  const empty = { entry, kind, name: file.replace(/\.ipynb$/, ''), title: entry.topic, cells: [] };
  try {
    if (!existsSync(file)) throw new Error("it's missing");
    const saved = parseNotebook(readFileSync(file));
    const cells = cellsOf(saved);
    const heading = cells.find(
      ({ type, source }) => type === 'markdown' && source.startsWith('# '),
    );
    return {
      ...empty,
      saved,
      cells,
      title: heading?.source.split('\n')[0].slice(2) ?? entry.topic,
    };
  } catch (error) {
    return { ...empty, problem: `${file} can't be read: ${(error as Error).message}` };
  }
}

/** Returns a saved notebook's cells as a page shows them. */
export function cellsOf({ cells }: Pick<SavedNotebook, 'cells'>): Cell[] {
  const sources = cells.map((cell) => sourceOf(cell).replace(/\r\n?/g, '\n').trimEnd());
  const types = cells.map((cell, i) => typeOf(cell, sources[i]));
  const facts = analyseCells(sources.map((source, i) => (types[i] === 'code' ? source : '')));
  return cells.map((cell, i) => ({
    ...facts[i],
    id: idOf(cell, i),
    type: types[i],
    source: sources[i],
    outputs: Array.isArray(cell.outputs) ? cell.outputs.map(bundleOf) : [],
    hidesOutput: Boolean(Object(cell.metadata?.jupyter).outputs_hidden),
    hidesSource: Boolean(Object(cell.metadata?.jupyter).source_hidden),
    foldsSection: Boolean(cell.metadata?.['jp-MarkdownHeadingCollapsed']),
    coversExplanation:
      types[i] === 'code'
        ? isTaskOrPuzzle(cell)
        : [cell.metadata?.tags].flat().includes('covers-explanation'),
    level: Object(cell.metadata?.lease_lab).level?.name,
  }));
}

function isTaskOrPuzzle({ id, metadata }: NotebookCell): boolean {
  return String(id).startsWith('ts-task-') || Boolean(Object(metadata?.lease_lab).level);
}

function typeOf({ cell_type }: NotebookCell, source: string): Cell['type'] {
  if (cell_type === 'code') return /^await grade\('\d+'\)/m.test(source) ? 'grade' : 'code';
  if (cell_type === 'markdown') return /^\*Your .*\*$/.test(source) ? 'answer' : 'markdown';
  return 'raw';
}

/** The fields that a page shows. Which of them an output has depends on its type. */
type Output = Partial<
  Pick<IDisplayData, 'data'> &
    Pick<IStream, 'text'> &
    Pick<IError, 'traceback' | 'ename' | 'evalue'>
>;

function bundleOf({ data, text, traceback = [], ename, evalue }: Output): Bundle {
  const plain = text ?? (traceback.join('\n') || `${ename}: ${evalue}`);
  return data ?? { 'text/plain': stripVTControlCharacters([plain].flat().join('')) };
}
