import { SourceMap } from 'node:module';
import { inspect } from 'node:util';
import type { CellError } from '../protocol/messages';
import { wordsOf } from '../compiler/names';
import type { CellSyntaxError } from '../compiler/syntax-error';
import type { Diagnostic } from '../compiler/types';

/** The error that a stopped cell throws. */
export const STOPPED: CellError = {
  ename: 'Stopped',
  evalue: 'The cell was stopped.',
  traceback: [
    'Stopped. The variables and functions that were already defined are still available.',
  ],
};

/** Returns the message for a thrown value. Its traceback is what Node prints, including fields and cause. */
export function describeError(error: unknown): CellError {
  if (error === STOPPED) return STOPPED;
  try {
    const text = inspect(error);
    const { name, message } = error instanceof Error ? error : { name: 'Thrown', message: text };
    return { ename: asString(name), evalue: asString(message), traceback: text.split('\n') };
  } catch {
    return describeError('a value that throws when it is shown');
  }
}

/** Returns the message for an error that was thrown outside the code that the cell awaits. */
export function describeUncaught(thrown: unknown): CellError {
  const error = describeError(thrown);
  const advice =
    "This error comes from code that nothing was waiting for. If you called an `async` function without `await`, add `await` before that call. Otherwise, the cause may be a timer, even an earlier cell's timer. A timer keeps running after you delete its code, so to end it, restart the kernel.";
  return { ...error, traceback: [...error.traceback, advice] };
}

/** Returns the message for a kernel whose directory no longer exists. */
export function describeMovedFolder(folder: string): CellError {
  const problem = `This cell was not run, because the folder ${folder} has been renamed, moved or deleted since the kernel started in it.`;
  const traceback = [
    problem,
    'Give the folder its old name and place again, and then rerun this cell.',
    "To keep the change instead, choose Kernel > Shut Down Kernel, and then open the notebook from its new place. Don't use Restart Kernel, which needs the old folder too.",
  ];
  return { ename: 'MovedFolder', evalue: problem, traceback };
}

/** Code can assign any value to an error's name or message, but the protocol requires strings. */
function asString(value: unknown): string {
  return typeof value === 'string' ? value : inspect(value);
}

/** TypeScript's codes for a name that nothing declares. */
const UNKNOWN_NAME = [2304, 2503, 2552, 18004];
const RUN_ABOVE =
  'If another cell defines this name, the cells above have to run first. To run them, choose Run > Run All Above Selected Cell.';
const MOVE_BACK =
  "This notebook imports '../lib', so it runs only in a directory beside the course's lib. Move it back into notebooks or exercises, and then shut down its kernel and open it again.";
const IMPORT_ONE_LIBRARY =
  "These types differ only because one of the imports names a file of the library, such as '../lib/index'. Write '../lib' instead.";

/** Returns the message for a cell's first five type errors, each with the line that it refers to. */
export function describeDiagnostics(
  diagnostics: Diagnostic[],
  source: string,
  namesAbove?: string[],
): CellError {
  const traceback = diagnostics
    .slice(0, 5)
    .flatMap(({ message, code, line, column }) => [
      `line ${line}: ${message} (TS${code})`,
      ...pointAt(source, line, column),
    ]);
  const unknown = diagnostics.flatMap((each) => unknownNameIn([each]) ?? []);
  if (unknown.some((name) => !namesAbove || namesAbove.includes(name))) traceback.push(RUN_ABOVE);
  if (diagnostics.some(({ message }) => message.startsWith("Cannot find module '../lib'"))) {
    traceback.push(MOVE_BACK);
  }
  if (diagnostics.some(mixesSourceAndCompiledTypes)) traceback.push(IMPORT_ONE_LIBRARY);
  return { ename: 'TypeScriptError', evalue: diagnostics[0].message, traceback };
}

/** The type check reads `'../lib'` from `lib/dist`, but `'../lib/index'` from the library's sources. */
function mixesSourceAndCompiledTypes({ message }: Diagnostic): boolean {
  const [, file] = /\/lib\/dist\/([^"]+")/.exec(message) ?? [];
  return file !== undefined && message.includes(`/lib/${file}`);
}

/** Returns the first name that TypeScript couldn't find. */
export function unknownNameIn(diagnostics: Diagnostic[]): string | undefined {
  return diagnostics.find(({ code }) => UNKNOWN_NAME.includes(code))?.message.split("'")[1];
}

/** Adds where to find a deleted definition to an error about its name. */
export function withRecovery(
  error: CellError,
  name: string,
  { passedAnswer, keptCopy }: { passedAnswer?: string; keptCopy?: string },
): CellError {
  const file = passedAnswer ?? keptCopy;
  if (!file) return error;
  const contents = passedAnswer
    ? 'has your last answer that passed'
    : 'is an earlier version of this notebook';
  const other =
    passedAnswer && keptCopy ? ` ${keptCopy} also has a definition, which may be newer.` : '';
  const advice = `If you deleted the definition of ${name} by mistake, copy it from ${file} in this notebook's directory. That file ${contents}.${other}`;
  return { ...error, traceback: [...error.traceback, advice] };
}

/** Reports only the first syntax error, because any further errors usually follow from it. */
export function describeSyntaxError(error: CellSyntaxError, source: string): CellError {
  const { message, line, column } = error;
  const traceback = [message, ...pointAt(source, line, column)];
  return { ename: 'SyntaxError', evalue: message, traceback };
}

/** A name whose value no longer corresponds to the notebook's text. `describeOutdated` explains each reason. */
export interface OutdatedName {
  name: string;
  reason: 'failed' | 'edited' | 'replaced' | 'derived' | 'removed';
  /** The text of the cell to run again or, if the name was removed, of the cell that declared it. */
  source: string;
  /** The name from which a `derived` value was computed, and whose cell has been changed and run since. */
  input?: string;
}

/** Explains why a cell that depends on an outdated name was not run, and what to do about it. */
export function describeOutdated({ name, reason, source, input }: OutdatedName): CellError {
  const [problem, remedy] = {
    failed: [
      `The cell that defines ${name} has an error to fix first.`,
      'Fix the error and run that cell, and then run this cell again.',
    ],
    edited: [
      `The cell that defines ${name} has been edited since it last ran.`,
      'Run that cell, and then run this cell again.',
    ],
    replaced: [
      `The value of ${name} was overwritten by code that is no longer in the notebook.`,
      `Run the cell that defines ${name}, and then run this cell again.`,
    ],
    derived: [
      `The cell that defines ${name} last ran with an earlier version of ${input}.`,
      'Run that cell, and then run this cell again.',
    ],
    removed: [
      `The definition of ${name} has been renamed, moved or deleted since it ran.`,
      `Run a cell that defines ${name}, and then run this cell again.`,
    ],
  }[reason];
  const lines = source.trim().split('\n');
  const line = lines.find((each) => !/^\s*(\/\/|\/?\*)/.test(each) && wordsOf(each).has(name));
  const place = reason === 'removed' ? 'The definition was:' : 'That cell contains this line:';
  const traceback = [
    problem,
    `This cell was not run, because it depends on ${name}.`,
    remedy,
    ...(line ? [place, `  ${line.trim()}`] : []),
  ];
  return { ename: 'OutdatedName', evalue: problem, traceback };
}

/** Returns a line of a cell, followed by a line with a caret below the column. */
function pointAt(source: string, line: number, column: number): string[] {
  return [`  ${source.split('\n')[line - 1]}`, `  ${' '.repeat(column - 1)}^`];
}

const mapsOf = new Map<string, SourceMap[]>();

/**
 * Registers source maps, so that stack traces give the line numbers that the learner sees.
 *
 * @param name the file name that the compiled code runs with
 * @param maps one for each step of its compilation, the last step first
 */
export function addSourceMaps(name: string, maps: object[]): void {
  const parsed = maps.map((map) => new SourceMap(map as never));
  mapsOf.set(name, parsed);
}

/** Makes stack traces show only the frames in the learner's code, unless there are no such frames. */
export function showLinesOfCells(): void {
  Error.prepareStackTrace = (error, sites) => {
    const learnerFrames = sites.flatMap((site) => {
      const file = site.getFileName() ?? '';
      const maps = mapsOf.get(file);
      if (!maps) return [];
      let [line, column] = [site.getLineNumber()! - 1, site.getColumnNumber()! - 1];
      for (const map of maps) {
        const entry = map.findEntry(line, column);
        if ('originalLine' in entry) [line, column] = [entry.originalLine, entry.originalColumn];
      }
      const name = site.getFunctionName() ?? '$cell';
      const place = `${file}:${line + 1}`;
      return [name === '$cell' ? place : `${name} (${place})`];
    });
    return [
      Error.prototype.toString.call(error),
      ...(learnerFrames.length ? learnerFrames : sites),
    ].join('\n    at ');
  };
}
