// Which tests a call of `npm test` runs, and what their output adds up to.

export type Scope = 'unit' | 'default' | 'long' | 'all';

const SLOW = /\.(long|release)\.test\.ts$/;

export const isSlow = (file: string): boolean => SLOW.test(file);

export const isForRelease = (file: string): boolean => file.endsWith('.release.test.ts');

export const isUnit = (file: string): boolean => file.endsWith('.unit.test.ts');

/** The numbers of the exercises whose solutions take so long to run that they are a long test. */
export const SLOW_SOLUTIONS = ['2', '3', '4'];

export interface Tally {
  passed: number;
  failed: number;
  skipped: number;
}

const SUFFIXES: Record<Scope, string> = {
  unit: '.unit.test.ts',
  default: '.test.ts',
  long: '.long.test.ts',
  all: '.test.ts',
};

/**
 * Returns the test files of a scope. If there are words, a file's path must contain one of them. A word
 * keeps finding a file after the file has been renamed to a slower kind of test.
 */
export function selectTests(files: string[], scope: Scope, words: string[]): string[] {
  const tests = files.filter((file) => file.endsWith(SUFFIXES[scope]));
  if (words.length === 0) return tests.filter((file) => scope !== 'default' || !isSlow(file));
  return tests.filter((file) => {
    const names = [file, file.replace(SLOW, SUFFIXES.long), file.replace(SLOW, SUFFIXES.default)];
    return words.some((word) => names.some((name) => name.includes(word)));
  });
}

/** Returns the counts in a job's closing line. A job that crashed or printed none has failed. */
export function tallyOf(output: string, exitCode: number | null): Tally {
  const lines = output.matchAll(/^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$/gm);
  const [, passed = 0, failed = 1, skipped = 0] = [...lines].at(-1) ?? [];
  return {
    passed: Number(passed),
    failed: Math.max(Number(failed), exitCode === 0 ? 0 : 1),
    skipped: Number(skipped),
  };
}

/** Returns the line that ends a job's output, which `tallyOf` reads. */
export function closingLine({ passed, failed, skipped }: Tally): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}

const SKIPPED = 'Skipped: ';

/** Returns the line with which a job reports a skipped test, and which `skipReasonsIn` reads. */
export const skipLine = (reason: string): string => SKIPPED + reason.replaceAll('\n', ' ');

/** Returns the reason for each skipped test in a job's output. */
export function skipReasonsIn(output: string): string[] {
  const lines = output.split('\n').filter((line) => line.startsWith(SKIPPED));
  return lines.map((line) => line.slice(SKIPPED.length));
}

/** Returns a job's output without its closing line and its skipped tests, which the summary reports. */
export function detailsIn(output: string): string {
  const isDetail = (line: string): boolean =>
    !line.startsWith(SKIPPED) && !/^\d+ passed, \d+ failed/.test(line);
  return output.split('\n').filter(isDetail).join('\n').trim();
}

/**
 * Parts of the names of the slow tests that need a company's certificates. They install packages, or
 * they run a lesson that may download kube-apiserver.
 */
export const DOWNLOADING = [
  'course/hub/test/',
  'update/test/earlier-releases.release',
  'jupyterlab/test/saving/jupytext.release',
  'jupyterlab/test/lessons.release',
  'setup/test/package.release',
  'kernel/plain-tslab.release',
  'race/test/orms.release',
  'race/test/packages.release',
  'real/servers/',
  'test/lessons/edited.release',
  'test/optional-lessons.long',
];

/** Returns whether a slow test may download something. */
export const mayDownload = (file: string): boolean =>
  DOWNLOADING.some((part) => file.includes(part));

/**
 * Parts of the names of the jobs that take longest, with the slowest first. If one of them started
 * last, the other cores would be idle until it ended.
 */
export const SLOWEST = [
  'hub/test/hub.release',
  'site/test/every-page.release',
  'jupyterlab/test/lessons.release',
  'kernel/plain-tslab.release',
  'update/test/earlier-releases.release',
  'setup/test/package.release',
  'site/test/pages-in-full.release',
  'setup/test/company.release',
  'grade/test/answers.release',
  'test/lessons/edited.release',
  'site/test/exercises.long',
  'hub/test/images.',
  'jupyterlab/test/loop.long',
  'test/optional-lessons.long',
  'test/lessons/tasks.long',
  'test/released.release',
  'tasks/test/quick-answers',
  'kernel/kernel.test',
];

/** Returns the jobs in the order in which they should start: the slowest first, and the unit tests last. */
export function slowestFirst<Job extends { name: string }>(jobs: Job[]): Job[] {
  const rank = ({ name }: Job): number => {
    const index = SLOWEST.findIndex((part) => name.includes(part));
    const kind = isSlow(name) ? 0 : isUnit(name) ? 2 : 1;
    return index >= 0 ? index : SLOWEST.length + kind;
  };
  return jobs.toSorted((one, other) => rank(one) - rank(other));
}
