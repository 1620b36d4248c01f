import { ConnectionLost } from '../../race/browser';

/** A loop that never awaits can't be stopped by `race`, so it gets an error after this many requests. */
const MAX_IGNORED = 100;

/** Records the calls whose promises a learner's code hasn't waited for so far. */
export class IgnoredCalls {
  /** The keyword with which the code waits for a reply. */
  keyword: 'await' | 'yield' = 'await';
  /** The reply to the latest request through a watched resource. */
  latest?: Promise<unknown>;
  /** The error from the latest lost request or reply, even if the code caught that error. */
  latestLoss?: ConnectionLost;
  private readonly names = new Map<Promise<unknown>, string>();
  private firstOverlap?: string;
  private inProgress = 0;
  private exceedsLimit = false;

  /** The name of the function in the first such call. */
  get first(): string | undefined {
    return this.names.values().next().value;
  }

  /** A message about the first such call, or else about the first that was awaited too late. */
  get missingAwait(): string | undefined {
    if (this.exceedsLimit)
      return `The check allows at most ${MAX_IGNORED} requests at once, so await your calls to \`${this.first}\` before you send more.`;
    if (!this.first) return this.firstOverlap;
    return `There is no \`${this.keyword}\` before your call to \`${this.first}\`, so your code continues without waiting for the reply.`;
  }

  /** Returns an imitation of a call's promise, because `await` bypasses a native promise's `then`. */
  track<Value>(name: string, promise: Promise<Value>): Promise<Value> {
    const imitation: Promise<Value> = Object.create(Promise.prototype);
    // oxlint-disable-next-line no-thenable -- `await` calls this method, which is how the wait is detected
    imitation.then = (onValue, onError) => {
      this.names.delete(imitation);
      return promise.then(onValue, onError);
    };
    this.names.set(imitation, name);
    return imitation;
  }

  /** Returns a stand-in for a client's resource, through which the requests are tracked. */
  watch<Handle extends object>(handle: Handle): Handle {
    return new Proxy(handle, {
      get: (_, name) => {
        const member: unknown = Reflect.get(handle, name);
        if (typeof member !== 'function' || name === 'constructor') return member;
        return (...args: unknown[]) => this.addRequest(String(name), member.apply(handle, args));
      },
    });
  }

  /**
   * Runs the learner's code. If the code throws any error after it has lost a message, this throws
   * the original `ConnectionLost` instead, so that the caller knows that it has to retry.
   */
  async runAndRethrowLoss(code: () => unknown): Promise<unknown> {
    const earlierLoss = this.latestLoss;
    try {
      return await code();
    } catch (error) {
      const hasLostMessage = this.latestLoss !== earlierLoss;
      throw hasLostMessage ? this.latestLoss : error;
    }
  }

  private addRequest(method: string, reply: unknown): unknown {
    if (!(reply instanceof Promise)) return reply;
    if (this.names.size >= MAX_IGNORED) {
      // If some of the ignored replies have already arrived, the cause is a missing `await` instead.
      this.exceedsLimit = this.inProgress >= MAX_IGNORED;
      throw new Error(`${MAX_IGNORED} requests were sent without waiting for a reply`);
    }
    // Calls to one method are usually concurrent on purpose, as in `Promise.all(rows.map(read))`.
    if (this.first && this.first !== method)
      this.firstOverlap ??= `Your code calls \`${method}\` before it has awaited \`${this.first}\`, so both requests are in progress at once.`;
    const onEnd = (outcome: unknown): void => {
      this.inProgress -= 1;
      if (outcome instanceof ConnectionLost) this.latestLoss = outcome;
    };
    this.inProgress += 1;
    reply.then(onEnd, onEnd);
    return (this.latest = this.track(method, reply));
  }
}
