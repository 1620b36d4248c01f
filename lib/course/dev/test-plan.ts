// Which tests a call of `npm test` runs, and what their output adds up to.
import type { ManifestEntry } from '../../manifest';

export type Scope = 'unit' | 'default' | 'all';

export interface Tally {
  passed: number;
  failed: number;
  skipped: number;
}

/** Returns the test files of a scope. If there are words, a file's path must contain one of them. */
export function selectTests(files: string[], scope: Scope, words: string[]): string[] {
  return files
    .filter((file) => file.endsWith(scope === 'unit' ? '.unit.test.ts' : '.test.ts'))
    .filter((file) => scope === 'all' || !file.endsWith('.long.test.ts'))
    .filter((file) => words.length === 0 || words.some((word) => file.includes(word)));
}

/** Returns the numbers of the notebooks whose outputs a scope compares with a fresh run. */
export function selectNotebooks(entries: readonly ManifestEntry[], scope: Scope): string[] {
  return entries
    .filter(({ testAllOnly }) => scope === 'all' || !testAllOnly)
    .map(({ number }) => number);
}

/** Returns the counts in a stage's closing line. A stage that crashed or printed none has failed. */
export function tallyOf(output: string, exitCode: number | null): Tally {
  const lines = output.matchAll(/^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$/gm);
  const [, passed = 0, failed = 1, skipped = 0] = [...lines].at(-1) ?? [];
  return {
    passed: Number(passed),
    failed: Math.max(Number(failed), exitCode === 0 ? 0 : 1),
    skipped: Number(skipped),
  };
}

/** Returns the line that ends a stage's output, which `tallyOf` reads. */
export function closingLine({ passed, failed, skipped }: Tally): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}
