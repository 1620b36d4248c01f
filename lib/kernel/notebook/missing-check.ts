// Recognises the edits after which a check gives no verdict.
import { withoutComments } from '../compiler/comments';
import { wordsOf } from '../compiler/names';
import checkLines from './check-lines.json';

/** By a cell's id, the line that calls its check, followed by the imports and definitions that the course provides there. */
const CHECKS: Record<string, string[]> = checkLines;
const DEFINITION =
  /\bimport\s[^'"]*|^(?:export )?(?:async )?(?:const|let|function|type|interface) \w+/gm;

const UNCOMMENT_PUZZLE =
  "Your design isn't checked, because the call to `findTheRace` is commented out. Uncomment that call, and run the cell again.";

export const SAVE_IF_MOVED =
  'If another cell already calls the check, ignore this notice, and save the notebook.';

export const RENAME_CHECK =
  "Your code defines its own `check`, which hides the course's `check` function. Rename yours, run its cell, and then run this cell again.";

/**
 * Says how to restore a cell's check, if the check is missing or commented out and no other cell calls it.
 * The advice is Markdown, and may end with a code block.
 *
 * @param readNotebook returns the code of all cells by their ids, which may lack the latest edits
 */
export function describeMissingCheck(
  cellId: string,
  source: string,
  readNotebook?: () => Map<string, string> | undefined,
): string | undefined {
  const code = withoutComments(source);
  if (source.includes('findTheRace(') && !code.includes('findTheRace(')) return UNCOMMENT_PUZZLE;
  const [call, ...provided] =
    CHECKS[cellId] ?? Object.values(CHECKS).find(([each]) => source.includes(each)) ?? [];
  if (!call || hasCall(code, call)) return undefined;

  // If only the call is gone, it may be in a cell that isn't saved yet, so this cell's saved code counts.
  const mayHaveMoved = defines(code, call.split(/\W/)[1]) && !hasCall(source, call);
  const others = [...(readNotebook?.() ?? [])].filter(([id]) => id !== cellId || mayHaveMoved);
  const all = [code, ...others.map(([, each]) => withoutComments(each))].join('\n');
  if (hasCall(all, call)) return undefined;

  // An exercise imports `check` in its first cell, whereas a task has its own imports.
  const scope = checksQuestion(call) ? all : code;
  const imports = provided.filter((each) => each.startsWith('import '));
  const ending = [call];
  const isMissing = (name: string, within = scope): boolean =>
    wordsOf([code, ...ending].map(withoutComments).join('\n')).has(name) && !defines(within, name);
  // A definition may use the definitions above it, so the last one is considered first.
  for (const each of provided.slice(imports.length).reverse()) {
    if (isMissing(each.split(' ')[1], all)) ending.unshift(each);
  }
  const missing = imports.flatMap((line) => narrowImport(line, isMissing) ?? []).join(' ');
  const addImports = missing && `\`${missing}\` as its first line, and `;
  const addEnding =
    ending.length > 1
      ? `this code at its end:\n\n\`\`\`ts\n${ending.join('\n\n')}\n\`\`\``
      : `\`${call}\` as its last line.`;
  // A second definition that stayed in a question's check would override the answer above it.
  const clear = checksQuestion(call) && cellId in CHECKS && code.trim() ? adviceToClear(call) : '';
  return `Your answer isn't checked, because this cell's check is missing or commented out. ${clear}Run this cell again with ${addImports}${addEnding}`;
}

/** The answer's own cell may also define types that the answer needs, so they have to stay. */
function adviceToClear(call: string): string {
  const [answer] = /\w+(?=\)$)/.exec(call)!;
  return `If you typed an answer here, move it to the answer's own cell, where it replaces only the definition of \`${answer}\`. Delete anything else here. `;
}

/** Returns an import with only the wanted names, because importing a name twice is an error. */
function narrowImport(line: string, isWanted: (name: string) => boolean): string | undefined {
  const [start, list, end] = line.split(/ [{}] /);
  const wanted = list.split(', ').filter((each) => isWanted(each.split(' ').at(-1)!));
  return wanted.length > 0 ? `${start} { ${wanted.join(', ')} } ${end}` : undefined;
}

/** Returns whether some code calls the same check as `call` does, with any answer. */
function hasCall(code: string, call: string): boolean {
  const [start] = /\w+\(('.*')?/.exec(call)!;
  return code.replace(/\s/g, '').replace(/["`]/g, "'").includes(start);
}

const defines = (code: string, name: string): boolean =>
  wordsOf(code.match(DEFINITION)?.join() ?? '').has(name);

/** Returns whether a cell is the check of an exercise's question. */
export const checksQuestion = (source: string): boolean => /^await check\('\d+\.\d+'/.test(source);
