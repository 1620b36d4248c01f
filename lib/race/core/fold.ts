// Shortens a long counterexample for the report. Workers that poll and renew locks take many steps
// that change nothing, among which the few important steps are hard to find.
import { formatNumber } from './format';
import type { RaceCounterexample, RaceStep } from './result';

/**
 * The steps that are known to have left every key of their Redis as it was. Only the report needs
 * this fact, so it is not a field of the result.
 */
export const unchangingSteps = new WeakSet<RaceStep>();

/** A run of up to this many steps is always shown in full. */
const MAX_UNFOLDED_STEPS = 20;

/** Returns a copy of the run without its routine steps, and a note if it has left any out. */
export function foldRun(run: RaceCounterexample): { run: RaceCounterexample; notes: string[] } {
  const { steps, evidence, failure } = run;
  if (steps.length <= MAX_UNFOLDED_STEPS) return { run, notes: [] };
  const lastWrite = evidence?.lastWrite;
  const lastMove = steps.findLastIndex(({ move }) => move !== '');
  const isNeeded = (step: RaceStep, index: number): boolean =>
    index === lastWrite?.step ||
    precedesExpiry(step, steps[index + 1]) ||
    (failure.kind !== 'atEnd' && index >= lastMove) ||
    (failure.kind === 'stuck' && step.kind === 'request' && step.reply === undefined);
  const shown = steps.filter((step, index) => isNeeded(step, index) || !isRoutine(steps, index));
  if (shown.length === steps.length) return { run, notes: [] };

  const folded = { ...run, steps: shown };
  if (lastWrite) {
    const step = shown.indexOf(steps[lastWrite.step]);
    folded.evidence = { ...evidence, lastWrite: { ...lastWrite, step } };
  }
  const note =
    `This report leaves out ${formatNumber(steps.length - shown.length)} of the run's ` +
    `${formatNumber(steps.length)} steps. They are timers, and requests that changed nothing, ` +
    'such as repeated polls. To see every step, pass the ordering as the option replay.';
  return { run: folded, notes: [note] };
}

/** The picture writes the time of an expiry beside the row above it, so that row has to stay. */
function precedesExpiry(step: RaceStep, next?: RaceStep): boolean {
  return Boolean(next?.locks?.some(({ change }) => change === 'expired') && next.atMs > step.atMs);
}

function isRoutine(steps: RaceStep[], index: number): boolean {
  const step = steps[index];
  if (!changesNothing(step)) return false;
  if (step.kind === 'timer' || onlyWaitsOrCloses(step)) return true;

  // A read changes nothing either, but it often causes the failure. So the reader still sees when a
  // client first gets a reply, and when it last gets that reply before it changes something.
  const isOwn = ({ client }: RaceStep): boolean => client === step.client;
  const isRepeat = (other: RaceStep): boolean => isOwn(other) && gistOf(other) === gistOf(step);
  if (!steps.slice(0, index).some(isRepeat)) return false;
  const later = steps.slice(index + 1).filter(isOwn);
  const nextChange = later.findIndex((other) => other.kind === 'request' && !changesNothing(other));
  return nextChange < 0 || later.slice(0, nextChange).some(isRepeat);
}

/** An injected fault counts as a change, and so does a timer that fires before a slow request. */
function changesNothing(step: RaceStep): boolean {
  if (step.locks || step.fault || step.delayed || step.move.startsWith('T')) return false;
  return step.kind === 'timer' || unchangingSteps.has(step);
}

/** Whether a blocking pop begins to wait, or its own client interrupts it. */
function onlyWaitsOrCloses({ request, reply }: RaceStep): boolean {
  return reply === undefined || request === 'disconnect()' || reply === 'Connection is closed.';
}

/** A script is identified by its name and keys, because its arguments often include the time. */
function gistOf({ resource, request = '', reply }: RaceStep): string {
  const [, script, keyCount, rest] = /^EVAL\w* (‹.*?›) (\d+)(.*)/s.exec(request) ?? [];
  const gist = script ? script + rest.split(' ', Number(keyCount) + 1).join(' ') : request;
  return `${resource} ${gist} ${reply}`;
}
