import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
// Not the global ones: in a kernel, Stop would disarm the limits and leave the process running.
import { clearInterval, setInterval } from 'node:timers';
import { LIMITS } from '../limits';
import type { Job, Message, Step } from './protocol';
import { chargedMs, SAMPLE_EVERY_MS, usageOf } from './usage';

/** The step during which a notebook's process crashed, or was ended for exceeding a limit. */
export interface Crash {
  step: Step;
  /** Continues the sentence "The cell …" or "Your code …". */
  cause: string;
}

export interface TimeBudget {
  stepMs: number;
  /**
   * The time that is left for the whole notebook. `supervise` reduces it, so it carries over to a
   * restart.
   */
  remainingMs: number;
  /** Ends the job early. */
  signal?: AbortSignal;
}

/**
 * Runs a job in a separate process, and enforces the limits on time and memory.
 *
 * @returns the crash if one step is to blame, or `undefined` if the job was completed
 * @throws if the job failed and no single step is to blame
 */
export async function supervise(
  job: Job,
  budget: TimeBudget,
  onMessage: (message: Message) => void,
): Promise<Crash | undefined> {
  budget.signal?.throwIfAborted();
  const child = start(job.directory);
  let sampler: NodeJS.Timeout | undefined;
  try {
    return await new Promise<Crash | undefined>((resolve, reject) => {
      let step: Step = { phase: 'start' };
      let timerOf: Step | undefined;
      let time = { chargedMs: 0, elapsedMs: 0 };
      let usage = { cpuMs: 0, memoryBytes: 0, isRunnable: true };
      const crash = (cause: string): void => resolve({ step: timerOf ?? step, cause });
      const fail = (reason: string): void => reject(new Error(reason));

      child.on('error', reject);
      child.on('message', (message: Message) => {
        if (message.type === 'step') {
          step = message.step;
          timerOf = undefined;
          time = { chargedMs: 0, elapsedMs: 0 };
        } else if (message.type === 'timer') timerOf = message.of;
        else if (message.type === 'failure') fail(message.reason);
        else if (message.type === 'done') resolve(undefined);
        else onMessage(message);
      });
      child.on('exit', () => child.stdin?.destroy());
      child.on('close', (_code, signal) => {
        if (signal === 'SIGKILL' || signal === 'SIGTERM') fail(KILLED);
        else crash(signal === 'SIGABRT' ? OUT_OF_MEMORY : 'ended the grading process');
      });

      // Time is counted in samples instead of by the clock, so it stops while the machine is asleep.
      sampler = setInterval(() => {
        const before = usage;
        usage = usageOf(child.pid!);
        const charged = chargedMs(before, usage);
        budget.remainingMs -= charged;
        time.chargedMs += charged;
        time.elapsedMs += SAMPLE_EVERY_MS;
        const limitMs =
          step.phase === 'start' || step.phase === 'compile' ? LIMITS.compileMs : budget.stepMs;
        if (budget.signal?.aborted) reject(budget.signal.reason);
        else if (usage.memoryBytes > LIMITS.memoryBytes) crash(OUT_OF_MEMORY);
        else if (time.chargedMs > limitMs) crash(`didn't finish within ${limitMs / 1_000} s`);
        else if (time.elapsedMs > limitMs + LIMITS.waitForCoreMs) fail(TOO_BUSY);
        else if (budget.remainingMs < 0) fail(TOO_LONG);
      }, SAMPLE_EVERY_MS);
      child.send(job);
    });
  } finally {
    clearInterval(sampler);
    child.removeAllListeners('message');
    child.stdin?.destroy();
    // Waiting for the exit ensures that the memory has been freed before the next notebook starts.
    if (child.pid && child.kill('SIGKILL')) await once(child, 'exit');
  }
}

const OUT_OF_MEMORY = 'ran out of memory';
const KILLED =
  'its process was killed from outside, perhaps because the machine ran out of memory. Grade it again, with a lower --jobs if you are grading a class';
const TOO_BUSY = `this machine is so busy that a cell waited for more than ${LIMITS.waitForCoreMs / 60_000} minutes. Grade it again when the machine is less busy`;
const TOO_LONG = `it runs for more than ${LIMITS.notebookMs / 60_000} minutes in total, which is the grader's limit. Look for cells that never finish`;

/**
 * Starts the notebook's process together with a background shell that waits for the standard input
 * to close. Only the grader holds that pipe open, so it closes when the grader has finished or is
 * killed. The shell then kills the whole process group, which ends the notebook, even in an endless
 * loop, and the programs that it started.
 */
const WATCHDOG_SCRIPT = `
ulimit -c 0
exec 4<&0 </dev/null
(read -r _ <&4; kill -s KILL 0) 3<&- &
exec "$@" 4<&-`;

const nodeSupports = (flag: string): boolean => process.allowedNodeEnvironmentFlags.has(flag);

/**
 * These flags guard against accidents, such as a cell that overwrites a file. They are not a
 * sandbox.
 */
const NODE_FLAGS = [
  nodeSupports('--permission') ? '--permission' : '--experimental-permission',
  '--allow-fs-read=*',
  '--allow-addons', // The compiler is a native addon.
  '--allow-child-process', // The type checker, PostgreSQL and pods are child processes.
  ...['--allow-net'].filter(nodeSupports),
  `--max-old-space-size=${LIMITS.heapMegabytes}`,
  '--no-warnings',
];

function start(directory: string): ChildProcess {
  const main = path.join(__dirname, 'process-main.js');
  return spawn('sh', ['-c', WATCHDOG_SCRIPT, 'sh', process.execPath, ...NODE_FLAGS, main], {
    cwd: directory,
    detached: true,
    // Downloads are disabled because they would count towards a time limit. The checks' own
    // deadlines are disabled because `supervise` enforces them, allowing for a busy machine.
    env: { ...process.env, LEASE_LAB_OFFLINE: '1', LEASE_LAB_UNTIMED: '1' },
    stdio: ['pipe', 'ignore', 'ignore', 'ipc'],
  });
}
