// Draws one run of a learner's lease lock. `raceTimeline` can't do that well, because it doesn't
// know the lock's leases or results, and it can't tell the check's own timers from the learner's.
import mapValues from 'lodash/mapValues';
import sortBy from 'lodash/sortBy';
import truncate from 'lodash/truncate';
import { ConnectionLost } from '../../race/browser';
import type { Shown } from '../../show/shown';
import { timeline } from '../../show/timeline';
import { seconds } from '../../sim/narrate';
import type { TraceRow } from '../../sim/trace';
import { literal } from '../checks/message';

/** This is enough to show how an endless run repeats itself. */
const MAX_ENDLESS_ROWS = 12;
const STORE = 'store';

/** The store's record, which contains whatever the learner's code has put there. */
export type LockRecord = Partial<Record<'owner' | 'expiresAtMs' | 'token', unknown>>;

export class LockDrawing {
  private readonly rows: TraceRow[] = [];
  private lease?: { holder: string; expiresAtMs: number };

  constructor(private readonly clock: { nowMs(): number }) {}

  /** Adds a row at the current time, and returns it. */
  add(who: string, says: string, more?: Partial<TraceRow>): TraceRow {
    const atMs = rounded(this.clock.nowMs());
    if (this.lease && this.lease.expiresAtMs <= atMs) {
      const { holder, expiresAtMs } = this.lease;
      const leases = [{ lane: STORE, expired: true }];
      this.rows.push({ atMs: expiresAtMs, who: '', says: `${holder}'s lease expires`, leases });
      this.lease = undefined;
    }
    const row = { atMs, who, says, ...more };
    this.rows.push(row);
    return row;
  }

  /** Adds a request that has reached the store, with the record that it left there. */
  addRequest(who: string, says: string, reply: string, record: LockRecord): TraceRow {
    const { owner, expiresAtMs, token } = record;
    const storage = mapValues({ owner, expiry: expiresAtMs, token }, brief);
    return this.add(who, says, { to: STORE, aside: `→ ${reply}`, storage });
  }

  /** Begins or ends the lease's bar in the row of a `put` that has stored this record. */
  addLease(row: TraceRow, record: LockRecord): void {
    const expiresAtMs = rounded(Number(record.expiresAtMs));
    const owner = this.rows.find(({ who }) => who === record.owner)?.who;
    const holder = owner && expiresAtMs > row.atMs ? owner : undefined;
    const previous = this.lease?.holder;
    if (previous !== row.who && previous !== holder) row.losesLeaseOf = previous;
    this.lease = holder ? { holder, expiresAtMs } : undefined;
    // The extra millisecond makes the bar reach the row that says that the lease expires.
    row.leases = [{ lane: STORE, holder, expiresAtMs: expiresAtMs + 1 }];
  }

  /** Sends a request, and adds what only its client notices, which is a pause or a lost message. */
  watch(who: string, says: string, send: () => Promise<unknown>): Promise<unknown> {
    const [sentAtMs, earlierRows] = [rounded(this.clock.nowMs()), this.rows.length];
    const addFaults = (isLost: boolean): void => {
      const pauseMs = rounded(this.clock.nowMs()) - sentAtMs;
      const row = this.rows.slice(earlierRows).findLast((each) => each.who === who && each.to);
      if (pauseMs > 0) {
        this.add(who, `pauses for ${seconds(pauseMs)}`, { atMs: sentAtMs, pauses: true, pauseMs });
      }
      if (!isLost) return;
      if (row) Object.assign(row, { fault: 'reply lost', aside: `${row.aside} (reply lost)` });
      else this.add(who, says, { to: STORE, fault: 'request lost', aside: '(request lost)' });
    };
    // Calling `then` at once stops the search from taking this inner request for an ignored one.
    const reply = send().then((value) => value);
    reply.then(
      () => addFaults(false),
      (error: unknown) => addFaults(error instanceof ConnectionLost),
    );
    return reply;
  }

  /** Draws the run up to the row in which it fails, or only its beginning if there is no such row. */
  draw(failing?: TraceRow): Shown | undefined {
    // A pause is added when it ends, but it belongs where it began.
    const rows = sortBy(this.rows, 'atMs');
    if (failing) {
      const last = { ...failing, violation: 'The run fails here.' };
      return timeline({ rows: [...rows.slice(0, rows.indexOf(failing)), last] });
    }
    if (rows.length === 0) return undefined;
    return timeline({ rows: rows.slice(0, MAX_ENDLESS_ROWS) }, 'The beginning of the run');
  }
}

/** Returns a learner's value in a form that fits into a row. */
export const brief = (value: unknown): string =>
  truncate(literal(value), { length: 16, omission: '…' });

/** The store's clock starts at 1 ms, which would clutter the drawing's times. */
export const rounded = (ms: number): number => Math.round(ms / 100) * 100;
