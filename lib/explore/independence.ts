// Detects worlds whose runs affect each other, for example through a shared object or a variable
// outside the state. The counts of such a world would depend on the order of the search.
import cloneDeep from 'lodash/cloneDeep';
import isEqual from 'lodash/isEqual';
import type { Model, Property } from './model';
import { orderings, sampleOrderings } from './orderings';
import { isPlainData, isSameState, watchSharedObjects } from './states';
import { isStrict, ModelError } from './world';

const SAMPLES = 16;
const READ_ONLY_ADVICE =
  'A property must not modify the state, so compare with `===` instead of `=`, and copy an array before you sort it.';

/**
 * Runs a search and returns its result.
 *
 * @throws ModelError if runs that are sampled before and after the search show that one run can
 *   affect another.
 */
export function withIndependentRuns<State, Result>(
  model: Model<State>,
  search: () => Result,
): Result {
  const checkShared = sharedStateCheck(model);
  const { letters } = model.world;
  const [first] = orderings(letters);
  const samples = [...new Set([first, ...sampleOrderings(letters, SAMPLES)])];
  const verdicts = (): boolean[][] => samples.map((ordering) => model.playToEnd(ordering).holds);
  try {
    checkFirstRun(model, first);
    // Every prefix is tested, because a later step may undo a change to a shared object.
    for (let length = 1; length <= first.length; length += 1) {
      model.play(first.slice(0, length));
      checkShared();
    }
    const before = verdicts();
    const result = search();
    const changed = verdicts().findIndex((holds, i) => !isEqual(holds, before[i]));
    if (changed >= 0) throw notRepeatableError(samples[changed]);
    for (const ordering of samples) checkPropertiesAreReadOnly(model, ordering);
    return result;
  } finally {
    // Shared state is the likely cause of any other error, so its error replaces that one.
    checkShared();
  }
}

/** Returns a function that throws if a run has changed an object that all initial states share. */
function sharedStateCheck<State>(model: Model<State>): () => void {
  const sharingError = (what: string): ModelError =>
    new ModelError(
      `Runs share their state, because \`start\` gives each of them the same ${what}. Create it inside \`start\`, or copy it there with structuredClone.`,
    );
  const [a, b] = [model.start(), model.start()];
  if (a === b) throw sharingError('object');
  const changedPath = watchSharedObjects(a, b);
  return () => {
    // `start` may reset the shared objects, in which case sharing them is harmless.
    model.start();
    const path = changedPath();
    if (path) throw sharingError(`\`${path}\`, which a run has changed`);
  };
}

/**
 * Throws if the first run differs from later runs, which indicates a variable outside the state. If
 * the later runs also differ from each other, the cause is probably a harmless random id, so only
 * the properties' results are compared.
 */
function checkFirstRun<State>(model: Model<State>, ordering: string): void {
  const [first, ...later] = Array.from({ length: 4 }, () => model.playToEnd(ordering));
  const laterRunsAgree = later.every(({ state }) => isSameState(state, later[0].state));
  const onlyFirstDiffers = laterRunsAgree && !isSameState(first.state, later[0].state);
  if (onlyFirstDiffers || !isEqual(first.holds, later[0].holds)) throw notRepeatableError(ordering);
}

/**
 * Throws if a property changes the state, because an assignment or a sort could hide a violation.
 */
function checkPropertiesAreReadOnly<State>(model: Model<State>, ordering: string): void {
  const together = model.playToEnd(ordering).holds;
  const alone = model.properties.map((property) => evaluateAlone(model, property, ordering));
  const i = alone.findIndex((holds, at) => holds !== together[at]);
  if (i < 0) return;
  throw new ModelError(
    `In ${ordering}, '${model.properties[i].name}' is ${alone[i]}, but the state was changed by another property or by a random value. ${READ_ONLY_ADVICE}`,
  );
}

/** Returns whether a property holds in a run in which no other property is evaluated. */
function evaluateAlone<State>(
  model: Model<State>,
  property: Property<State>,
  ordering: string,
): boolean {
  const state = model.start();
  function holdsAfter(played: number): boolean {
    const before = isStrict(property) && isPlainData(state) ? cloneDeep(state) : state;
    const holds = model.evaluate(property, state, ordering.slice(0, played));
    if (isEqual(state, before)) return holds;
    throw new ModelError(`'${property.name}' changes the state. ${READ_ONLY_ADVICE}`);
  }
  for (let played = 0; played < ordering.length; played += 1) {
    if (property.kind === 'invariants' && !holdsAfter(played)) return false;
    model.world.step(state, ordering[played]);
  }
  if (property.kind === 'invariants' && !holdsAfter(ordering.length)) return false;
  model.world.end?.(state);
  return holdsAfter(ordering.length);
}

function notRepeatableError(ordering: string): ModelError {
  return new ModelError(
    `${ordering} ends differently when it is run again. Keep every changing value in the state, and model random choices and the passing of time as separate letters.`,
  );
}
