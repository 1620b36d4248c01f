// What `npm run explore -- --json` prints. Scripts read it, so its fields don't follow the library's names.
import { type AccountRun, ADDS, LEASE_MS, START_BALANCE, START_MS } from '../../sim/account-run';
import type { AccountSetting, AccountSummary } from '../../sim/account-summary';
import type { TraceRow } from '../../sim/trace';

/** Returns the line for one storage's counts. They are decimal strings, because they can exceed 2^53. */
export function summaryJson(
  { storage }: AccountSetting,
  summary: AccountSummary,
  seconds: number,
): string {
  const {
    orderings,
    lost,
    finished,
    refused,
    first = null,
    shortest = null,
    probability,
    states,
  } = summary;
  return JSON.stringify(
    { storage, orderings, lost, finished, refused, first, shortest, probability, states, seconds },
    (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
  );
}

/** Returns the line for `--replay`, with the run's result and a row for each step. */
export function replayJson(run: AccountRun): string {
  const { rows, finalBalance, lostUpdate, refusals, options } = run.trace();
  const clients = Object.keys(run.clients)
    .sort()
    .map((name) => ({ name, adds: ADDS[name], finished: run.clients[name].done === true }));
  return JSON.stringify({
    storage: options.storage,
    violated: lostUpdate ? ['no update is lost'] : [],
    rows: rows.flatMap((row, i) => jsonRows(row, rows.slice(0, i))),
    clients,
    startMs: START_MS,
    ttlMs: LEASE_MS,
    startBalance: START_BALANCE,
    finalBalance,
    rightBalance: clients.reduce((sum, { adds }) => sum + adds, START_BALANCE),
    acceptedWrites: clients.filter(({ finished }) => finished).length,
    rejectedRequests: refusals,
    lostUpdate,
  });
}

function jsonRows(row: TraceRow, earlier: TraceRow[]): object[] {
  const { atMs, who, heldBy, pauseMs = 0 } = row;
  const balance = row.storage?.balance;
  const pause = (ms: number): object => ({
    timeMs: atMs + ms,
    actor: 'clock',
    step: 'pause',
    outcome: { kind: 'paused', pauseMs: ms, leaseOver: false },
    balance,
    startsOver: false,
  });
  if (row.step === 'restart') return [];
  if (row.step === 'pause') return [pause(pauseMs)];
  const step = row.step === 'wait' ? 'acquire' : row.step;
  const startsOver = step === 'acquire' && earlier.some((each) => each.who === who && each.lease);
  const request = {
    timeMs: atMs,
    actor: who,
    balance,
    step,
    outcome: jsonOutcome(row),
    startsOver,
  };
  return row.step === 'wait' && heldBy ? [request, pause(heldBy.expiresAtMs - atMs)] : [request];
}

function jsonOutcome({ step, token, heldBy, lease, stale, value }: TraceRow): object {
  if (heldBy) return { kind: 'held', holder: heldBy.holder, expiresAtMs: heldBy.expiresAtMs };
  if (step === 'acquire') return { kind: 'granted', token, expiresAtMs: lease?.expiresAtMs };
  if (step === 'release') return { kind: 'released', token };
  if (!stale) return { kind: 'accepted', token, balance: value };
  const refusedFor = stale.what === 'version' ? 'version' : undefined;
  return { kind: 'rejected', token: stale.sent, highestToken: stale.current, refusedFor };
}
