// Validates a learner's design. Every puzzle, including those in incidents/, calls these functions
// from its `validate`, so that a malformed design gets a verdict that names the cause.
import cloneDeep from 'lodash/cloneDeep';
import { MalformedDesign } from '../explore/puzzle';
import { isDeferred, isObject, serialize } from '../explore/states';

/** The rules for a design that is a list of steps. */
interface ListRules {
  /** Every step that the list may contain. */
  steps: readonly string[];
  /** The steps without which the list makes no sense. */
  required?: readonly string[];
  /** The steps that can't be repeated. */
  once?: readonly string[];
}

/** A list of up to this many steps is played exactly as it was written. */
const MAX_UNSHORTENED_STEPS = 6;
/** A function is called this often with new arguments, to notice if its result varies. */
const TRIALS = 3;

/**
 * Returns a copy of a list of steps, or throws a `MalformedDesign`. Any puzzle can use it.
 *
 * A long list is shortened, so that its length doesn't matter. Between two steps that occur `once`,
 * only the first and the last occurrence of each other step remain. The puzzle's test has to show
 * that this changes no verdict.
 */
export function validSteps(design: unknown, rules: ListRules): string[] {
  const { steps, required = [], once = [] } = rules;
  const choices = `The possible steps are ${listOf(steps, 'conjunction')}.`;
  if (!Array.isArray(design)) {
    throw new MalformedDesign(
      `It has to be a list of steps in square brackets, but it is ${describe(design)}. ${choices}`,
    );
  }
  const list: string[] = [...design];
  for (const step of list) {
    if (steps.includes(step)) continue;
    const advice = Array.isArray(step)
      ? 'Remove the extra square brackets.'
      : `${choices} Each of them needs its own quotes.`;
    throw new MalformedDesign(`It contains ${describe(step)}, which is not a step. ${advice}`);
  }
  for (const step of required) {
    if (!list.includes(step)) throw new MalformedDesign(`It has to contain ${describe(step)}.`);
  }
  for (const step of once) {
    if (list.indexOf(step) === list.lastIndexOf(step)) continue;
    throw new MalformedDesign(`It can contain ${describe(step)} only once.`);
  }
  return list.length > MAX_UNSHORTENED_STEPS ? shortened(list, once) : list;
}

function shortened(list: string[], once: readonly string[]): string[] {
  const end = list.findIndex((step) => once.includes(step));
  const part = end < 0 ? list : list.slice(0, end);
  const kept = part.filter((step, i) => i === part.indexOf(step) || i === part.lastIndexOf(step));
  return end < 0 ? kept : [...kept, list[end], ...shortened(list.slice(end + 1), once)];
}

/**
 * Returns a function that calls a learner's function with copies of its arguments. Any puzzle can
 * use it. A `MalformedDesign` is thrown, now or by a later call, unless the design is a synchronous
 * function that always returns the same one of the `results` for the same arguments.
 * A puzzle can give its design the result type `unknown`, so that a learner who forgets a `return`
 * gets this explanation instead of a type error.
 *
 * @param name the function's name in the lesson's cell.
 */
export function validFunction<Args extends unknown[], Result>(
  design: (...args: Args) => Result,
  name: string,
  results: readonly unknown[] = [true, false],
): (...args: Args) => Result {
  if (typeof design !== 'function') {
    throw new MalformedDesign(
      `\`${name}\` has to be a function, but it is ${describe(design)}. Pass the function itself, without calling it.`,
    );
  }
  const onlyArguments = 'Its result may depend only on its arguments.';
  // Calling the function can't reveal a result that varies only rarely.
  const [varying] = /Math\.random|Date\.now|new Date|performance\.now/.exec(sourceOf(design)) ?? [];
  if (varying) throw new MalformedDesign(`\`${name}\` uses \`${varying}\`. ${onlyArguments}`);

  const callOf = (args: Args): string => `\`${name}(${args.map(codeOf).join(', ')})\``;
  function resultOf(args: Args): Result {
    let result: Result;
    try {
      result = design(...(args.some(isObject) ? cloneDeep(args) : args));
    } catch (error) {
      const what = error instanceof Error ? `an error: ${error.message}` : describe(error);
      throw new MalformedDesign(`${callOf(args)} threw ${what.replace(/\.?$/, '.')}`);
    }
    if (results.includes(result)) return result;
    const expected = `It has to return ${listOf(results, 'disjunction')}`;
    if (isDeferred(result)) {
      // Nothing awaits the promise, so an unhandled rejection would end the process.
      Promise.resolve(result).catch(() => {});
      throw new MalformedDesign(
        `\`${name}\` returned a promise or a generator. ${expected} at once, so it can't be \`async\`.`,
      );
    }
    const advice = result === undefined ? ', so every path needs a `return`' : '';
    throw new MalformedDesign(
      `${callOf(args)} returned ${describe(result)}. ${expected}${advice}.`,
    );
  }

  const earlier = new Map<string, Result>();
  return (...args) => {
    const key = args.map(codeOf).join();
    for (let trials = earlier.has(key) ? 1 : TRIALS; trials > 0; trials -= 1) {
      const result = resultOf(args);
      if (!earlier.has(key)) earlier.set(key, result);
      if (earlier.get(key) === result) continue;
      throw new MalformedDesign(
        `${callOf(args)} returned ${describe(earlier.get(key))} at first and ${describe(result)} later, so it is random or keeps state between calls. ${onlyArguments}`,
      );
    }
    return earlier.get(key)!;
  };
}

/**
 * Returns whether a function has this body, apart from comments, layout, parentheses, the kind of
 * quotes and the word `return`. The body is given as text, because the pages' bundler rewrites a
 * puzzle's own code.
 */
export function hasBody(design: (...args: never[]) => unknown, body: string): boolean {
  const bare = (code: string): string =>
    code.replace(/\breturn\b|[\s(){};]/g, '').replace(/["`]/g, "'");
  const withoutParameters = sourceOf(design).replace(/^[^]*?(\)\s*=>|\)|=>)/, '');
  return bare(withoutParameters) === bare(body);
}

/** Returns a function's code without its comments. */
const sourceOf = (design: unknown): string => String(design).replace(/\/\/.*|\/\*[^]*?\*\//g, '');

function codeOf(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  return isObject(value) ? serialize(value) : String(value);
}

function describe(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  if (Array.isArray(value)) return 'a list';
  return isObject(value) ? 'an object' : `\`${codeOf(value)}\``;
}

const listOf = (values: readonly unknown[], type: Intl.ListFormatType): string =>
  new Intl.ListFormat('en-GB', { type }).format(values.map(describe));
