import isEqual from 'lodash/isEqual';
import isObject from 'lodash/isObject';
import memoize from 'lodash/memoize';
import pick from 'lodash/pick';
import { tableOf } from '../../show/data-table';
import { words } from '../../show/words';
import { bold, escape, type Shown } from '../../show/shown';
import { FakeClock } from '../../sim/clock';
import { literal, oneLine, quote, quoteValue } from './message';
import { failed, passed, type Verdict } from './question';

/** Describes the sequences of calls to try. Each string is a line of code that a cell could run. */
interface CallSequences {
  /**
   * Creates the instance, as in `const it = new FencedAccount(100)`. It may use the variable
   * `clock`.
   */
  start: string;
  calls: string[];
  maxCalls: number;
  /** Returns calls that expose shared state if two instances get them, given a token or time above all earlier ones. */
  probe?(high: number): string[];
  /** Returns sentences that name the rule which a wrong result breaks. */
  brokenRule(mistake: Mistake): string;
}

/** A call of one of the instance's methods, with the result that the reference class returned. */
export interface Call {
  method: string;
  args: unknown[];
  result: unknown;
  atMs: number;
}

/** A wrong result in the last line of a sequence. Every shorter sequence has passed. */
export interface Mistake {
  /** The calls of the whole sequence, including those of its last line. */
  calls: Call[];
  yours: unknown;
  expected: unknown;
}

/**
 * Creates a check that runs every sequence of calls on the learner's class and on a reference
 * class, starting with the shortest sequences. Its verdict shows the first difference, and names
 * the rule that it breaks.
 *
 * A sequence is skipped if the reference class throws, which is how that class marks calls that
 * make no sense. Where the reference class returns `undefined`, the learner's may return anything.
 */
export function behavesLike(Reference: unknown, callSequences: CallSequences) {
  return (Answer: unknown): Verdict => {
    let tried = 0;
    for (const { lines, expected } of sequences(Reference, callSequences)) {
      const ruleFor = (yours: unknown): string =>
        sharesState(Answer, callSequences)
          ? SHARED_STATE
          : callSequences.brokenRule({
              calls: callsIn(Reference, lines),
              yours,
              expected: expected.at(-1),
            });
      const failure = findDifference(Answer, lines, expected, ruleFor);
      if (failure) return failure;
      tried += 1;
    }
    return passed(
      `Your class returned the expected results in all ${words(tried)} sequences of calls that the check tried.`,
    );
  };
}

/**
 * Returns a failure for the first line at which the learner's class goes wrong, if there is one.
 */
function findDifference(
  Answer: unknown,
  lines: string[],
  expected: unknown[],
  ruleFor: (yours: unknown) => string,
): Verdict | undefined {
  const matches = (results: unknown[], i: number): boolean =>
    isEqual(comparable(results[i], expected[i]), expected[i]);
  const byInstance = runSequence(Answer, lines, CLOCK_STARTS_MS);
  for (const i of lines.keys()) {
    const wrong = byInstance.findIndex((results) => !matches(results, i));
    if (wrong < 0) continue;
    const yours = byInstance[wrong];
    const upToHere = lines.slice(0, i + 1);
    // The calls before the last have already passed as a shorter sequence. If one of them fails
    // now, or if the failure disappears with a single instance, the instances must share state.
    const passedBefore = i > 0 && i < lines.length - 1;
    const [alone] = runSequence(Answer, lines, [CLOCK_STARTS_MS[wrong]]);
    const hasReturned = !(yours[i] instanceof Thrown || yours[i] instanceof Promise);
    const cause =
      passedBefore || matches(alone, i) ? SHARED_STATE : hasReturned && ruleFor(yours[i]);
    return failed(
      (cause ? `${cause} ` : '') + difference(upToHere, yours[i], expected[i]),
      callTable(upToHere, yours, expected),
    );
  }
  return undefined;
}

const SHARED_STATE =
  'Two instances of your class affect each other, so look for state that they share, such as a static field or a variable outside the class.';

let lastProbed = 0;

/** If a cell has already used the class, shared state can make even the first call of every sequence fail. */
function sharesState(Answer: unknown, { start, probe }: CallSequences): boolean {
  const lines = [start, ...(probe?.((lastProbed += 100_000)) ?? [])];
  const results = (): string => runSequence(Answer, lines, [0])[0].map(describe).join();
  return results() !== results();
}

/**
 * Yields each sequence in which the reference class doesn't throw, with the results that it
 * returned.
 */
function* sequences(Reference: unknown, { start, calls, maxCalls }: CallSequences) {
  let longest = [[start]];
  const withResult = new Set<string>();
  for (let length = 1; length <= maxCalls; length += 1) {
    // Most sequences have the greatest length, and a final call without a result would reveal nothing.
    const next = calls.filter((call) => length < maxCalls || withResult.has(call));
    const longer = longest.flatMap((lines) => next.map((call) => [...lines, call]));
    longest = [];
    for (const lines of longer) {
      const [expected] = runSequence(Reference, lines, [CLOCK_STARTS_MS[0]]);
      if (expected.some((result) => result instanceof Thrown)) continue;
      if (expected.at(-1) !== undefined) withResult.add(lines.at(-1)!);
      longest.push(lines);
      yield { lines, expected };
    }
  }
}

class Thrown {
  constructor(readonly error: unknown) {}
}

type Scope = Record<string, unknown>;

/** The two instances' clocks start at different times, which exposes a time that they share. */
const CLOCK_STARTS_MS = [1_000, 2_000];

/**
 * Runs the lines on one new instance for each clock, and returns each instance's results. The
 * instances take turns, so that any state that they share leads to a wrong result.
 */
function runSequence(Class: unknown, lines: string[], clocksMs: number[]): unknown[][] {
  const name = classNameIn(lines[0]);
  const scopes = clocksMs.map((ms): Scope => ({ [name]: Class, clock: new FakeClock(ms) }));
  const results = scopes.map((): unknown[] => []);
  for (const line of lines) {
    for (const [i, scope] of scopes.entries()) {
      const result = run(line, scope);
      results[i].push(line === lines[0] && !(result instanceof Thrown) ? undefined : result);
    }
  }
  return results;
}

/** Runs the lines on the reference class, and returns the calls that they make. */
function callsIn(Reference: unknown, [start, ...lines]: string[]): Call[] {
  const clock = new FakeClock(CLOCK_STARTS_MS[0]);
  const scope: Scope = { [classNameIn(start)]: Reference, clock };
  const calls: Call[] = [];
  scope.it = new Proxy(Object(run(start, scope)), {
    get(instance, method: string) {
      if (typeof instance[method] !== 'function') return instance[method];
      return (...args: unknown[]): unknown => {
        const result = instance[method](...args);
        calls.push({ method, args, result, atMs: clock.nowMs() });
        return result;
      };
    },
  });
  for (const line of lines) run(line, scope);
  return calls;
}

function classNameIn(start: string): string {
  return /new (\w+)/.exec(start)![1];
}

function run(line: string, scope: Scope): unknown {
  const { name, evaluate } = compile(line);
  try {
    if (name in scope) throw new SyntaxError(`${name} has already been declared`);
    const value = evaluate(scope);
    // An unhandled rejection would end the cell that runs the check.
    if (value instanceof Promise) value.catch(() => {});
    if (name) scope[name] = value;
    return value;
  } catch (error) {
    return new Thrown(error);
  }
}

const compile = memoize((line: string) => {
  const [, name, code] = /^(?:const (\w+) = )?(.*)$/.exec(line)!;
  return { name, evaluate: new Function('scope', `with (scope) return ${code}`) };
});

/**
 * Reduces the learner's result to the parts that the expected result has, so extra fields are
 * allowed.
 */
function comparable(result: unknown, expected: unknown): unknown {
  if (result instanceof Thrown) return result;
  if (expected === undefined) return undefined;
  if (result instanceof Promise) return result;
  if (typeof expected === 'boolean') return Boolean(result);
  if (typeof expected !== 'object') return result;
  return isObject(result) ? pick(result, Object.keys(expected!)) : JSON.stringify(result);
}

/** Describes the wrong result of the last line. A grade shows no table, so the sentence lists the earlier calls too. */
function difference(lines: string[], yours: unknown, expected: unknown): string {
  const codes = lines.map((line) => `\`${line}\``);
  const last = codes.pop();
  const [, ...earlier] = codes;
  const when =
    earlier.length > 0
      ? `After ${new Intl.ListFormat('en-GB').format(earlier)}`
      : 'On a new instance';
  const subject = last!.includes('(') ? 'the call' : 'reading';
  const call = codes.length > 0 ? `${when}, ${subject} ${last}` : last;
  if (yours instanceof Thrown) return `${call} threw ${quote(yours.error)}.`;
  if (yours instanceof Promise) {
    return `${call} returned a promise. The method has to return its result directly, so remove \`async\`.`;
  }
  return `${call} returned ${quoteValue(yours)}, but it should return ${quoteValue(expected)}.`;
}

function describe(value: unknown): string {
  if (value instanceof Thrown) return oneLine(value.error);
  return value instanceof Promise ? 'a promise' : oneLine(literal(value));
}

/** Shows each line with the learner's result, and the expected result for the last line only. */
function callTable(lines: string[], yours: unknown[], expected: unknown[]): Shown {
  const cell = (result: unknown) => (result === undefined ? '' : describe(result));
  const rows = lines.map((line, i) => {
    const code = `<code>${escape(line)}</code>`;
    return i < lines.length - 1
      ? [code, escape(cell(yours[i])), '']
      : [code, bold(describe(yours[i])), bold(cell(expected[i]))];
  });
  return tableOf(['call', 'your result', 'expected result'], rows);
}
