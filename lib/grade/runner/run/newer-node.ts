// Recognises code that needs a newer Node than the grader's, because its error looks like the student's own.
import get from 'lodash/get';
import assert from 'node:assert';
import { withoutComments } from '../../../kernel/compiler/comments';
import { quote } from '../../checks/message';

/** The newest Node that `.ci/run` tests. It has all of the features below. */
export const NEWEST_NODE = 26;

/** The additions since Node 20 that an answer is likely to use, by the object that has them. */
const NEWER_FEATURES: Record<string, string> = {
  Array: 'fromAsync',
  assert: 'partialDeepStrictEqual',
  Error: 'isError',
  globalThis: 'AsyncDisposableStack DisposableStack',
  Iterator: 'concat from',
  'Iterator.prototype': 'drop every filter find flatMap forEach map reduce some take toArray',
  Map: 'groupBy',
  'Map.prototype': 'getOrInsert getOrInsertComputed',
  Object: 'groupBy',
  Promise: 'try withResolvers',
  RegExp: 'escape',
  'Set.prototype':
    'difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union',
};

/**
 * Returns a warning if a cell uses a feature that the grader's Node lacks. It reads the code instead of
 * the verdicts, because an answer may catch the error.
 */
export function warnOfOldNode(
  cells: { source: string; error?: string; place(): string }[],
  has: (feature: string) => boolean = isInThisNode,
): string | undefined {
  const missing = Object.entries(NEWER_FEATURES).flatMap(([owner, names]) =>
    names.split(' ').flatMap((name) => (has(`${owner}.${name}`) ? [] : { owner, name })),
  );
  for (const { source, error = '', place } of cells) {
    const text = `${withoutComments(source)}\n${error}`;
    const used = missing.find(({ owner, name }) => useOf(owner, name).test(text));
    if (!used) continue;
    const feature = `${used.owner}.${used.name}`.replace('globalThis.', '');
    return `this grade may be too low, because the ${place()} uses ${quote(feature)}, which the grader's Node ${process.versions.node} doesn't have. Grade the notebook on Node ${NEWEST_NODE}, or rewrite that code`;
  }
  return undefined;
}

function isInThisNode(feature: string): boolean {
  return Boolean(get({ assert }, feature) ?? get(globalThis, feature));
}

/** Returns a pattern for the code that uses a feature, which doesn't match lodash's or an array's functions. */
function useOf(owner: string, name: string): RegExp {
  if (owner === 'globalThis') return new RegExp(`\\bnew ${name}\\(`);
  if (owner === 'Iterator.prototype') {
    // If the iterator is in a variable, only the type error shows what it is.
    const typeError = `'${name}' does not exist on type '\\w*(Iterator|Generator)<`;
    return new RegExp(`\\.(keys|values|entries)\\(\\)\\s*\\.${name}\\(|${typeError}`);
  }
  const receiver = owner.endsWith('.prototype') ? '(?<!\\b(?:_|lodash|this))' : `\\b${owner}`;
  return new RegExp(`${receiver}\\.${name}[(<]`);
}
