import cloneDeep from 'lodash/cloneDeep';
import isEqual from 'lodash/isEqual';
import type { Model, Property } from './model';
import { orderings, sampleOrderings } from './orderings';
import { isPlainData, isSameState, watchShared } from './states';
import { isStrict, ModelError } from './world';

const SAMPLES = 16;
const ONLY_LOOK =
  'A property must not modify the state, so compare with `===` instead of `=`, and copy an array before you sort it.';

/** Runs a search, and refuses the model if one run can affect another, before or during it. */
export function withIndependentRuns<State, Result>(
  model: Model<State>,
  search: () => Result,
): Result {
  const checkShared = sharingCheck(model);
  const { letters } = model.world;
  const [first] = orderings(letters);
  const samples = [...new Set([first, ...sampleOrderings(letters, SAMPLES)])];
  const verdicts = (): boolean[][] => samples.map((ordering) => model.playToEnd(ordering).holds);
  try {
    checkFirstRun(model, first);
    // Letter by letter, since a whole ordering may put back what it changed.
    for (let length = 1; length <= first.length; length += 1) {
      model.play(first.slice(0, length));
      checkShared();
    }
    const before = verdicts();
    const result = search();
    const changed = verdicts().findIndex((holds, i) => !isEqual(holds, before[i]));
    if (changed >= 0) throw notRepeatable(samples[changed]);
    for (const ordering of samples) checkPropertiesOnlyLook(model, ordering);
    return result;
  } finally {
    checkShared(); // If something else went wrong too, this is its cause.
  }
}

function sharingCheck<State>(model: Model<State>): () => void {
  const shares = (what: string): ModelError =>
    new ModelError(
      `Runs share their state, because \`start\` gives each of them the same ${what}. Create it inside \`start\`, or copy it there with structuredClone.`,
    );
  const [a, b] = [model.start(), model.start()];
  if (a === b) throw shares('object');
  const changedPath = watchShared(a, b);
  return () => {
    model.start(); // It may reset what it shares.
    const path = changedPath();
    if (path) throw shares(`\`${path}\`, which a run has changed`);
  };
}

/** A variable outside the state makes the first run differ from later ones. Random ids, which do no harm, make all differ. */
function checkFirstRun<State>(model: Model<State>, ordering: string): void {
  const [first, ...later] = Array.from({ length: 4 }, () => model.playToEnd(ordering));
  const isSettled = later.every(({ state }) => isSameState(state, later[0].state));
  const leftTraces = isSettled && !isSameState(first.state, later[0].state);
  if (leftTraces || !isEqual(first.holds, later[0].holds)) throw notRepeatable(ordering);
}

/** A property that assigns instead of comparing, or sorts in place, would repair the run. */
function checkPropertiesOnlyLook<State>(model: Model<State>, ordering: string): void {
  const together = model.playToEnd(ordering).holds;
  const alone = model.properties.map((property) => askAlone(model, property, ordering));
  const i = alone.findIndex((holds, at) => holds !== together[at]);
  if (i < 0) return;
  throw new ModelError(
    `In ${ordering}, '${model.properties[i].name}' is ${alone[i]}, but the state was changed by another property or by a random value. ${ONLY_LOOK}`,
  );
}

function askAlone<State>(
  model: Model<State>,
  property: Property<State>,
  ordering: string,
): boolean {
  const state = model.start();
  function holdsAfter(played: number): boolean {
    const before = isStrict(property) && isPlainData(state) ? cloneDeep(state) : state;
    const holds = model.ask(property, state, ordering.slice(0, played));
    if (isEqual(state, before)) return holds;
    throw new ModelError(`'${property.name}' changes the state. ${ONLY_LOOK}`);
  }
  for (let played = 0; played < ordering.length; played += 1) {
    if (property.kind === 'invariants' && !holdsAfter(played)) return false;
    model.world.step(state, ordering[played]);
  }
  if (property.kind === 'invariants' && !holdsAfter(ordering.length)) return false;
  model.world.end?.(state);
  return holdsAfter(ordering.length);
}

function notRepeatable(ordering: string): ModelError {
  return new ModelError(
    `${ordering} ends differently when it is run again. Keep every changing value in the state, and model random choices and the passing of time as separate letters.`,
  );
}
