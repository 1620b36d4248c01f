// Recognises code that needs a newer Node than the grader's, because its error looks like the student's own.
import get from 'lodash/get';
import assert from 'node:assert';
import { withoutComments } from '../../../kernel/compiler/comments';

const HELPER = '(drop|every|filter|find|flatMap|forEach|map|reduce|some|take|toArray)';
/** Each pattern finds the uses of some additions since Node 20, and its key is one of those additions. */
const USES: Record<string, RegExp> = {
  'Array.fromAsync': /\bArray\.fromAsync\b/,
  'assert.partialDeepStrictEqual': /\bpartialDeepStrictEqual\b/,
  // If the iterator is in a variable, only the type error shows what it is.
  Iterator: RegExp(`\\.(keys|values|entries)\\(\\)\\s*\\.${HELPER}\\b|${HELPER}(?=' .*Iterator<)`),
  'Map.prototype.getOrInsert': /(?<!\bthis)\.getOrInsert(Computed)?\b/,
  'Object.groupBy': /\b(Map|Object)\.groupBy\b/,
  'Promise.try': /\bPromise\.try\b/,
  'Promise.withResolvers': /\bPromise\.withResolvers\b/,
  'Set.prototype.union': /(?<!_|lodash)\.(union|intersection|difference|isSu\w+setOf)(?=\()/,
};

/** Returns a warning if a cell uses a feature that this Node lacks. It reads the code, because an answer may catch the error. */
export function warnOfOldNode(
  cells: { source: string; error?: string; place(): string }[],
  globals: object = { __proto__: globalThis, assert },
): string | undefined {
  for (const [feature, pattern] of Object.entries(USES)) {
    if (get(globals, feature)) continue;
    for (const { source, error = '', place } of cells) {
      const use = pattern.exec(`${withoutComments(source)}\n${error}`)?.[0].replace(/\s/g, '');
      if (!use) continue;
      return `this grade may be too low, because the ${place()} uses \`${use}\`, which the grader's Node ${process.versions.node} doesn't have. Grade the notebook on Node 26, or rewrite that code`;
    }
  }
  return undefined;
}
