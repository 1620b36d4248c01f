// Blocking pops. Inside a script they return null instead of blocking, so race keeps the queue of
// waiting clients itself, and repeats their commands when a step has filled one of their keys.
import type { Reply } from '../core/resource';
import { type Argument, fingerprintOf, type RawCommand } from './commands';

export interface BlockingPop {
  command: RawCommand;
  /** The keys that it waits for. */
  keys: Argument[];
  /** The type that one of those keys must have for the command to go on. */
  type: 'list' | 'zset';
  /** It's Infinity for a timeout of 0. */
  timeoutMs: number;
}

export interface Waiter extends BlockingPop {
  session: string;
  deadlineMs: number;
  answer(reply: Reply): void;
}

/** Returns what a blocking pop waits for, or undefined if the command isn't such a pop. */
export function parseBlockingPop(command: RawCommand): BlockingPop | undefined {
  const { name, args } = command;
  let keys: Argument[];
  let seconds = args.at(-1);
  if (/^(B[LR]POP|BZPOP(MIN|MAX))$/.test(name)) keys = args.slice(0, -1);
  else if (name === 'BLMOVE' || name === 'BRPOPLPUSH') keys = args.slice(0, 1);
  else if (name === 'BLMPOP' || name === 'BZMPOP') {
    keys = args.slice(2, 2 + Number(args[1]));
    seconds = args[0];
  } else return undefined;
  const type = name.startsWith('BZ') ? 'zset' : 'list';
  return { command, keys, type, timeoutMs: Math.ceil(Number(seconds) * 1000) || Infinity };
}

/** What the queue of waiters needs from the server. */
interface Server {
  nowMs(): number;
  typeOf(key: Argument): Promise<string>;
  run(command: RawCommand): Promise<Reply>;
  reportGap(gap: string): void;
}

/** The clients that are blocked, in the order in which Redis serves them. */
export class Waiters {
  #waiters: Waiter[] = [];

  constructor(private readonly server: Server) {}

  get isEmpty(): boolean {
    return this.#waiters.length === 0;
  }

  /** Adds a client to the end of the queue. */
  add(waiter: Waiter): void {
    this.#waiters.push(waiter);
  }

  /** A connection has at most one waiter, because its later commands queue up behind that one. */
  remove(session: string): Waiter | undefined {
    const waiter = this.#waiters.find((each) => each.session === session);
    this.#waiters = this.#waiters.filter((each) => each !== waiter);
    return waiter;
  }

  /** Forgets all waiters without answering them. */
  clear(): void {
    this.#waiters = [];
  }

  /** Serves waiters until none can go on. Serving a BLMOVE can fill another waiter's key. */
  async serve(): Promise<void> {
    for (;;) {
      const ready = await this.#findReady();
      const [waiter] = ready;
      if (!waiter) return;
      if (ready.some((other) => competesOnOtherTerms(waiter, other))) {
        this.server.reportGap(
          'One step woke several blocking pops that share only some of their keys. race served ' +
            'the oldest first, but Redis may choose another order if the step filled several keys.',
        );
      }
      this.remove(waiter.session);
      waiter.answer(await this.server.run(waiter.command));
    }
  }

  /** Returns a text that covers each waiter's session, command and deadline, in order. */
  fingerprint(): string {
    return this.#waiters
      .map(
        ({ session, command, deadlineMs }) => `${session} ${fingerprintOf(command)} ${deadlineMs}`,
      )
      .join();
  }

  /** Returns the waiters that could go on. The result is cut to one if only one key is filled. */
  async #findReady(): Promise<Waiter[]> {
    const ready = new Set<Waiter>();
    const filledKeys = new Set<string>();
    for (const waiter of this.#waiters) {
      // The server's timeout has passed, even if the client hasn't been told yet.
      if (waiter.deadlineMs < this.server.nowMs()) continue;
      for (const key of waiter.keys) {
        if ((await this.server.typeOf(key)) !== waiter.type) continue;
        ready.add(waiter);
        filledKeys.add(String(key));
      }
    }
    return [...ready].slice(0, filledKeys.size > 1 ? undefined : 1);
  }
}

function competesOnOtherTerms(waiter: Waiter, other: Waiter): boolean {
  const [keys, otherKeys] = [waiter, other].map((each) => each.keys.map(String));
  return keys.some((key) => otherKeys.includes(key)) && keys.join() !== otherKeys.join();
}
