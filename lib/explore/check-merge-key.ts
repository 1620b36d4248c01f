import isEqual from 'lodash/isEqual';
import mapValues from 'lodash/mapValues';
import uniqWith from 'lodash/uniqWith';
import { Model, unlessItThrows } from './model';
import { countOrderings, sampleOrderings } from './orderings';
import { search, type Tally } from './search';
import { serialize } from './states';
import { type Letters, ModelError } from './world';

const MOST_LISTED = 3_000;
const SAMPLES = 200;
/** How much serialized state a search may go through: a fraction of a second's worth. */
const MOST_CHARACTERS = 1_000_000;

/**
 * Looks for proof that a `mergeKey` mixes up states with different futures. Finding none doesn't prove the key right.
 *
 * @param merged the result that relies on the key.
 * @returns the smaller worlds in which merging gave the same as listing.
 */
export function checkMergeKey<State>(model: Model<State>, merged: Tally): Letters[] {
  const checked: Letters[] = [];
  for (const letters of fewerLetters(model.world.letters)) {
    const listed = unlessItThrows(() => search(model, { letters }).tally);
    const small = unlessItThrows(() => search(model, { letters, merge: true }).tally);
    if (!listed || !small) continue;
    compare(model, letters, small, listed, 'without it');
    checked.push(letters);
  }

  // Some mistakes show only at full size. With a right key, it doesn't matter which of the merged states goes on.
  const { letters } = model.world;
  const others = search(model, { merge: true, backwards: true }).tally;
  compare(model, letters, merged, others, 'when other states with the same keys go on');
  for (const ordering of sampleOrderings(letters, SAMPLES)) {
    model.playToEnd(ordering).holds.forEach((holds, i) => {
      if (merged.holdsIn[i] !== (holds ? 0n : merged.orderings)) return;
      throw wrongKey(`it hides that '${model.properties[i].name}' is ${holds} in ${ordering}`);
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

/** Adding to a right key changes no count. This adds all there is, and gives up if that leaves too many states. */
function searchWholeStates<State>(model: Model<State>): Tally | undefined {
  const { world } = model;
  let characters = 0;
  function mergeKey(state: State, left: Letters): string {
    const whole = `${Object.values(left)} ${serialize(state)}`;
    characters += whole.length;
    if (characters > MOST_CHARACTERS) throw new Error('too many states');
    return `${whole} ${world.mergeKey?.(state, left)}`;
  }
  const finer = new Model<State>(Object.create(world, { mergeKey: { value: mergeKey } }));
  return unlessItThrows(() => search(finer, { merge: true }).tally);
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
  throw wrongKey(
    `for { ${size.join(', ')} }, ${what} is false in ${fails(merged)} of ${merged.orderings} orderings with the key, but in ${fails(other)} ${how}`,
  );
}

function wrongKey(evidence: string): ModelError {
  return new ModelError(
    `The \`mergeKey\` is the same for states with different futures: ${evidence}. The key must include everything that later steps and the properties depend on.`,
  );
}

/** Worlds that can be listed: all letters less often, and each letter with its neighbours as often as possible. */
function fewerLetters(letters: Letters): Letters[] {
  if (countOrderings(letters) <= MOST_LISTED) return [letters];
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
  for (let most = 1; ; most += 1) {
    const fewer = mapValues(letters, (times, letter) =>
      group.includes(letter) ? Math.min(times, most) : 0,
    );
    if (countOrderings(fewer) > MOST_LISTED || isEqual(fewer, largest)) return largest;
    largest = fewer;
  }
}
