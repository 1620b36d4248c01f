// Describes a result in words. Terminals and notebooks show the same sentences.
import { foldRun } from './fold';
import { count, formatNumber, formatValue, listOf, shorten } from './format';
import type { RaceFaults } from './faults';
import type { RaceFailure, RaceMerged, RaceResult, RaceRun } from './result';
import {
  blockedPopSentences,
  evidenceSentences,
  faultSentences,
  type ShownRun,
  type StoryLine,
  storyOf,
} from './story';
import type { Settings } from './options';

export interface Report {
  verdicts: Verdict[];
  /** The run to show, with its heading. */
  shown?: { title: string; run: ShownRun };
  /** What the violated property saw, or what the search did and didn't try. */
  notes: string[];
}

/** A sentence such as `✓ Property "no deposit is lost" held at the end of all 6 orderings.` */
export interface Verdict {
  mark: '✓' | '✗' | '○';
  subject: string;
  predicate: string;
}

/** This many steps of an endless run are enough to see its loop. */
const STEPS_OF_CUT_RUN = 12;
const TIME_WIDTH = 10;

const FAULT_NAMES: Record<keyof RaceFaults, [singular: string, plural: string]> = {
  pauses: ['pause', 'pauses'],
  lost: ['lost message', 'lost messages'],
  late: ['late reply', 'late replies'],
  delayed: ['delayed request', 'delayed requests'],
  skew: ['clock offset', 'clock offsets'],
  crashes: ['crash', 'crashes'],
  disconnects: ['lost connection', 'lost connections'],
  slow: [
    'timer that fired before a slow request completed',
    'timers that fired before a slow request completed',
  ],
};

export const STILL_CLOCK =
  "The queries read the database's clock, which only advances during a timer or a pause. If your code " +
  'compares or sorts timestamps, add faults: { pauses: [1] } to also try runs in which time passes ' +
  'between other requests.';

/** Returns the report of a result as plain text. */
export function reportText(result: RaceResult): string {
  const { verdicts, shown, notes } = reportOf(result);
  return [
    ...verdicts.map(({ mark, subject, predicate }) => `${mark} ${subject} ${predicate}`),
    ...(shown ? [shown.title, ...storyOf(shown.run).flatMap(stepLines)] : []),
    ...notes,
  ].join('\n');
}

/** Returns the lines that show the steps of a run, for an error that has no result. */
export function traceLines(ordering: string, steps: RaceRun['steps']): string[] {
  return ordering ? [`Ordering ${ordering}`, ...storyOf({ steps }).flatMap(stepLines)] : [];
}

/** Returns the parts of a report: the verdicts, the run to show, and the notes below it. */
export function reportOf(result: RaceResult): Report {
  const { counterexample, cutRun, replayed, merged, advice = [] } = result;
  if (counterexample) {
    const { run, notes } = replayed ? { run: counterexample, notes: [] } : foldRun(counterexample);
    return {
      verdicts: [failureVerdict(counterexample.failure, result)],
      shown: wholeRun(run),
      notes: [
        ...notes,
        ...faultSentences(counterexample),
        ...evidenceSentences(counterexample),
        ...blockedPopSentences(counterexample),
        ...unfinishedNotes(result),
        ...result.gaps,
        ...advice,
      ],
    };
  }
  const { stoppedBy, gaps, warnings } = result;
  const isShort = cutRun || gaps.length > 0 || stoppedBy?.startsWith('max');
  return {
    verdicts: isShort ? [shortVerdict(result)] : passVerdicts(result),
    shown: cutRun ? startOfRun(cutRun) : replayed && wholeRun(replayed),
    notes: [
      ...new Set([
        ...gaps,
        ...advice,
        ...(replayed ? faultSentences(replayed) : [faultsNote(result)]),
        ...(merged ? [mergeNote(merged)] : []),
        ...warnings,
      ]),
    ],
  };
}

function stepLines({ step, action, outcome, values, violation }: StoryLine): string[] {
  const time = `${formatNumber(step.atMs)} ms`.padStart(TIME_WIDTH);
  const parts = [step.client ?? 'All', step.resource && `${step.resource}:`, action, outcome];
  const fields = Object.entries(values ?? {}).map(([name, value]) => `${name} = ${value}`);
  const state = values ? `  [${shorten(fields.join(', '), Infinity)}]` : '';
  const line = `${time}  ${parts.filter(Boolean).join(' ')}${state}`;
  return violation ? [line, `${' '.repeat(TIME_WIDTH)}  ↑ ${violation}`] : [line];
}

function failureVerdict(failure: RaceFailure, result: RaceResult): Verdict {
  const verdict = (subject: string, predicate: string): Verdict => {
    return { mark: '✗', subject, predicate: `${predicate.replace(/\.$/, '')}.${tally(result)}` };
  };
  switch (failure.kind) {
    case 'invariant': {
      const when = result.counterexample?.steps.length ? 'during' : 'at the start of';
      return verdict(`Property "${failure.property}"`, `was violated ${when} the run`);
    }
    case 'atEnd':
      return verdict(`Property "${failure.property}"`, 'was violated at the end of the run');
    case 'threw':
      return verdict(
        `Client ${failure.client}`,
        `threw ${shorten(formatValue(failure.error), 300)}`,
      );
    case 'stuck': {
      const noun = failure.clients.length === 1 ? 'Client' : 'Clients';
      const what = failure.waitsFor ? ` for ${failure.waitsFor}` : '';
      return verdict(`${noun} ${listOf(failure.clients)}`, `would wait forever${what}`);
    }
  }
}

/** The count includes every kind of failure, not only the failure that is shown. */
function tally(result: RaceResult): string {
  const { violations, orderings, exhausted, replayed, stoppedBy } = result;
  if (replayed || orderings === 1) return '';
  const all = count(orderings, 'ordering');
  if (stoppedBy === 'failure') {
    return ` The search stopped at this first failure, after trying ${all}.`;
  }
  const tried = exhausted ? all : `${all} that it tried`;
  return ` The search found a failure in ${formatNumber(violations)} of the ${tried}.`;
}

function passVerdicts(result: RaceResult): Verdict[] {
  const { properties, orderings, exhausted, replayed } = result;
  const few: Record<number, string> = { 1: 'the only ordering', 2: 'both orderings' };
  const all = few[orderings] ?? `all ${count(orderings, 'ordering')}`;
  const bound = exhausted ? '' : ` ${withUpTo(result)}`;
  const scope = replayed ? 'the replayed ordering' : all + bound;
  const held = (name: string, when: string): Verdict => {
    return { mark: '✓', subject: `Property "${name}"`, predicate: `held ${when} of ${scope}.` };
  };
  const verdicts = [
    ...properties.invariants.map((name) => held(name, 'in every state')),
    ...properties.atEnd.map((name) => held(name, 'at the end')),
  ];
  if (verdicts.length === 0) {
    verdicts.push({
      mark: '✓',
      subject: 'The clients',
      predicate: `ran without failing in ${scope}.`,
    });
  }
  for (const [name, times] of Object.entries(result.sometimes)) {
    const predicate = `occurred in ${formatNumber(times)} of ${count(orderings, 'ordering')}.`;
    verdicts.push({ mark: times > 0 ? '✓' : '✗', subject: `Outcome "${name}"`, predicate });
  }
  return verdicts;
}

function shortVerdict(result: RaceResult): Verdict {
  const { orderings, completeUpTo, stoppedBy, cutRun, exhausted, slowCommits } = result;
  let among = completeUpTo < 0 || exhausted ? '' : `, including every ordering ${withUpTo(result)}`;
  if (slowCommits) {
    among = `, or in the ${count(slowCommits.orderings, 'ordering')} with a slow commit that it tried`;
  }
  const sentences = [`It found no failure in ${count(orderings, 'ordering')}${among}.`];
  if (stoppedBy === 'maxMs' || stoppedBy === 'maxOrderings' || stoppedBy === 'maxStates') {
    sentences.push(
      `The search reached ${stoppedBy}, so raise that limit, or use upTo to try fewer orderings.`,
    );
  }
  if (cutRun) sentences.push(explainCutRun(cutRun));
  const subject = `The search was ${exhausted ? 'inconclusive' : 'incomplete'}.`;
  return { mark: '○', subject, predicate: sentences.join(' ') };
}

function explainCutRun({ steps, returned }: RaceRun): string {
  const secondHalf = steps.slice(Math.floor(steps.length / 2));
  const timers = secondHalf.filter(({ kind }) => kind === 'timer');
  if (timers.length === 0 || !secondHalf.every(({ client = '' }) => client in returned)) {
    return 'A run reached maxSteps, so raise that limit, or make the retries sleep longer or give up.';
  }
  const { client, ms } = timers.at(-1)!;
  return (
    `A run reached maxSteps, because client ${client} had returned but its timer of ` +
    `${formatNumber(ms!)} ms kept firing. A real process would never exit either, so clear that timer.`
  );
}

function mergeNote({ states, runs, guardRuns }: RaceMerged): string {
  const guard =
    guardRuns > 0 ? ` To test that, it also played ${count(guardRuns, 'ordering')} in full.` : '';
  return (
    `The search played ${count(runs, 'run')}, and worked out the remaining orderings by merging ` +
    `them into ${count(states, 'state')}. This relies on the clients and properties keeping no ` +
    `state outside the shared resources.${guard}`
  );
}

function withUpTo({ completeUpTo }: RaceResult): string {
  if (completeUpTo === 0) return 'with no preemptions or faults';
  return `with at most ${count(completeUpTo, 'preemption or fault', 'preemptions and faults')}`;
}

/** Says what the search tried, and ends with one sentence about what it didn't. */
function faultsNote({ faults, slowCommits }: RaceResult): string {
  const injected: string[] = [];
  const others: string[] = [];
  for (const [kind, names] of Object.entries(FAULT_NAMES)) {
    const budget = faults[kind as keyof RaceFaults];
    if (budget === undefined) others.push(names[1]);
    else if (typeof budget === 'number') injected.push(count(budget, ...names));
    else
      injected.push(`${count(budget.length, ...names)} of ${listOf(budget.map(formatNumber))} ms`);
  }
  const sentences =
    injected.length > 0 ? [`In each run, the search injected at most ${listOf(injected)}.`] : [];
  const { orderings = 0, exhausted = true } = slowCommits ?? {};
  const subject = (): string => (sentences.length > 0 ? 'It' : 'The search');
  if (orderings > 0) {
    sentences.push(`${subject()} also tried ${count(orderings, 'ordering')} with a slow commit.`);
  }
  const rest =
    orderings > 0
      ? "the remaining orderings with a slow commit (which need slowCommits: 'all')"
      : 'slow commits';
  const absent = injected.length > 0 ? others : [orderings > 0 ? 'any other faults' : 'any faults'];
  const untried = [
    ...(slowCommits
      ? [`did not try races inside a statement${exhausted ? '' : ` or ${rest}`}`]
      : []),
    ...(absent.length > 0 ? [`did not inject ${listOf(absent, 'or')}`] : []),
  ];
  if (untried.length > 0) sentences.push(`${subject()} ${untried.join(', and ')}.`);
  return sentences.join(' ');
}

/** Explains the violation of a property that expects every client to finish. */
function unfinishedNotes({ counterexample }: RaceResult): string[] {
  if (counterexample?.failure.kind !== 'atEnd') return [];
  return counterexample.unfinished.map(
    (name) => `An injected fault stopped client ${name} before it returned.`,
  );
}

function wholeRun(run: RaceRun): Report['shown'] {
  return run.steps.length > 0 ? { title: `Ordering ${run.ordering}`, run } : undefined;
}

function startOfRun({ steps }: RaceRun): Report['shown'] {
  const title = `The start of a run that was cut off after ${count(steps.length, 'step')}`;
  return { title, run: { steps: steps.slice(0, STEPS_OF_CUT_RUN) } };
}

/** Returns sentences about the options that are worth trying after a search. */
export function adviceFor(
  { merge, isSlowByDefault }: Settings,
  stoppedBy: RaceResult['stoppedBy'],
  counterexample?: RaceRun,
  isMergeable = true,
): string[] {
  const advice: string[] = [];
  const timer = counterexample?.steps.find(({ move }) => move.startsWith('T'));
  if (timer && isSlowByDefault) {
    advice.push(
      `In this run, a request was so slow that ${timer.client}'s timer of ` +
        `${formatNumber(timer.ms!)} ms fired first, which the search allows once by default. If that ` +
        "timer is a library's own timeout, and you don't want to test it, set faults: { slow: 0 }.",
    );
  }
  const write = counterexample?.steps.find(({ move }) => move.endsWith('+'));
  if (write) {
    advice.push(
      `In this run, ${write.client}'s query had a slow commit. Even outside a transaction, other ` +
        "queries can run between a write and its commit. They don't see the write, but its locks apply.",
    );
  }
  if (!merge && isMergeable && (stoppedBy === 'maxMs' || stoppedBy === 'maxOrderings')) {
    advice.push(
      'If the clients and properties keep no state outside the shared resources, merge: true can ' +
        'cover the same orderings in far fewer runs.',
    );
  }
  return advice;
}
