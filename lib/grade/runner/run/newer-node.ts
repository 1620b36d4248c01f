// Recognises code that needs a newer Node than the grader's, because its error looks like the student's own.
import get from 'lodash/get';
import assert from 'node:assert';
import { withoutComments } from '../../../kernel/compiler/comments';

/** An addition since Node 20, or a group of additions that arrived in the same version. */
interface Feature {
  /** A Node has the feature if this path exists among its globals. */
  path: string;
  /** Matches a use of the feature, in a cell's code or in its error. */
  usage: RegExp;
}

interface CodeCell {
  source: string;
  error?: string;
  /** Returns the cell's name for a message, such as "1st code cell under 1.2". */
  place(): string;
}

const ITERATOR_HELPER = '(drop|every|filter|find|flatMap|forEach|map|reduce|some|take|toArray)';
/** Arrays have methods with the same names, so this requires an iterator, as in `.values().some`. */
const HELPER_IN_CODE = String.raw`\.(keys|values|entries)\(\)\s*\.${ITERATOR_HELPER}\b`;
/** If the iterator is in a variable, only the type error shows that it is an iterator. */
const HELPER_IN_ERROR = `${ITERATOR_HELPER}(?=' .*Iterator<)`;

const SET_METHOD =
  '(union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom)';

const FEATURES: Feature[] = [
  { path: 'Array.fromAsync', usage: /\bArray\.fromAsync\b/ },
  { path: 'assert.partialDeepStrictEqual', usage: /\bpartialDeepStrictEqual\b/ },
  { path: 'Iterator', usage: RegExp(`${HELPER_IN_CODE}|${HELPER_IN_ERROR}`) },
  // `this.getOrInsert` is a method that the student has written.
  { path: 'Map.prototype.getOrInsert', usage: /(?<!\bthis)\.getOrInsert(Computed)?\b/ },
  { path: 'Object.groupBy', usage: /\b(Map|Object)\.groupBy\b/ },
  { path: 'Promise.try', usage: /\bPromise\.try\b/ },
  { path: 'Promise.withResolvers', usage: /\bPromise\.withResolvers\b/ },
  // lodash has functions with some of these names, and they work on every Node.
  { path: 'Set.prototype.union', usage: RegExp(String.raw`(?<!_|lodash)\.${SET_METHOD}(?=\()`) },
];

/** `assert` is a module, but it is added to the globals so that a feature's path can name it. */
const GLOBALS = { __proto__: globalThis, assert };

/**
 * Returns a warning if a cell uses a feature that this Node lacks.
 *
 * @param globals lets a test stand in for another version of Node
 */
export function warnOfOldNode(cells: CodeCell[], globals: object = GLOBALS): string | undefined {
  const missingFeatures = FEATURES.filter(({ path }) => !get(globals, path));
  for (const feature of missingFeatures) {
    for (const cell of cells) {
      const use = findUse(feature, cell);
      if (!use) continue;
      return `this grade may be too low, because the ${cell.place()} uses \`${use}\`, which the grader's Node ${process.versions.node} doesn't have. Grade the notebook on Node 26, or rewrite that code`;
    }
  }
  return undefined;
}

/** Returns the text with which a cell uses a feature, on one line. */
function findUse({ usage }: Feature, { source, error = '' }: CodeCell): string | undefined {
  // The error alone isn't enough, because an answer may catch it.
  const match = usage.exec(withoutComments(source)) ?? usage.exec(error);
  return match?.[0].replace(/\s/g, '');
}
