// Works out what the timeline of a run contains: its lanes, lease bars, pauses and columns. Sizes
// and colours are left to lanes.ts and draw-run.ts.
import type { LeaseChange, TraceRow } from '../sim/trace';

/**
 * The data that is needed to draw a run. It can be stored as JSON, so that a page can redraw the
 * run.
 */
export interface RunPicture {
  rows: readonly TraceRow[];
  /** Lanes to draw first, even if nothing happens in them. */
  lanes?: readonly string[];
  /** Whether to explain the picture's symbols below it. */
  legend?: boolean;
  /** The lanes that are servers, even if they never receive a request. */
  servers?: readonly string[];
  /** Whether to show the time. By default, it is shown unless the whole run takes place at time 0. */
  times?: boolean;
}

/** The layout of a timeline, without sizes or colours. */
export interface Diagram {
  rows: readonly TraceRow[];
  /** From left to right: the lock, the clients, the other resources. */
  lanes: string[];
  clients: string[];
  bars: Bar[];
  /** The rows from a server's crash to its restart, between which its lane has no line. */
  outages: Span[];
  /** The names of the stored values, each of which gets a column. */
  columns: string[];
  /** The time at which each row begins, or undefined if it would repeat that of the row above. */
  times: (number | undefined)[];
  /** The time at which a lease expires after a row has begun, for each row in which one does. */
  expiries: (number | undefined)[];
}

/** A part of a lane, from one row to another. */
export interface Span {
  lane: string;
  from: number;
  /** The last row, or Infinity if the span continues after the run has ended. */
  to: number;
}

/** A lease on a server, a client's belief that it holds a lease, or a pause. */
export interface Bar extends Span {
  kind: 'lease' | 'belief' | 'pause';
  /** The client that holds the lease. */
  holder?: string;
  /** When the lease expired. It is absent if the lease was released. */
  expiredMs?: number;
}

/** Returns the layout of a run's timeline. */
export function diagramOf({ rows, lanes: given = [], servers = [] }: RunPicture): Diagram {
  const resources = [...servers, ...rows.flatMap(({ to }) => to || [])];
  const actors = rows.map(({ who }) => who).filter((who) => who && who !== 'All');
  const senders = actors.filter((name) => !resources.includes(name)).sort();
  const lock = rows.some(alsoReleases) ? ['lock'] : resources.filter((name) => name === 'lock');
  const leaseLanes = rows.flatMap(({ leases = [] }) => leases.map(({ lane }) => lane));
  const lanes = [...new Set([...given, ...lock, ...senders, ...resources, ...leaseLanes])];
  const clients = lanes.filter(
    (name) =>
      senders.includes(name) || !['lock', 'storage', ...resources, ...leaseLanes].includes(name),
  );
  const { leases, lost } = leasesOf(rows);
  return {
    rows: rows.map((row, index) => ({ ...row, late: isLate(row, index, leases) })),
    lanes,
    clients,
    bars: [
      ...leases,
      ...beliefsOf(leases, lost),
      ...clients.flatMap((client) => pausesOf(rows, client)),
    ],
    outages: outagesOf(rows),
    columns: [...new Set(rows.flatMap(({ storage = {} }) => Object.keys(storage)))],
    times: rows.map(({ atMs }, row) => (atMs === rows[row - 1]?.atMs ? undefined : atMs)),
    expiries: rows.map(
      ({ atMs }, row) =>
        leases.findLast(({ to, expiredMs = atMs }) => to === row && expiredMs > atMs)?.expiredMs,
    ),
  };
}

/** Returns whether a row is a request from a client whose latest lease has expired, and that has no other. */
function isLate({ who, to, step, late }: TraceRow, index: number, leases: Bar[]): boolean {
  // The simulator's `late` covers only storage, so it is false for every step that goes to the lock.
  if (late || (late === false && !(step && to === 'lock'))) return late;
  const own = leases.filter(({ holder, from }) => holder === who && from <= index);
  return Boolean(to) && own.at(-1)?.expiredMs !== undefined && own.every((bar) => bar.to < index);
}

/** Returns whether a row loses an update or violates a property. */
export const isViolation = ({ lost, violation }: TraceRow): boolean => Boolean(lost || violation);

/** Returns whether a row is an event, such as a crash, instead of a request. */
export const isEvent = (row: TraceRow): boolean => Boolean(row.isEvent || row.fault === 'crash');

/** Returns whether a client releases its lease as part of another step, such as a rejected write. */
export const alsoReleases = ({ lease, to, atMs }: TraceRow): boolean =>
  lease !== undefined && to !== 'lock' && lease.expiresAtMs <= atMs;

/** Returns the sentence for a row in which a server loses a lease, or an empty string. */
export function lossNotice({ losesLeaseOf }: TraceRow): string {
  return losesLeaseOf ? `${losesLeaseOf} isn't told that its lease is gone.` : '';
}

/** Returns the heading for a column's name, such as `highest token` for `highestToken`. */
export function heading(column: string): string {
  return column.replace(/(?<=[a-z])[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`);
}

/** Returns whether the picture and its text form have a column for the time. */
export function showsTimes({ rows, times }: RunPicture): boolean {
  return times ?? rows.some(({ atMs, pauseMs }) => atMs !== 0 || pauseMs);
}

/**
 * The simulator's leases include their token, which distinguishes two leases of the same client.
 */
type Change = LeaseChange & { token?: number };

/** Returns the leases as the servers see them, and the lost leases as their holders see them. */
function leasesOf(rows: readonly TraceRow[]): { leases: Bar[]; lost: Bar[] } {
  const bars: Bar[] = [];
  const lost: Bar[] = [];
  const running = new Map<string, Change & { bar: Bar }>();
  const end = (bar: Bar, row: number, expiredMs?: number): void => {
    bar.to = row;
    if (expiredMs !== undefined) bar.expiredMs = expiredMs;
    running.delete(bar.lane);
  };
  rows.forEach(({ atMs, who, lease, leases = [], losesLeaseOf, isDown }, row) => {
    const gone = [...running.values()].find(({ holder }) => holder === losesLeaseOf);
    if (gone) lost.push(beliefIn(gone.bar, lastRowOfBelief(rows, row, gone)));
    if (isDown && running.has(who)) end(running.get(who)!.bar, row);
    const changes: readonly Change[] = lease ? [{ lane: 'lock', ...lease }, ...leases] : leases;
    for (const change of changes) {
      const { lane, holder, token, expired, expiresAtMs = Infinity } = change;
      const current = running.get(lane);
      if (current && current.holder === holder && current.token === token) {
        current.expiresAtMs = expiresAtMs;
        continue;
      }
      if (current) end(current.bar, holder ? row - 1 : row, expired ? atMs : undefined);
      if (!holder || expiresAtMs <= atMs) continue;
      const bar: Bar = { kind: 'lease', lane, holder, from: row, to: Infinity };
      bars.push(bar);
      running.set(lane, { ...change, bar });
    }
    const nextMs = endMsOf(rows, row);
    for (const { bar, expiresAtMs = Infinity } of running.values()) {
      if (expiresAtMs <= nextMs) end(bar, row, atMs < expiresAtMs ? expiresAtMs : undefined);
    }
  });
  return { leases: bars, lost };
}

function endMsOf(rows: readonly TraceRow[], row: number): number {
  return rows.at(row + 1)?.atMs ?? rows[row].atMs + (rows[row].pauseMs ?? 0);
}

function beliefIn({ holder, from }: Bar, to: number): Bar {
  return { kind: 'belief', lane: holder!, holder, from, to };
}

/** A client relies on a lost lease until it finds out, or until the lease would have expired. */
function lastRowOfBelief(rows: readonly TraceRow[], lostAt: number, lease: Change): number {
  const { holder, expiresAtMs = Infinity } = lease;
  const last = rows.findIndex(
    ({ endsBeliefOf }, row) =>
      row >= lostAt && (endsBeliefOf?.includes(holder!) || expiresAtMs <= endMsOf(rows, row)),
  );
  return last < 0 ? Infinity : last;
}

/**
 * Returns the bars on the clients' lanes. A client that is granted the lock while another still
 * relies on a lost lease gets a bar too, so that the two holders appear side by side.
 */
function beliefsOf(leases: Bar[], lost: Bar[]): Bar[] {
  const beliefs = [...lost];
  for (const lease of leases) {
    const hasRival = lost.some((bar) => bar.holder !== lease.holder && covers(bar, lease.from));
    const isDrawn = beliefs.some((bar) => bar.holder === lease.holder && covers(bar, lease.from));
    if (hasRival && !isDrawn) beliefs.push(beliefIn(lease, lease.to));
  }
  return beliefs;
}

/** Returns whether a row is part of a bar or an outage. */
export const covers = ({ from, to }: Span, row: number): boolean => from <= row && row <= to;

function outagesOf(rows: readonly TraceRow[]): Span[] {
  const outages: Span[] = [];
  rows.forEach(({ who, to, isDown }, row) => {
    const lane = to || who;
    const current = outages.find((each) => each.lane === lane && each.to === Infinity);
    if (isDown && !current) outages.push({ lane, from: row, to: Infinity });
    if (isDown === false && current) current.to = row;
  });
  return outages;
}

/** Returns a client's pause bars. Its own pause lasts until its next step. */
function pausesOf(rows: readonly TraceRow[], client: string): Bar[] {
  const bars: Bar[] = [];
  rows.forEach(({ who, pauses }, from) => {
    const isPaused = from <= (bars.at(-1)?.to ?? -1);
    if (!pauses || isPaused || (who !== client && who !== 'All')) return;
    const resumesAt = rows.findIndex((row, at) => at > from && row.who === client && !row.pauses);
    const last = resumesAt < 0 ? Infinity : resumesAt - 1;
    bars.push({ kind: 'pause', lane: client, from, to: who === 'All' ? from : last });
  });
  return bars;
}
