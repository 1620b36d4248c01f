// Lists, counts, samples and traverses the orderings of a set of letters.
import { type Letters, ModelError } from './world';

/** Yields every distinct ordering of the letters, in alphabetical order. */
export function* orderings(letters: Letters): Generator<string> {
  checkLetters(letters);
  const ordering = Object.keys(letters)
    .sort()
    .flatMap((letter) => Array<string>(letters[letter]).fill(letter));
  do yield ordering.join('');
  while (nextPermutation(ordering));
}

/**
 * Returns the number of orderings, without listing them. For `{ A: 3, B: 3, P: 2 }` that is
 * 8!/(3!·3!·2!) = 560. A result above 2^53 is rounded.
 */
export function countOrderings(letters: Letters): number {
  checkLetters(letters);
  let placed = 0n;
  let count = 1n;
  for (const times of Object.values(letters)) {
    for (let i = 1n; i <= times; i += 1n) count = (count * ++placed) / i;
  }
  return Number(count);
}

/** Describes how to compute one result for all the orderings that begin with a prefix. */
export interface Fold<Result> {
  /** Returns the result of one complete ordering. */
  leaf(ordering: string): Result;
  /** Returns the result of a prefix, given the result for each letter that can follow it. */
  branch(results: Result[], prefix: string): Result;
  /** Returns the result of a prefix with the effect of its last step added. */
  edge?(result: Result, prefix: string): Result;
  /**
   * Returns a cache key. Prefixes with the same length and key must have the same result, because
   * only the first of them is extended.
   */
  key?(prefix: string, left: Letters): string;
  /** Visits the orderings in reverse alphabetical order. */
  backwards?: boolean;
}

/** Traverses the tree of all orderings depth first, and returns the combined result of them all. */
export function foldOrderings<Result>(letters: Letters, fold: Fold<Result>): Result {
  const alphabet = Object.keys(letters).sort();
  if (fold.backwards) alphabet.reverse();
  const length = lengthOf(letters);
  const left = { ...letters };
  const cache = Array.from({ length }, () => new Map<string, Result>());

  function visit(prefix: string): Result {
    if (prefix.length === length) return fold.leaf(prefix);
    const key = prefix === '' ? undefined : fold.key?.(prefix, left);
    const cached = key === undefined ? undefined : cache[prefix.length].get(key);
    if (cached !== undefined) return cached;
    const results: Result[] = [];
    for (const letter of alphabet) {
      if (left[letter] === 0) continue;
      left[letter] -= 1;
      const longer = prefix + letter;
      const result = visit(longer);
      results.push(fold.edge ? fold.edge(result, longer) : result);
      left[letter] += 1;
    }
    const result = fold.branch(results, prefix);
    if (key !== undefined) cache[prefix.length].set(key, result);
    return result;
  }
  return visit('');
}

/** Returns pseudo-random orderings. The seed is fixed, so every call returns the same sample. */
export function sampleOrderings(letters: Letters, count: number): string[] {
  const [first] = orderings(letters);
  let seed = 1;
  const randomBelow = (limit: number): number => {
    seed = (seed * 48_271) % 2_147_483_647; // Park and Miller's generator
    return seed % limit;
  };
  return Array.from({ length: count }, () => {
    const left = [...first];
    return Array.from(first, () => left.splice(randomBelow(left.length), 1)).join('');
  });
}

/** Returns the number of times that each letter is still to come after a prefix. */
export function lettersLeft(letters: Letters, prefix: string): Letters {
  const left: Record<string, number> = { ...letters };
  for (const letter of prefix) left[letter] -= 1;
  return left;
}

/** Returns the number of steps in a complete ordering. */
export function lengthOf(letters: Letters): number {
  return Object.values(letters).reduce((total, times) => total + times, 0);
}

/** Throws a `ModelError` unless every key is one character and every count is a whole number. */
export function checkLetters(letters: Letters): void {
  if (typeof letters !== 'object' || Array.isArray(letters)) {
    throw new ModelError(
      '`letters` must say how often each letter occurs in an ordering, as in `{ A: 2, B: 2 }`.',
    );
  }
  for (const [letter, times] of Object.entries(letters)) {
    if (letter.length !== 1) {
      throw new ModelError(
        `Each step needs a single letter, such as A, so you can't use '${letter}'.`,
      );
    }
    if (!Number.isInteger(times) || times < 0) {
      throw new ModelError(
        `${letter} can't occur ${times} times in an ordering. Use a whole number that is 0 or more.`,
      );
    }
  }
}

/**
 * Changes the array into its next permutation in alphabetical order. Returns false after the last.
 */
function nextPermutation(ordering: string[]): boolean {
  let i = ordering.length - 2;
  while (i >= 0 && ordering[i] >= ordering[i + 1]) i -= 1;
  if (i < 0) return false;
  let j = ordering.length - 1;
  while (ordering[j] <= ordering[i]) j -= 1;
  [ordering[i], ordering[j]] = [ordering[j], ordering[i]];
  for (let from = i + 1, to = ordering.length - 1; from < to; from += 1, to -= 1) {
    [ordering[from], ordering[to]] = [ordering[to], ordering[from]];
  }
  return true;
}
