import { type Letters, ModelError } from './world';

/** Every different ordering of the letters, alphabetically. */
export function* orderings(letters: Letters): Generator<string> {
  checkLetters(letters);
  const ordering = Object.keys(letters)
    .sort()
    .flatMap((letter) => Array<string>(letters[letter]).fill(letter));
  do yield ordering.join('');
  while (rearrange(ordering));
}

/** How many orderings there are: 8!/(3!·3!·2!) = 560. Above 2^53 it's the nearest number. */
export function countOrderings(letters: Letters): number {
  checkLetters(letters);
  let placed = 0n;
  let count = 1n;
  for (const times of Object.values(letters)) {
    for (let i = 1n; i <= times; i += 1n) count = (count * ++placed) / i;
  }
  return Number(count);
}

/** How to sum up all orderings that begin with a prefix. */
export interface Fold<Result> {
  /** The result of one whole ordering. */
  leaf(ordering: string): Result;
  /** Combines the results of the letters that can follow. */
  branch(results: Result[], prefix: string): Result;
  /** Adds what the last letter of a prefix did to the result of all that follows it. */
  edge?(result: Result, prefix: string): Result;
  /** Equal for prefixes of one length that have the same result. Only the first of them is followed. */
  key?(prefix: string, left: Letters): string;
  /** Goes through the alphabet from its end. */
  backwards?: boolean;
}

/** Walks the tree of all orderings depth first, in alphabetical order. */
export function foldOrderings<Result>(letters: Letters, fold: Fold<Result>): Result {
  const alphabet = Object.keys(letters).sort();
  if (fold.backwards) alphabet.reverse();
  const length = lengthOf(letters);
  const left = { ...letters };
  const known = Array.from({ length }, () => new Map<string | undefined, Result>());

  function visit(prefix: string): Result {
    if (prefix.length === length) return fold.leaf(prefix);
    const key = prefix === '' ? undefined : fold.key?.(prefix, left);
    const same = known[prefix.length].get(key);
    if (same !== undefined) return same;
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
    if (key !== undefined) known[prefix.length].set(key, result);
    return result;
  }
  return visit('');
}

/** Some orderings at random, and the same ones every time. */
export function sampleOrderings(letters: Letters, count: number): string[] {
  const [first] = orderings(letters);
  let seed = 1;
  const below = (limit: number): number => {
    seed = (seed * 48_271) % 2_147_483_647; // Park and Miller's generator
    return seed % limit;
  };
  return Array.from({ length: count }, () => {
    const left = [...first];
    return Array.from(first, () => left.splice(below(left.length), 1)).join('');
  });
}

/** The letters that are still to come after a prefix. */
export function lettersLeft(letters: Letters, prefix: string): Letters {
  const left: Record<string, number> = { ...letters };
  for (const letter of prefix) left[letter] -= 1;
  return left;
}

export function lengthOf(letters: Letters): number {
  return Object.values(letters).reduce((total, times) => total + times, 0);
}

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

/** The next permutation in alphabetical order, in place; false after the last. */
function rearrange(ordering: string[]): boolean {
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
