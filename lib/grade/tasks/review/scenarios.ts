// The situations in which every function of lesson 22 is tried.
import { type ReviewScenario, type ScenarioMaker, scenarioOf } from './scenario';
import { OutageScenarios } from './outage-scenarios';
import type { Case, Code, Requirement } from './requirement';
import { HOUR_MS, LongWaits, MAX_STEPS_IN_AN_HOUR } from './delays';

/** Yields the scenarios, simplest first. Each has to be searched before the next is requested. */
export function* scenariosFor<Args extends unknown[]>(
  requirement: Requirement<Args>,
  code: Code<Args>,
): Generator<ReviewScenario> {
  const { cases, unrelated } = requirement;
  const scenario: ScenarioMaker<Args> = (tried, variation) =>
    scenarioOf(requirement, code, tried, variation);

  for (const each of cases) yield scenario(each);

  // One ordering shows the keys, and unrelated calls would have thousands.
  yield scenario(unrelated, { isUnrelated: true, search: { replay: '' } });

  const pairs = cases.filter(({ calls }) => calls.length === 2);
  const waits = new LongWaits();
  for (const pair of pairs) yield* withSlowRequests(scenario, pair, waits);
  const outages = new OutageScenarios(requirement, scenario, waits);
  for (const pair of pairs) yield* outages.of(pair);
}

/** Makes each of A's requests slow in turn, which exposes a client that stops waiting for a lock. */
function* withSlowRequests<Args>(
  scenario: ScenarioMaker<Args>,
  pair: Case<Args>,
  waits: LongWaits,
): Generator<ReviewScenario> {
  const waiter = waits.nextWaiter();
  for (let slowRequest = 1, sent = 1; slowRequest <= sent; slowRequest += 1) {
    sent = 0;
    const delayMs = (): number => (++sent === slowRequest ? HOUR_MS : 0);
    yield scenario(pair, {
      story: "One of A's requests takes an hour.",
      conditionsOf: (client) => ({ delayMs: client === 'A' ? delayMs : waiter() }),
      search: { replay: '', maxSteps: MAX_STEPS_IN_AN_HOUR },
    });
  }
}
