// Records what the clients of a learner's lease lock did in one run, and finds what went wrong. It
// judges only the calls' results and times, so an answer may keep what it likes in the store.
import { ConnectionLost } from '../../race/browser';
import type { Shown } from '../../show/shown';
import type { TraceRow } from '../../sim/trace';
import { quoteValue } from '../checks/message';
import { brief, LockDrawing, rounded } from './lease-lock-drawing';

const LEASE_MS = 10_000;

/** A point in a run. `order` tells apart the events that happen at the same time. */
interface Moment {
  ms: number;
  order: number;
}

/** A `put` that the store accepted. */
interface Write extends Moment {
  client: string;
}

/** The attempt at a call that returned, as opposed to earlier attempts that lost a message. */
interface Call {
  client: string;
  method: 'acquire' | 'release';
  start: Moment;
  end: Moment;
  result: unknown;
  /** The drawing's row for the result of `acquire`, or for the start of `release`. */
  row: TraceRow;
}

/** A call to `acquire` that returned a token, with the last write that the client made for it. */
interface Grant extends Call {
  result: number;
  write: Moment;
}

/** A broken rule, and the row after which the drawing has shown all that the message mentions. */
interface Violation {
  message: string;
  row: TraceRow;
}

export class LockHistory {
  readonly drawing: LockDrawing;
  private thrownAt?: TraceRow;
  private unfinishedCalls = 0;
  private readonly calls: Call[] = [];
  private readonly writes: Write[] = [];
  private events = 0;

  constructor(private readonly clock: { nowMs(): number }) {
    this.drawing = new LockDrawing(clock);
  }

  /** Notes that the store has accepted a `put` from this client. */
  addWrite(client: string): void {
    this.writes.push({ ...this.now(), client });
  }

  /** Makes a call and notes it, unless it throws. Returns its result. */
  async addCall(client: string, method: Call['method'], call: () => unknown): Promise<unknown> {
    const start = this.now();
    let row = method === 'release' ? this.drawing.add(client, 'calls release') : undefined;
    this.unfinishedCalls += 1;
    try {
      const result = await call();
      row ??= this.drawing.add(client, `gets ${brief(result)} from acquire`);
      this.calls.push({ client, method, start, end: this.now(), result, row });
      return result;
    } catch (error) {
      if (!(error instanceof ConnectionLost)) {
        this.thrownAt ??= this.drawing.add(client, `gets an error from ${method}`);
      }
      throw error;
    } finally {
      this.unfinishedCalls -= 1;
    }
  }

  /** Draws the run, unless nothing went wrong in it. */
  draw(): Shown | undefined {
    if (this.thrownAt || this.unfinishedCalls > 0) return this.drawing.draw(this.thrownAt);
    const violation = this.violation();
    return violation && this.drawing.draw(violation.row);
  }

  /** Returns the first rule that the finished run broke, if it broke any. */
  violation(): Violation | undefined {
    const grants: Grant[] = [];
    for (const call of this.calls.filter(({ method }) => method === 'acquire')) {
      const { client, result, row } = call;
      if (result === null) {
        if (this.mayRefuse(call)) continue;
        return { row, message: this.explainRefusal(call) };
      }
      if (typeof result !== 'number' || !Number.isFinite(result)) {
        return {
          row,
          message: `${client}'s \`acquire\` returned ${quoteValue(result)}, but it has to return a number or \`null\`.`,
        };
      }
      const write = this.writes.findLast(
        (each) => each.client === client && each.order < call.end.order,
      );
      if (!write) {
        return {
          row,
          message: `${client}'s \`acquire\` returned token ${result}, although the store hadn't accepted any \`put\` from ${client}.`,
        };
      }
      grants.push({ ...call, result, write });
    }
    grants.sort((a, b) => a.write.order - b.write.order);
    return grants
      .slice(1)
      .map((later, index) => this.conflictBetween(grants[index], later))
      .find(Boolean);
  }

  private conflictBetween(earlier: Grant, later: Grant): Violation | undefined {
    const { client, start } = earlier;
    const { row } = earlier.end.order > later.end.order ? earlier : later;
    const release = this.releaseBy(client);
    const hasReleased = release && release.start.order < later.write.order;
    // As in question 2.8, a client can rely on its lease for 10 s from when it asked.
    if (!hasReleased && later.write.ms < start.ms + LEASE_MS) {
      const intruder = this.writes.find(
        (write) =>
          write.order > earlier.write.order &&
          write.order < later.write.order &&
          this.isByRelease(write),
      );
      const cause = intruder
        ? `${intruder.client}'s \`release\` changed the record while ${client} held the lock. `
        : '';
      return {
        row,
        message: `${cause}${client} called \`acquire\` at ${seconds(start)} and got token ${earlier.result}, so it relies on a lease of 10 s. However, ${later.client} acquired the lock at ${seconds(later.write)}, so both clients hold it.`,
      };
    }
    if (later.result > earlier.result) return undefined;
    return {
      row,
      message: `${later.client} acquired the lock after ${client}, so it needs a higher token. However, ${client} got token ${earlier.result} and ${later.client} got token ${later.result}.`,
    };
  }

  /**
   * A client may be refused if it was paused for longer than a lease, if another client wrote
   * during its call, or if another client's lease may still have been valid.
   */
  private mayRefuse({ client, start, end }: Call): boolean {
    if (end.ms - start.ms >= LEASE_MS) return true;
    return this.writes.some((write) => {
      if (write.client === client || write.order > end.order) return false;
      if (write.order > start.order) return true;
      const release = this.releaseBy(write.client);
      const hasReleased = release && release.end.order < start.order;
      return !hasReleased && start.ms <= write.ms + LEASE_MS;
    });
  }

  /** Describes a refusal of a free lock, with the reason why the lock should have been free. */
  private explainRefusal({ client, end }: Call): string {
    const refusal = `${client}'s \`acquire\` returned \`null\` at ${seconds(end)}`;
    const last = this.writes.findLast(({ order }) => order < end.order);
    if (!last) return `${refusal}, although no other client held the lock.`;
    if (last.client === client)
      return `${refusal}, although no other client held the lock. The last write was ${client}'s own.`;
    if (this.isByRelease(last))
      return `${last.client} had released the lock, but ${refusal}. The record that \`release\` writes has to be one that \`acquire\` takes for a free lock.`;
    if ((this.releaseBy(last.client)?.end.order ?? Infinity) < end.order)
      return `${last.client}'s \`release\` returned without changing the record, so the lock wasn't freed, and ${refusal}.`;
    return `${refusal}, although ${last.client}'s lease of 10 s had expired.`;
  }

  /** A client's last call is `release`, so every write since its `acquire` belongs to that call. */
  private isByRelease({ client, order }: Write): boolean {
    return this.calls.some((call) => call.client === client && call.end.order < order);
  }

  private releaseBy(client: string): Call | undefined {
    return this.calls.find((call) => call.client === client && call.method === 'release');
  }

  private now(): Moment {
    return { ms: this.clock.nowMs(), order: this.events++ };
  }
}

const seconds = ({ ms }: Moment): string => `${rounded(ms) / 1_000} s`;
