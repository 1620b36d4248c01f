// Displays the results of `race`. This is separate from lib/race, which imports nothing else from
// lib.
import * as core from '../race/browser';
import type { RaceOptions, RaceResult, RaceShared, RaceStep } from '../race/browser';
import { type Report, reportOf, reportText } from '../race/core/report';
import { type ShownRun, type StoryLine, storyOf } from '../race/core/story';
import type { TraceRow } from '../sim/trace';
import { diagramOf } from './diagram';
import { bold, escape, paragraph, quiet, Shown, stack } from './shown';
import { printable } from './text';
import { timeline } from './timeline';

/**
 * Runs ordinary async functions in every ordering of their requests, timers and faults. The result
 * is data, and in a notebook it draws the simplest run that fails.
 *
 * @example
 * await race({
 *   shared: { account: inMemory(() => new Account()) },
 *   clients: { A: deposit, B: deposit },
 *   atEnd: { 'no deposit is lost': ({ account }) => account.balance === 120 },
 * });
 */
export async function race<Shared extends RaceShared>(
  options: RaceOptions<Shared>,
): Promise<RaceResult> {
  const result = await core.race(options);
  for (const method of Object.getOwnPropertySymbols(Shown.prototype)) {
    const value = (): unknown => Reflect.get(Shown.prototype, method).call(draw(result));
    Object.defineProperty(result, method, { value });
  }
  return result;
}

/** Draws one run of a `race`, such as its `counterexample`. */
export function raceTimeline(run: ShownRun, title = ''): Shown {
  return drawSteps(run, title);
}

export type RowEditor = (row: TraceRow, step: RaceStep) => TraceRow;

/** Does the same as `raceTimeline`, but lets a check change each row. */
export function drawSteps(run: ShownRun, title?: string, editRow: RowEditor = (row) => row): Shown {
  const { steps } = run;
  if (steps.length === 0) return paragraph(quiet('No client has made a request.'));
  const rows = rowsOf(run).map((row, index) => editRow(row, steps[index]));
  return timeline({ rows }, { title, times: steps.some(({ atMs, ms }) => atMs > 0 || ms) });
}

function rowsOf(run: ShownRun): TraceRow[] {
  const leases = leasesOf(run.steps);
  return storyOf(run).map((line, index) => ({ ...rowOf(line), ...leases[index] }));
}

type DrawnStep = RaceStep & { isLate?: boolean };

/** Marks the requests that follow an expiry, for an excerpt of the run that may omit the lease's grant. */
export function withLateRequests(steps: RaceStep[]): DrawnStep[] {
  const { rows } = diagramOf({ rows: rowsOf({ steps }) });
  return steps.map((step, index) => (rows[index].late ? { ...step, isLate: true } : step));
}

/**
 * Lists the verdicts of several searches, each under its label. A reader can unfold a verdict to see
 * the failing run, or what the search tried.
 *
 * @example
 * raceResults({ 'With a lock': await race(locked), 'Without a lock': await race(unlocked) })
 */
export function raceResults(results: Record<string, RaceResult>): Shown {
  return stack(
    ...Object.entries(results).map(([label, result]) => {
      const report = reportOf(result);
      const verdicts = report.verdicts.map(({ subject, predicate }) => `${subject} ${predicate}`);
      const mark = report.verdicts.find((each) => each.mark !== '✓')?.mark ?? '✓';
      const summary = `${mark} ${bold(`${label}:`)} ${escape(verdicts.join(' '))}`;
      const html = `<details style="margin:0.5em 0"><summary>${summary}</summary>${drawDetails(report).html}</details>`;
      const text = reportText(result).replaceAll('\n', '\n  ');
      return new Shown(html, `${printable(label)}:\n  ${text}`);
    }),
  );
}

function draw(result: RaceResult): Shown {
  const report = reportOf(result);
  const verdicts = report.verdicts.map(({ mark, subject, predicate }) =>
    paragraph(`${mark} ${bold(subject)} ${escape(predicate)}`),
  );
  return new Shown(stack(...verdicts, drawDetails(report)).html, reportText(result));
}

function drawDetails({ shown, notes }: Report): Shown {
  return stack(
    ...(shown ? [raceTimeline(shown.run, shown.title)] : []),
    ...notes.map((note) => paragraph(escape(note))),
  );
}

function rowOf(line: StoryLine & { step: DrawnStep }): TraceRow {
  const { step, action, outcome, values, violation } = line;
  const { kind, atMs, client = 'All', fault } = step;
  const row: TraceRow = {
    atMs,
    who: client,
    says: action,
    aside: outcome,
    storage: values,
    violation,
  };
  if (line.isMuted) row.muted = true;
  if (kind === 'request') Object.assign(row, { to: step.resource, refused: line.isRejected });
  if (kind === 'pause') Object.assign(row, { pauses: true, pauseMs: step.ms });
  if (kind === 'crash') row.fault = 'crash';
  if (kind === 'disconnect') row.isEvent = true;
  if (fault === 'request lost' || fault === 'reply lost') row.fault = fault;
  // To its client, a delayed request looks lost. Its arrival is a row of its own.
  if (step.delayed === 'sent') row.fault = 'request lost';
  // A request that arrives after an expiry may have been sent before it.
  if (step.delayed === 'arrived') row.late = false;
  if (step.isLate) row.late = true;
  return row;
}

type LeaseFields = Pick<TraceRow, 'leases' | 'losesLeaseOf' | 'endsBeliefOf'>;

/**
 * Returns the changes to the lease bars for each step. A lane has room for one bar, so a lock that
 * is acquired while another lock on that server is drawn appears only in the step's sentence.
 */
function leasesOf(steps: RaceStep[]): LeaseFields[] {
  const drawn = new Map<string, string>();
  /** The name of the lock that each client has lost without being told. */
  const lost = new Map<string, string>();
  return steps.map(({ kind, client = '', request = '', locks }) => {
    const fields: LeaseFields = {};
    // A client finds out when it next asks about its lock, which it usually does to release it.
    if (
      lost.has(client) &&
      (kind === 'crash' || request.split(/[\s'",()[\]]+/).includes(lost.get(client)!))
    ) {
      lost.delete(client);
      fields.endsBeliefOf = [client];
    }
    fields.leases = locks?.flatMap(({ resource: lane, name, holder, change, expiresAtMs }) => {
      if (change === 'acquired' && !drawn.has(lane)) drawn.set(lane, name);
      if (drawn.get(lane) !== name) return [];
      if (change === 'acquired' || change === 'renewed') return { lane, holder, expiresAtMs };
      drawn.delete(lane);
      // The timeline ends an expired lease by itself, at the time of its expiry.
      if (change === 'expired') return [];
      const isTaken = kind === 'request' && client !== holder && expiresAtMs !== undefined;
      if (isTaken) {
        lost.set(holder, name);
        fields.losesLeaseOf = holder;
      }
      return { lane };
    });
    return fields;
  });
}
