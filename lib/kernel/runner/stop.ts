// Stops a running cell. The worker thread calls `stopMainThread`, and the main thread prepares its
// timers with `makeTimersStoppable`.
//
// Stop can't end an endless chain of rejected promises, and it waits for `execSync` to return. Stopping
// a synchronous loop ends the kernel if the loop runs directly inside one of Node's own callbacks, or,
// before Node 24, while `AsyncLocalStorage` or `async_hooks` is in use.
import { on } from 'node:events';
import { Session } from 'node:inspector';
import { setTimeout as delay } from 'node:timers/promises';
import type { MessagePort } from 'node:worker_threads';
import type { FromMain, ToMain } from '../protocol/messages';
import { isQuiet, resumeAs } from './quiet';

/** Asks the main thread to stop its cell, and terminates the cell's code if there is no reply within 100 ms. */
export async function stopMainThread(main: MessagePort): Promise<void> {
  const acknowledged = acknowledgement(main);
  const session = new Session();
  session.connectToMainThread();
  for (;;) {
    // The request is repeated after a termination. If the termination takes effect late, it then
    // interrupts this message and not the next cell.
    main.postMessage({ type: 'stop' } satisfies ToMain);
    if (await Promise.race([acknowledged, delay(100, false)])) break;
    // Node swallows a termination in a loop of rejected promises, so the cell is also told to end itself.
    session.post('Runtime.evaluate', { expression: "process.emit('stopCell')" });
    session.post('Runtime.terminateExecution');
  }
  session.disconnect();
}

async function acknowledgement(main: MessagePort): Promise<true> {
  for await (const [message] of on(main, 'message')) {
    if ((message as FromMain).type === 'stopping') break;
  }
  return true;
}

/** The cell that sets a timer. */
export interface TimerOwner {
  isStopped: boolean;
  /** The cell's intervals, which are cleared if the cell is stopped. */
  intervals: NodeJS.Timeout[];
}

type Callback = (...values: unknown[]) => void;

/**
 * Replaces the global timer functions, so that the timers of a stopped cell do nothing. The callbacks
 * run in a microtask, because Node aborts if code is terminated directly inside a timer.
 */
export function makeTimersStoppable(currentCell: () => TimerOwner): void {
  for (const name of ['setTimeout', 'setInterval', 'setImmediate'] as const) {
    const original = globalThis[name];
    const stoppable = (callback: Callback, ...rest: unknown[]) => {
      const cell = currentCell();
      const wasQuiet = isQuiet();
      const call: Callback = async (...values) => {
        await Promise.resolve();
        resumeAs(wasQuiet);
        if (!cell.isStopped) callback(...values);
      };
      const timer = Reflect.apply(original, globalThis, [call, ...rest]);
      if (name === 'setInterval') cell.intervals.push(timer);
      return timer;
    };
    // `util.promisify(setTimeout)` finds its promise version by a symbol.
    for (const symbol of Object.getOwnPropertySymbols(original)) {
      Reflect.set(stoppable, symbol, Reflect.get(original, symbol));
    }
    Reflect.set(globalThis, name, stoppable);
  }
}
