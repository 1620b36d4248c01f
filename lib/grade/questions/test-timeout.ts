import type { ImporterTest, Pod } from '../../real/importer';

/**
 * This limit is low enough for a test to time out on every broken importer within a grade's time
 * limit.
 */
const MAX_WAIT_MS = 10_000;
const TICK_MS = 100;

/** A loop that never yields keeps the timer from firing, so its calls are counted instead. */
const MAX_CALLS_PER_TICK = 100_000;

const TIMED_OUT = `The test timed out, because it kept waiting although no pod was running. It may wait for up to ${MAX_WAIT_MS / 1_000} s in total.`;

/**
 * Runs a learner's test, and rejects if the test waits for something that never happens, as a test framework would.
 *
 * The timeout counts only the time in which no pod is running. Pods take longer on a busy machine, so counting their
 * time would make the verdict depend on the machine.
 *
 * @param signal ends the test early
 * @returns what the test returned
 */
export async function runWithTimeout(
  run: (test: ImporterTest) => unknown,
  test: ImporterTest,
  signal: AbortSignal,
): Promise<unknown> {
  let runningPods = 0;
  let callsSinceTick = 0;
  let hasEnded = false;

  function whileRunning<Result>(work: Promise<Result>): Promise<Result> {
    runningPods += 1;
    return work.finally(() => (runningPods -= 1));
  }

  /** Makes a function throw once the test has ended, which stops a polling loop that is still running. */
  function guarded<Args extends unknown[], Result>(call: (...args: Args) => Result) {
    return (...args: Args): Result => {
      hasEnded ||= ++callsSinceTick > MAX_CALLS_PER_TICK;
      if (hasEnded) throw new Error(TIMED_OUT);
      return call(...args);
    };
  }

  function watch(pod: Pod): Pod {
    // `outcome` rejects immediately if the pod is frozen, and otherwise settles when the pod has finished.
    const watchUntilFinished = (): void => void whileRunning(pod.outcome()).catch(() => {});
    watchUntilFinished();
    return {
      ...pod,
      resume: () => whileRunning(pod.resume()).then(watchUntilFinished),
      outcome: guarded(pod.outcome),
      metric: guarded(pod.metric),
      events: guarded(pod.events),
    };
  }

  const startPod: ImporterTest['startPod'] = (...args) =>
    whileRunning(test.startPod(...args)).then(watch);

  let timer: ReturnType<typeof setInterval> | undefined;
  try {
    return await new Promise((resolve, reject) => {
      let waitedMs = 0;
      timer = setInterval(() => {
        callsSinceTick = 0;
        if (runningPods === 0) waitedMs += TICK_MS;
        if (waitedMs >= MAX_WAIT_MS || signal.aborted) reject(new Error(TIMED_OUT));
      }, TICK_MS);
      Promise.resolve(run({ ...test, startPod })).then(resolve, reject);
    });
  } finally {
    clearInterval(timer);
    hasEnded = true;
  }
}
