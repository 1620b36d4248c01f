// Describes the steps of one run. The text form and the picture are both made from this description.
import { formatNumber, formatValue, listOf, shorten } from './format';
import type { RaceFailure, RaceLockChange, RaceRun, RaceStep } from './result';

export type ShownRun = Pick<RaceRun, 'steps'> & Partial<RaceRun> & { failure?: RaceFailure };

export interface StoryLine {
  step: RaceStep;
  /** What the step's client does. */
  action: string;
  /** The reply, and what happens to locks. */
  outcome?: string;
  isRejected: boolean;
  /** The step is routine, and the reader can skip it. */
  isMuted: boolean;
  /** The most relevant fields of the object that the step addressed, after the step. */
  values?: Record<string, string>;
  /** The sentence that connects this step to the run's failure. */
  violation?: string;
}

const MAX_COLUMNS = 3;
const MAX_COLUMN_WIDTH = 12;
const MAX_READS = 6;
const BLOCKING_POP = /^B([LR]POP|RPOPLPUSH|LMOVE|[LZ]MPOP|ZPOPMIN|ZPOPMAX)(?= )/;

/** Returns one line of description for each step of a run. */
export function storyOf(run: ShownRun): StoryLine[] {
  const columns = columnsOf(run);
  const marked = markedStep(run);
  return run.steps.map((step, index) => {
    const isMuted = isScriptCacheMiss(step, run.steps.slice(index + 1));
    const { action, reply } = describeStep(step);
    const locks = (step.locks ?? []).map((lock) => `(${describeLock(lock)})`);
    const outcome = [isMuted ? '→ the script is not cached yet' : reply, ...locks].join(' ').trim();
    const values = columns
      .filter(({ resource, field }) => resource === step.resource && step.fields?.[field])
      .map(({ heading, field }) => [heading, step.fields![field]]);
    return {
      step,
      action,
      outcome: outcome || undefined,
      isRejected: !isMuted && Boolean(step.isError || step.isRejected),
      isMuted,
      values: values.length > 0 ? Object.fromEntries(values) : undefined,
      violation: marked?.step === index ? marked.sentence : undefined,
    };
  });
}

/** Returns the sentences that say which values the violated property saw. */
export function evidenceSentences({ failure, evidence, returned = {} }: ShownRun): string[] {
  if (!evidence || !failure || !('property' in failure)) return [];
  const facts = evidence.reads.slice(0, MAX_READS).map(({ resource, field, request, value }) => {
    const shown = shorten(value, 100);
    if (field !== undefined) return `${resource}.${field} was ${shown}`;
    return `${resource} replied to "${shorten(request!, 90)}" with ${shown}`;
  });
  for (const [client, value] of evidence.readsReturned ? Object.entries(returned) : []) {
    facts.push(`${client} had returned ${shorten(formatValue(value), 60)}`);
  }
  if (facts.length === 0) return [];
  const when =
    failure.kind === 'atEnd' ? 'At the end of the run' : 'When the property was violated';
  const omitted = evidence.reads.length - MAX_READS;
  const rest =
    omitted > 0 ? ` The property made ${formatNumber(omitted)} more of these reads.` : '';
  return [shorten(`${when}, ${listOf(facts)}.${rest}`, Infinity)];
}

/** Returns the sentences about skewed clocks and exits, which the steps alone don't explain. */
export function faultSentences({ skew = {}, steps }: ShownRun): string[] {
  const clocks = Object.entries(skew).map(
    ([client, ms]) =>
      `In this run, ${client}'s clock is ${formatNumber(Math.abs(ms))} ms ${ms > 0 ? 'ahead' : 'behind'}.`,
  );
  return [...clocks, ...new Set(steps.flatMap(({ reason }) => reason ?? []))];
}

/** Says how to test a worker, if a client would wait forever in one of Redis's blocking pops. */
export function blockedPopSentences({ failure, steps }: ShownRun): string[] {
  for (const client of failure?.kind === 'stuck' ? failure.clients : []) {
    const pop = steps.findLast(
      (step) => step.client === client && BLOCKING_POP.test(step.request ?? ''),
    );
    if (!pop || pop.reply !== undefined) continue;
    return [
      `Client ${client} is blocked in ${pop.request!.split(' ')[0]}, and no client is left to push ` +
        'anything. If it is a worker that is meant to loop forever, let it stop in the test, because ' +
        'every run has to end. Give the pop a timeout that is longer than any sleep or pause in the ' +
        'test, which costs no real time, and leave the loop when the reply is null. Also set ' +
        "faults: { slow: 0 }, so that the timeout can't fire while a push is still on its way.",
    ];
  }
  return [];
}

function markedStep(run: ShownRun): { step: number; sentence: string } | undefined {
  const { steps, failure, evidence } = run;
  // A failing run stops after the move that fails. The steps after that move's own are its replies.
  const step = steps.findLastIndex(({ move }) => move !== '');
  if (failure?.kind === 'invariant') {
    return { step, sentence: `This step violates "${failure.property}".` };
  }
  if (failure?.kind === 'threw') {
    const own = steps.findLastIndex(
      ({ client }, index) => index >= step && client === failure.client,
    );
    return { step: own, sentence: `${failure.client} throws after this step.` };
  }
  if (failure?.kind !== 'atEnd' || !evidence?.lastWrite) return undefined;
  const { resource, name } = evidence.lastWrite;
  const isField = evidence.reads.some((read) => read.resource === resource && read.field === name);
  const what = shorten(isField ? `${resource}.${name}` : `"${name}"`, 60);
  return {
    step: evidence.lastWrite.step,
    sentence: `This step makes the last write to ${what}, which the property reads.`,
  };
}

/** Chooses the short fields that a property read, and then the other short fields that change. */
function columnsOf(run: ShownRun): { resource: string; field: string; heading: string }[] {
  const { steps, evidence } = run;
  if (!evidence) return [];
  const resources = new Set(steps.flatMap(({ resource, fields }) => (fields ? resource! : [])));
  const candidates = [...resources].flatMap((resource) => {
    const states = steps
      .filter((step) => step.resource === resource)
      .map(({ fields = {} }) => fields);
    return [...new Set(states.flatMap((state) => Object.keys(state)))].flatMap((field) => {
      const values = new Set(states.flatMap((state) => state[field] ?? []));
      const isRead = evidence.reads.some(
        (read) => read.resource === resource && read.field === field,
      );
      const fits = [...values].every((value) => value.length <= MAX_COLUMN_WIDTH);
      const heading = resources.size > 1 ? `${resource} ${field}` : field;
      return fits && (isRead || values.size > 1) ? { resource, field, heading, isRead } : [];
    });
  });
  return candidates.sort((a, b) => Number(b.isRead) - Number(a.isRead)).slice(0, MAX_COLUMNS);
}

function describeStep(step: RaceStep): { action: string; reply?: string } {
  const request = shorten(abbreviateUuids(step.request ?? ''), 90);
  const value = `→ ${shorten(abbreviateUuids(step.reply ?? ''), 70)}${step.isRejected ? ' (rejected)' : ''}`;
  const result = step.isUncommitted ? `${value} (not committed yet)` : value;
  const reply = step.reply === undefined ? 'has to wait' : result;
  switch (step.kind) {
    case 'request': {
      if (step.fault === 'request lost') return { action: request, reply: '(request lost)' };
      if (step.delayed === 'sent')
        return { action: request, reply: '(fails, but is still in transit)' };
      if (step.delayed) return { action: `${request} arrives late`, reply };
      if (step.isResent) return { action: request, reply: `${reply} (reply lost, will be resent)` };
      return { action: request, reply: step.fault ? `${reply} (${step.fault})` : reply };
    }
    case 'reply':
      return { action: `receives the reply to ${shorten(request, 30)}`, reply };
    case 'timer':
      return { action: `is woken by a timer of ${formatNumber(step.ms!)} ms` };
    case 'pause':
      return {
        action: `${step.client ? 'pauses' : 'clients pause'} for ${formatNumber(step.ms!)} ms`,
      };
    case 'crash':
      return { action: step.reason ? 'exits' : 'crashes' };
    case 'disconnect':
      return { action: "loses its connection, and doesn't notice" };
  }
}

/** Eight digits are enough to tell random UUIDs apart. Hand-written ones often start with zeros. */
function abbreviateUuids(text: string): string {
  return text.replace(
    /\b(?!0{8})([\da-f]{8})-[\da-f]{4}-4[\da-f]{3}-[\da-f]{4}-[\da-f]{12}\b/g,
    '$1…',
  );
}

function describeLock({ name, holder, change, expiresAtMs }: RaceLockChange): string {
  const lock = shorten(name, 40);
  if (expiresAtMs === undefined) {
    if (change === 'renewed') return `${holder}'s lease no longer expires`;
    return `${holder} ${change === 'acquired' ? 'holds' : 'no longer holds'} ${lock}`;
  }
  const time = `${formatNumber(expiresAtMs)} ms`;
  if (change === 'expired') return `${holder}'s lease on ${lock} expires at ${time}`;
  if (change === 'ended') return `${holder}'s lease ends`;
  return `${holder}'s lease ${change === 'renewed' ? 'now ' : ''}lasts until ${time}`;
}

/** Redis replies NOSCRIPT to a hash that it doesn't know, and the client then sends the script. */
function isScriptCacheMiss(step: RaceStep, later: RaceStep[]): boolean {
  if (!step.isError || step.fault || !step.reply?.startsWith('NOSCRIPT')) return false;
  return later.some(
    ({ client, resource, request = '' }) =>
      client === step.client &&
      resource === step.resource &&
      /^(EVAL(_RO)?|SCRIPT LOAD) /i.test(request),
  );
}
