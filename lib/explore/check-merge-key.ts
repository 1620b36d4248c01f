// Tests a world's `mergeKey`. A key that omits something important merges states with different
// futures, and the search would then report wrong counts without any sign of a problem.
import isEqual from 'lodash/isEqual';
import mapValues from 'lodash/mapValues';
import uniqWith from 'lodash/uniqWith';
import { Model, unlessWorldThrows } from './model';
import { countOrderings, sampleOrderings } from './orderings';
import { search, type Tally } from './search';
import { serialize } from './states';
import { type Letters, ModelError } from './world';

const MAX_LISTED_ORDERINGS = 3_000;
const SAMPLES = 200;
/** Serialising this much state takes a fraction of a second. */
const MAX_SERIALIZED_CHARACTERS = 1_000_000;

/**
 * Throws a `ModelError` if it finds evidence that the `mergeKey` merges states with different
 * futures. Finding no evidence doesn't prove that the key is correct.
 *
 * @param merged the counts that were computed with the key.
 * @returns the smaller worlds in which merging gave the same counts as running every ordering.
 */
export function checkMergeKey<State>(model: Model<State>, merged: Tally): Letters[] {
  const checked: Letters[] = [];
  for (const letters of smallerWorlds(model.world.letters)) {
    const listed = unlessWorldThrows(() => search(model, { letters }).tally);
    const small = unlessWorldThrows(() => search(model, { letters, merge: true }).tally);
    if (!listed || !small) continue;
    compare(model, letters, small, listed, 'without it');
    checked.push(letters);
  }

  // Some mistakes appear only at full size. A backward search continues from different states among
  // those with the same key, which changes no count if the key is correct.
  const { letters } = model.world;
  const backwards = search(model, { merge: true, backwards: true }).tally;
  compare(model, letters, merged, backwards, 'when other states with the same keys are continued');

  // A single ordering can disprove the claim that a property holds in all orderings, or in none.
  for (const ordering of sampleOrderings(letters, SAMPLES)) {
    model.playToEnd(ordering).holds.forEach((holds, i) => {
      if (merged.holdsIn[i] !== (holds ? 0n : merged.orderings)) return;
      throw wrongKeyError(`it hides that '${model.properties[i].name}' is ${holds} in ${ordering}`);
    });
  }

  const finer = searchWholeStates(model);
  if (finer)
    compare(
      model,
      letters,
      merged,
      finer,
      'when only equal states with equal letters left are merged',
    );
  return checked;
}

/**
 * Searches again with the whole state added to the key, which changes no count if the key is
 * correct. Returns undefined if there are too many states for that.
 */
function searchWholeStates<State>(model: Model<State>): Tally | undefined {
  const { world } = model;
  let characters = 0;
  function mergeKey(state: State, left: Letters): string {
    const whole = `${Object.values(left)} ${serialize(state)}`;
    characters += whole.length;
    if (characters > MAX_SERIALIZED_CHARACTERS) throw new Error('too many states');
    return `${whole} ${world.mergeKey?.(state, left)}`;
  }
  const finer = new Model<State>(Object.create(world, { mergeKey: { value: mergeKey } }));
  return unlessWorldThrows(() => search(finer, { merge: true }).tally);
}

function compare<State>(
  model: Model<State>,
  letters: Letters,
  merged: Tally,
  other: Tally,
  how: string,
): void {
  if (isEqual(merged, other)) return;
  const i = merged.holdsIn.findIndex((count, at) => count !== other.holdsIn[at]);
  const what = i < 0 ? 'some property' : `'${model.properties[i].name}'`;
  const fails = ({ orderings, violations, holdsIn }: Tally): bigint =>
    i < 0 ? violations : orderings - holdsIn[i];
  const size = Object.entries(letters).flatMap(([letter, times]) =>
    times > 0 ? `${letter}: ${times}` : [],
  );
  throw wrongKeyError(
    `for { ${size.join(', ')} }, ${what} is false in ${fails(merged)} of ${merged.orderings} orderings with the key, but in ${fails(other)} ${how}`,
  );
}

function wrongKeyError(evidence: string): ModelError {
  return new ModelError(
    `The \`mergeKey\` is the same for states with different futures: ${evidence}. The key must include everything that later steps and the properties depend on.`,
  );
}

/**
 * Returns versions of the letters that have few enough orderings to run them all. Each version
 * keeps two neighbouring letters, three, or all of them, with counts as high as the limit allows.
 */
function smallerWorlds(letters: Letters): Letters[] {
  if (countOrderings(letters) <= MAX_LISTED_ORDERINGS) return [letters];
  const names = Object.keys(letters);
  const groups = [2, 3].flatMap((size) =>
    names.map((_, i) => [...names, ...names].slice(i, i + size)),
  );
  const worlds = [...groups, names].map((group) => largestListable(letters, group));
  return uniqWith(
    worlds.filter((world) => world !== undefined),
    isEqual,
  );
}

function largestListable(letters: Letters, group: string[]): Letters | undefined {
  let largest: Letters | undefined;
  for (let maxTimes = 1; ; maxTimes += 1) {
    const fewer = mapValues(letters, (times, letter) =>
      group.includes(letter) ? Math.min(times, maxTimes) : 0,
    );
    if (countOrderings(fewer) > MAX_LISTED_ORDERINGS || isEqual(fewer, largest)) return largest;
    largest = fewer;
  }
}
