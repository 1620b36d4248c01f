import timers from 'node:timers';
import type { Request } from '../core/resource';

// This is taken now, before a test's fake timers can replace it.
const { setImmediate } = timers;

/**
 * Follows the requests of the set-up and the properties. A library may send commands that its caller
 * can't await, as BullMQ's Queue does, and those must not arrive in the middle of the next run.
 */
export class UnscheduledRequests {
  readonly #pending = new Set<Promise<void>>();

  /** @param send has to deliver a reply to every request */
  constructor(private readonly send: (request: Request) => void) {}

  get hasPending(): boolean {
    return this.#pending.size > 0;
  }

  readonly submit = (request: Request): void => {
    const delivered = new Promise<void>((resolve) =>
      this.send({
        ...request,
        deliver: (reply) => {
          this.#pending.delete(delivered);
          resolve();
          request.deliver(reply);
        },
      }),
    );
    this.#pending.add(delivered);
  };

  /** Resolves when every request has its reply, and no reply has led to another request. */
  async settle(): Promise<void> {
    do {
      await Promise.all(this.#pending);
      await new Promise((resolve) => setImmediate(resolve));
    } while (this.#pending.size > 0);
  }
}
