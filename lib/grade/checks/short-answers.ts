import mapValues from 'lodash/mapValues';
import isObject from 'lodash/isObject';
import type { Shown } from '../../show/shown';
import { timeline } from '../../show/timeline';
import { runOrdering } from '../../sim/account';
import { type AccountOptions, type Trace } from '../../sim/trace';
import type { Fencing } from '../../sim/storage';
import { quote, quoteValue } from './message';
import { failed, passed, UnreadableAnswer, type Verdict } from './question';

/** The right value of a part of an answer, and how to read what the learner typed there. */
type Prediction = [right: unknown, read: Reader<unknown>];

/** The learner says what comes of something. A right answer is told why, and sees it. */
export function predicts(parts: Record<string, Prediction>, why: string, shows: () => Shown) {
  return (answer: unknown): Verdict => {
    const all = Object.entries(parts);
    const wrong = all.filter(
      ([name, [right, read]]) => read(field(answer, name), quote(name)) !== right,
    );
    if (wrong.length === 0) return passed(why, shows());
    const verb = wrong.length === 1 ? 'is' : 'are';
    // Naming a wrong boolean would give the answer away.
    if (wrong.some(([, [right]]) => typeof right === 'boolean')) {
      return failed(
        `${wrong.length} of your ${all.length} predictions ${verb} wrong. The check doesn't say which, because that would give the answer away.`,
      );
    }
    const names = wrong.map(([name]) => quote(name)).join(' and ');
    return failed(
      `Your ${wrong.length === 1 ? 'prediction' : 'predictions'} for ${names} ${verb} wrong.`,
    );
  };
}

/** The learner says how a run ends, and what the storage refused. */
export function predictsRun(ordering: string, storage: Fencing, why: string) {
  const trace = runOrdering(ordering, { storage });
  return predicts(
    { finalBalance: [trace.finalBalance, readNumber], refused: refusedIn(trace) },
    why,
    () => timeline(trace),
  );
}

/** The learner picks a statement by its letter. For each, there's something to say. */
export function picks(right: string, says: Record<string, string>) {
  const readLetter = oneOf(mapValues(says, (_, letter) => [`option ${letter}`]));
  return (answer: unknown): Verdict => {
    const letter = readLetter(answer, 'Your answer');
    return letter === right ? passed(says[letter]) : failed(says[letter]);
  };
}

/** The first request that the storage refused, as learners write it: `A's write`, or `nothing`. */
export function refusedIn({ rows }: Trace): Prediction {
  const row = rows.find(({ refused, to }) => refused && to === 'storage');
  return [row ? `${row.who}'s ${row.step}` : 'nothing', readRequest];
}

const readRequest = oneOf({
  nothing: ['none', 'nobody', 'no request', 'null'],
  "A's read": ['A read', 'A reads'],
  "A's write": ['A write', 'A writes'],
  "B's read": ['B read', 'B reads'],
  "B's write": ['B write', 'B writes'],
});

const NO_LOST_UPDATE =
  "This ordering doesn't lose an update. For that to happen, storage has to accept a write that is based on an outdated balance.";

/** The learner finds an ordering that loses an update, and to which there's no objection. */
export function anOrdering(
  options: AccountOptions,
  why: string,
  objection: (trace: Trace) => string | false = () => false,
) {
  return (answer: unknown): Verdict => {
    // Two clients are enough, but the lab has five, and a proof with them is a proof.
    const trace = runOrdering(readOrdering(answer, 'ABCDEP'), options);
    const fault = trace.lostUpdate ? objection(trace) : NO_LOST_UPDATE;
    return fault ? failed(fault, timeline(trace)) : passed(why, timeline(trace));
  };
}

// Reads what a learner typed. Case, spaces, quotes and a full stop never matter.

/** Turns what was typed into the value that it means. `name` is for the error. */
type Reader<Value> = (typed: unknown, name: string) => Value;

/** Far more than any question needs, and few enough to draw. */
const MAX_LETTERS = 100;

/** Reads one of these values, or another spelling that's listed with it. */
export function oneOf(values: Record<string, string[]>): Reader<string> {
  return (typed, name) => {
    const allowed = Object.keys(values);
    const found = allowed.find((value) =>
      [value, ...values[value]].some((spelling) => normalize(spelling) === normalize(typed)),
    );
    return found ?? refuse(typed, name, `one of ${allowed.map(quote).join(', ')}`);
  };
}

export const readBoolean: Reader<boolean> = (typed, name) =>
  oneOf({ true: ['yes', 'holds', 'passes'], false: ['no', 'fails'] })(typed, name) === 'true';

const readNumber: Reader<number> = (typed, name) => {
  const text = normalize(typed);
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : refuse(typed, name, 'a number');
};

/** Reads an ordering of these letters. Commas, dashes and arrows may stand between them. */
export function readOrdering(typed: unknown, letters: string): string {
  const ordering = normalize(typed)
    .replace(/[,;.>→\p{Pd}]/gu, '')
    .toUpperCase();
  if (ordering === '' || [...ordering].some((letter) => !letters.includes(letter))) {
    refuse(typed, 'Your ordering', "a string of the letters A, B and P, such as `'ABPB'`");
  }
  if (ordering.length > MAX_LETTERS) {
    throw new UnreadableAnswer(
      `Your ordering has more than ${MAX_LETTERS} letters. Shorten it, because this question needs fewer than a dozen.`,
    );
  }
  return ordering;
}

/** A part of an answer that's an object. */
export function field(answer: unknown, name: string): unknown {
  if (!isObject(answer)) refuse(answer, 'Your answer', `an object with the field ${quote(name)}`);
  const key =
    name in answer ? name : Object.keys(answer).find((key) => normalize(key) === normalize(name));
  if (key === undefined)
    throw new UnreadableAnswer(`Your answer is missing the field ${quote(name)}.`);
  return Reflect.get(answer, key);
}

function normalize(typed: unknown): string {
  return String(typed)
    .replace(/[\s\p{Cf}\p{Quotation_Mark}`´ʼ′()]/gu, '')
    .normalize('NFKC')
    .replace(/[.!]$/, '')
    .toLowerCase();
}

function refuse(typed: unknown, name: string, wanted: string): never {
  throw new UnreadableAnswer(`${name} is ${quoteValue(typed)}, but it has to be ${wanted}.`);
}
