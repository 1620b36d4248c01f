import timers from 'node:timers';
import type { QueryConfig } from 'pg';
import type { Reply, Scheduler } from '../core/resource';
import type { Answer, Result, Session } from './session';
import { CANCEL, FIND_WAITS } from './sql';

const { setTimeout, clearTimeout } = timers;

/** How long a statement may take before the server is asked whether it's blocked. */
const POLL_MS = 1;
/**
 * The delay is longer if no lock is expected, because asking costs as much as several simple
 * statements.
 */
const RELAXED_POLL_MS = 20;
/** How long a statement may wait for somebody else's lock. Autovacuum takes some for a moment. */
const MAX_FOREIGN_WAIT_MS = 10_000;

/** A row of FIND_WAITS. */
interface Wait {
  pid: number;
  blockers: number[];
  lock: string | null;
  holders: number[];
}

interface Statement {
  /** Settles when the server has answered. */
  done: Promise<void>;
  /** What it was blocked by when the server was last idle. */
  wait?: Wait;
  isVictim?: boolean;
  /** Its run is over, so the error of its cancellation isn't a reply. */
  isAbandoned?: boolean;
}

/** Follows the statements that are on the server, until each has finished or waits for a lock. */
export class Monitor {
  /** By the pid of their session, in the order in which they began to wait. */
  readonly #running = new Map<number, Statement>();

  constructor(
    private readonly admin: Session,
    private readonly sessions: readonly Session[],
    private readonly scheduler: Scheduler,
  ) {}

  /** Returns whether a session has a statement that hasn't been answered yet. */
  isBusy(session: Session): boolean {
    return this.#running.has(session.pid);
  }

  /** Returns whether a statement waits for a lock that a session holds. */
  isBlocking({ pid }: Session): boolean {
    return [...this.#running.values()].some(({ wait }) => wait?.blockers.includes(pid));
  }

  /** Sends a statement without waiting for it, and calls `answer` when the server replies. */
  start(session: Session, query: QueryConfig, answer: Answer): void {
    const onReply = (reply: Reply<Result>): void => {
      if (statement.isVictim && 'error' in reply) {
        Object.assign(reply.error as Error, { code: '40P01', message: 'deadlock detected' });
      }
      if (!statement.isAbandoned) answer(reply);
    };
    const statement: Statement = {
      done: session
        .send(query)
        .then(onReply, (error: Error) => void this.scheduler.refuse(error.message))
        .finally(() => this.#running.delete(session.pid)),
    };
    this.#running.set(session.pid, statement);
  }

  /** Does something that may take or release locks, and waits until the server is idle again. */
  async step(action: () => unknown): Promise<void> {
    const waiters = [...this.#running].filter(([, { isVictim }]) => !isVictim);
    await action();
    const waits = await this.#untilIdle();

    const woken = waiters.filter(([pid, { wait }]) => waits.get(pid)?.lock !== wait?.lock);
    if (woken.length > 1) {
      this.scheduler.reportGap(
        'One step woke several waiting statements. PostgreSQL chose which went first, so other ' +
          'outcomes may exist. Use two clients, or let them queue for an advisory lock first.',
      );
    }
    for (const [pid, statement] of woken) {
      if (this.#running.delete(pid)) this.#running.set(pid, statement);
    }
    for (const [pid, statement] of this.#running) statement.wait = waits.get(pid);
    await this.#breakDeadlock(waits);
  }

  /** Ends what a run has left waiting. */
  async cancelAll(): Promise<void> {
    for (const statement of this.#running.values()) statement.isAbandoned = true;
    // We cancel repeatedly, because a session that hasn't read its statement yet ignores the
    // signal.
    while (this.#running.size > 0) {
      await this.admin.rows({ text: CANCEL, values: [[...this.#running.keys()]] });
      await this.#untilReplyOrPoll();
    }
  }

  async #untilIdle(): Promise<Map<number, Wait>> {
    let previous = '';
    const deadline = performance.now() + MAX_FOREIGN_WAIT_MS;
    while (this.#running.size > 0) {
      await this.#untilReplyOrPoll();
      const pids = [...this.#running.keys()];
      if (pids.length === 0) break;
      const query = { name: 'waits', text: FIND_WAITS, values: [pids] };
      const [{ waits: json }] = await this.admin.rows<{ waits: string }>(query);
      const waits: Wait[] = JSON.parse(json);

      const stranger = waits
        .flatMap(({ blockers }) => blockers)
        .find((pid) => !this.sessions.some((session) => session.pid === pid));
      if (stranger !== undefined && performance.now() > deadline) {
        throw this.scheduler.refuse(
          `A statement is waiting for a lock that a session outside race holds (pid ${stranger}). ` +
            'End that session, or give the search a database of its own.',
        );
      }
      const areBlocked = stranger === undefined && waits.every((wait) => this.#isLasting(wait));
      // The reply isn't a snapshot, because one session may have unblocked another while it was
      // computed.
      const isSure = json === previous || (waits.length === 1 && waits[0].lock !== null);
      if (areBlocked && isSure) return new Map(waits.map((wait) => [wait.pid, wait]));
      previous = json;
    }
    return new Map();
  }

  /** CREATE INDEX CONCURRENTLY waits for every older snapshot, even that of our own question. */
  #isLasting({ blockers, lock }: Wait): boolean {
    const isForQuestion = lock?.startsWith('(virtualxid') && blockers.includes(this.admin.pid);
    return blockers.length > 0 && !isForQuestion;
  }

  async #untilReplyOrPoll(): Promise<void> {
    const mayBeBlocked = this.sessions.some(
      (session) =>
        session !== this.admin &&
        session.mayHoldLocks &&
        (this.#running.size > 1 || !this.isBusy(session)),
    );
    const ms = mayBeBlocked ? POLL_MS : RELAXED_POLL_MS;
    let timer: NodeJS.Timeout | undefined;
    const poll = new Promise((resolve) => (timer = setTimeout(resolve, ms)));
    await Promise.race([poll, ...[...this.#running.values()].map(({ done }) => done)]);
    clearTimeout(timer);
  }

  /** The server's victim would depend on timing. Ours is the statement that closed the cycle. */
  async #breakDeadlock(waits: Map<number, Wait>): Promise<void> {
    const blockers = (pid: number): number[] => waits.get(pid)?.blockers ?? [];
    const holders = (pid: number): number[] =>
      blockers(pid).filter((blocker) => waits.get(pid)!.holders.includes(blocker));
    const victim = [...this.#running].findLast(([pid]) => isOnCycle(pid, blockers));
    if (!victim) return;
    const [pid, statement] = victim;
    if (!isOnCycle(pid, holders)) {
      this.scheduler.reportGap(
        'race reported a deadlock that PostgreSQL may avoid by reordering the queue for a lock.',
      );
    }
    statement.isVictim = true;
    await this.step(async () => {
      await this.admin.rows({ text: CANCEL, values: [[pid]] });
      await statement.done;
    });
  }
}

function isOnCycle(start: number, successors: (pid: number) => number[]): boolean {
  const reached = new Set(successors(start));
  for (const pid of reached) for (const next of successors(pid)) reached.add(next);
  return reached.has(start);
}
