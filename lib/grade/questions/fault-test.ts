import chunk from 'lodash/chunk';
import { withoutComments } from '../../kernel/compiler/comments';
import type { ImporterTest } from '../../real/importer';
import { FREEZE_POINTS, type FreezePoint } from '../../real/importer/import-file';
import { openImporterTest } from '../../real/importer/importer-test';
import {
  type brokenImporters,
  importers,
  type rightImporters,
} from '../../real/importer/importers';
import { DAYS } from '../../real/importer/price-file';
import type { Database } from '../../real/servers/database';
import { dataTable } from '../../show/data-table';
import { escape, Shown } from '../../show/shown';
import { firstLines, quote, quoteValue } from '../checks/message';
import { IgnoredCalls } from '../checks/ignored-calls';
import { withPostgres } from '../checks/on-postgres';
import { failed, passed, type Verdict } from '../checks/question';
import { runWithTimeout } from './test-timeout';

type FaultTest = (test: ImporterTest) => unknown;
type ImporterName = keyof typeof importers;
type CorrectName = keyof typeof rightImporters;
type BrokenName = Exclude<ImporterName, CorrectName>;

/** How the learner's test ended on one importer. */
interface TestResult {
  error?: string;
  returned?: unknown;
  /** Where the test froze the first pod that it started. */
  freezeAt?: FreezePoint;
  /** The first function that the test called without waiting for its result. */
  ignoredCall?: string;
}

/** The time limit that the pages and the grade set for a check of exercise 4. */
const CHECK_LIMIT_MS = 120_000;
const MAX_ERROR_LINES = 30;

/** The pages can't freeze a pod in a transaction, and an answer has to get the same verdict there. */
const PORTABLE_FREEZE_POINTS = FREEZE_POINTS.filter((point) => point !== 'in-transaction');

/**
 * Judges question 4.1. The learner's test has to pass on every correct importer and fail on every
 * broken one, and the verdict names the first importer for which it doesn't.
 */
export async function judgeFaultTest(answer: unknown): Promise<Verdict> {
  if (typeof answer !== 'function') {
    return failed(`Your answer is ${quoteValue(answer)}, but it has to be an \`async\` function.`);
  }
  return withPostgres((postgres) => tryImporters(postgres, answer as FaultTest));
}

async function tryImporters(postgres: Database, faultTest: FaultTest): Promise<Verdict> {
  // A grade enforces the same limit itself, in a way that allows for a busy machine.
  const deadline = globalThis.process?.env?.LEASE_LAB_UNTIMED
    ? new AbortController().signal
    : AbortSignal.timeout(CHECK_LIMIT_MS);
  // Running more than two importers at once wouldn't be faster.
  for (const pair of chunk(Object.keys(importers) as ImporterName[], 2)) {
    const results = await Promise.all(
      pair.map((name) => runOn(name, postgres, faultTest, deadline)),
    );
    if (deadline.aborted) {
      return failed(
        `Your test didn't finish on all importers within ${CHECK_LIMIT_MS / 1_000} s. Look for a loop that never ends, or a pod that is blocked.`,
      );
    }
    for (const [i, name] of pair.entries()) {
      const { error, ignoredCall } = results[i];
      if (isCorrect(name) && error && (ignoredCall || SHOWS_PROMISE.test(error))) {
        return failed(`Your test failed on a correct importer. ${missingAwait(ignoredCall)}`);
      }
      if (isCorrect(name) && error) return falseAlarm(name, error);
      if (!isCorrect(name) && !error) return missedBug(name, results[i], faultTest);
    }
  }
  const bugs = Object.values(BROKEN_IMPORTERS).map(({ bug }) => ({ 'broken importer': bug }));
  return passed(
    `Your test passed on all ${Object.keys(CORRECT_IMPORTERS).length} correct importers, and it caught the bug in each of the ${bugs.length} broken ones.`,
    dataTable(bugs),
  );
}

function isCorrect(name: ImporterName): name is CorrectName {
  return name in CORRECT_IMPORTERS;
}

/** An assertion prints a promise like this, even one that the learner's own helper returned. */
const SHOWS_PROMISE = /Promise \{/;

function missingAwait(call?: string): string {
  return call
    ? `It didn't wait for the promise that \`${call}\` returned, so put \`await\` before that call.`
    : 'It compared a promise instead of its value, so put `await` before each call of an `async` function.';
}

function falseAlarm(name: CorrectName, error: string): Verdict {
  return failed(
    `Your test failed on a correct importer, where it has to pass. This importer, ${quote(`"${name}"`)}, ${CORRECT_IMPORTERS[name]}. Your test ended with ${quote(error)}`,
    error.includes('\n') ? new Shown(`<pre>${escape(error)}</pre>`, error) : undefined,
  );
}

function missedBug(
  name: BrokenName,
  { returned, freezeAt, ignoredCall }: TestResult,
  faultTest: FaultTest,
): Verdict {
  const { bug, remedy, remedyIfFrozenElsewhere = remedy } = BROKEN_IMPORTERS[name];
  const sentences = [
    'A broken importer got through: your test should have failed on it, but it passed.',
    `This importer, ${quote(`"${name}"`)}, **${bug}**.`,
    typeof returned === 'boolean' &&
      `Your test returned \`${returned}\`, but a test fails only by throwing an error, so use \`assert\` instead of returning a result.`,
    /\bconsole\.assert\(/.test(withoutComments(String(faultTest))) &&
      'Your test calls `console.assert`, which only prints a message and never throws an error, so use `assert` instead.',
    `To catch this bug, your test has to ${freezeAt === 'before-write' ? remedy : remedyIfFrozenElsewhere}.`,
    ignoredCall && missingAwait(ignoredCall),
  ];
  return failed(sentences.filter(Boolean).join(' '));
}

async function runOn(
  importer: ImporterName,
  postgres: Database,
  faultTest: FaultTest,
  deadline: AbortSignal,
): Promise<TestResult> {
  const { test, end } = await openImporterTest(postgres, importer);
  let podFailure: unknown;
  const freezePoints: (FreezePoint | undefined)[] = [];
  const startPod: ImporterTest['startPod'] = async (day, options = {}) => {
    requireOneOf('the day', day, DAYS);
    if (options.freezeAt) requireOneOf('freezeAt', options.freezeAt, PORTABLE_FREEZE_POINTS);
    freezePoints.push(options.freezeAt);
    // The arguments are valid, so it isn't the learner's mistake if the pod doesn't start.
    return test.startPod(day, options).catch((error: unknown) => {
      podFailure = error;
      throw error;
    });
  };
  const ignored = new IgnoredCalls();
  const run: FaultTest = (timed) => faultTest(withTrackedCalls(timed, ignored));
  try {
    const result = await runWithTimeout(run, { ...test, startPod }, deadline).then(
      (returned) => ({ returned }),
      (thrown: unknown) => ({ error: firstLines(thrown, MAX_ERROR_LINES) || 'an empty error' }),
    );
    if (podFailure) throw podFailure;
    return { ...result, freezeAt: freezePoints[0], ignoredCall: ignored.first };
  } finally {
    await end();
  }
}

/** Tracks the test's calls, because the error that a forgotten `await` causes doesn't name it. */
function withTrackedCalls(test: ImporterTest, ignored: IgnoredCalls): ImporterTest {
  const startPod: ImporterTest['startPod'] = async (...args) => {
    const pod = await test.startPod(...args);
    return {
      ...pod,
      resume: () => ignored.track('resume', pod.resume()),
      outcome: () => ignored.track('outcome', pod.outcome()),
    };
  };
  return {
    startPod: (...args) => ignored.track('startPod', startPod(...args)),
    expireLease: () => ignored.track('expireLease', test.expireLease()),
    query: (...args) => ignored.track('query', test.query(...args)),
  };
}

function requireOneOf(name: string, value: string, allowed: readonly string[]): void {
  if (allowed.includes(value)) return;
  const choices = allowed.map((each) => `'${each}'`).join(', ');
  throw new RangeError(
    `startPod was given '${value}' as ${name}, but this question supports only ${choices}.`,
  );
}

// The rest of this file is what the verdicts say about each importer, by the importer's name.

/** Each description continues the sentence "This importer …". */
const CORRECT_IMPORTERS: Record<keyof typeof rightImporters, string> = {
  'compares tokens and files':
    "is the one from the lessons, which rejects a write if its token is lower than the store's `fence`",
  'raises the fence with the grant':
    "raises the store's `fence` as soon as a pod acquires the lock, instead of at the pod's first write",
  'asks the lock whose turn it is':
    'accepts a write only if its token is the latest one that the lock has issued',
};

interface BrokenImporter {
  /** Continues the sentence "This importer …". */
  bug: string;
  /** Continues the sentence "To catch this bug, your test has to …". */
  remedy: string;
  /** Replaces the remedy if the test didn't freeze its first pod at `'before-write'`. */
  remedyIfFrozenElsewhere?: string;
}

const ASSERT_STALE_WRITE_IS_REJECTED =
  "resume the frozen pod after a second pod has written, and then assert that the frozen pod's outcome is `'fencedOut'` and that no column of `store_catalogue` has changed";
const ASSERT_SECOND_POD_IMPORTS =
  "start a second pod after the first pod's lease has expired, and assert that the second pod's outcome is `'imported'`";
const ASSERT_OUTCOME = "assert that the stale pod's outcome is `'fencedOut'`";

const BROKEN_IMPORTERS: Record<keyof typeof brokenImporters, BrokenImporter> = {
  'the catalogue compares nothing': {
    bug: 'never compares tokens, so a stale pod can overwrite a newer import',
    remedy: ASSERT_STALE_WRITE_IS_REJECTED,
  },
  'a token is good for one write only': {
    bug: "rejects a token that equals the fence, so it rejects the lock holder's own second batch",
    remedy: ASSERT_SECOND_POD_IMPORTS,
  },
  'a token has to be the one that wrote last': {
    bug: 'accepts only a token that equals the fence, so it rejects every new lock holder',
    remedy: ASSERT_SECOND_POD_IMPORTS,
  },
  'the catalogue forgets the largest token': {
    bug: 'never records the highest token in the fence, so it accepts stale writes',
    remedy: ASSERT_STALE_WRITE_IS_REJECTED,
  },
  "the token is the time on the pod's clock": {
    bug: "uses the pod's clock as the token, so a later holder with a slow clock gets a lower token",
    remedy: ASSERT_STALE_WRITE_IS_REJECTED,
  },
  'a pod that asks again gets its old token': {
    bug: 'issues the same token to two pods with the same name, so it accepts writes from both',
    remedy: ASSERT_STALE_WRITE_IS_REJECTED,
  },
  "the pod's clock decides whether a lease is over": {
    bug: "tests for expiry with the pod's clock, so a pod with a slow clock can't acquire a free lock",
    remedy: ASSERT_SECOND_POD_IMPORTS,
  },
  "a late pod releases the next pod's lock": {
    bug: "ignores the token on release, so a stale pod releases the next holder's lock",
    remedy:
      "keep the second pod frozen at `'before-release'` while the stale pod resumes. After the stale pod's `outcome()` has returned, read `expires_at` from `import_lock` again, and assert that it hasn't changed",
  },
  'the pod checks its lease, then writes': {
    bug: 'only confirms that its lease is valid before it writes, so a pod that then pauses can still make a stale write',
    remedy:
      "read `store_catalogue` again after the stale pod's `outcome()` has returned, and assert that no column has changed, because a single stale batch changes only `fence` and `incoming`",
    remedyIfFrozenElsewhere:
      "freeze the first pod at `'before-write'`, which comes after the pod has confirmed its lease but before it has written anything",
  },
  'a pod that was refused tries again with a new token': {
    bug: 'retries a rejected import with a new token, so an old file can replace a newer one',
    remedy: ASSERT_OUTCOME,
  },
  'a refused import is reported as done': {
    bug: 'rejects a stale write, but reports the import as successful',
    remedy: ASSERT_OUTCOME,
  },
  "a refused write isn't counted": {
    bug: "rejects a stale write, but doesn't count the rejection in the pod's metrics",
    remedy: "assert that the stale pod's `fenced_write_rejected_total` has risen",
  },
  'every import is counted as refused': {
    bug: 'counts a rejection for every import, including the successful ones',
    remedy:
      "wait for the second pod's outcome, and then assert that its `fenced_write_rejected_total` is still 0",
  },
  'a rejected batch is still staged': {
    bug: "reports a stale write as rejected, but still adds its prices to the store's staging area",
    remedy:
      "read `store_catalogue` again after the stale pod's `outcome()` has returned, and assert that no column has changed, including `incoming`",
  },
  'a successful import is reported as rejected': {
    bug: 'publishes a file, but reports that its write was rejected',
    remedy: ASSERT_SECOND_POD_IMPORTS,
  },
};
