import { on } from 'node:events';
import { Session } from 'node:inspector';
import { setTimeout as delay } from 'node:timers/promises';
import type { MessagePort } from 'node:worker_threads';
import type { FromMain, ToMain } from './messages';

/** Asks the main thread to fail its cell. If it doesn't listen for 100 ms, ends its work by force. */
export async function stopMainThread(main: MessagePort): Promise<void> {
  const acknowledged = acknowledgement(main);
  const session = new Session();
  session.connectToMainThread();
  for (;;) {
    // Also after an end by force: if that comes too late, it hits this message and not a new cell.
    main.postMessage({ type: 'stop' } satisfies ToMain);
    if (await Promise.race([acknowledged, delay(100, false)])) break;
    // Where promises fail in a loop, Node swallows the end by force, and the cell has to end itself.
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
  /** To be cleared if the cell is stopped. */
  intervals: NodeJS.Timeout[];
}

type Callback = (...values: unknown[]) => void;

/**
 * Makes the callbacks of timers run as those of promises: Node aborts when code is ended by force
 * directly under a timer. Timers of a stopped cell do nothing any more.
 */
export function makeTimersStoppable(currentCell: () => TimerOwner): void {
  for (const name of ['setTimeout', 'setInterval', 'setImmediate'] as const) {
    const original = globalThis[name];
    const stoppable = (callback: Callback, ...rest: unknown[]) => {
      const cell = currentCell();
      const call: Callback = async (...values) => {
        await Promise.resolve();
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
