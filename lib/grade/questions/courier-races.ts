// The races of question 3.2, in which workers assign or replace an order's courier.
import isEqual from 'lodash/isEqual';
import uniq from 'lodash/uniq';
import { mention, quoteValue } from '../checks/message';
import type { Race, Returned } from '../checks/survives-races';
import { Row } from './delivery-races';

type Order = { courier: string; token: number };
type Job = Order & { worker: string; replaces: boolean };

/**
 * No token equals a worker's, because older model answers reject an equal token. No order starts with
 * Ola, because the question doesn't say whether replacing a courier with the same one raises the token.
 */
const ORDERS: Order[] = [
  { courier: '', token: 0 },
  ...['Ann', 'Kim'].flatMap((courier) => [0, 3].map((token) => ({ courier, token }))),
];

const jobsOf = (worker: string, token: number, couriers: string[]): Job[] =>
  couriers.flatMap((courier) =>
    [false, true].map((replaces) => ({ worker, courier, token, replaces })),
  );
const ALONE = jobsOf('A', 1, ['Kim']).map((job) => [job]);
const PAIRS = jobsOf('B', 2, ['Ola', 'Kim']).flatMap((b) => ALONE.map(([a]) => [a, b]));

/** Every order with every job of one worker, and then with every pair of jobs. */
export const courierRaces = [ALONE, PAIRS].flatMap((groups) =>
  ORDERS.flatMap((start) => groups.map((jobs) => raceOf(start, jobs))),
);

function raceOf(start: Order, jobs: Job[]): Race<Row<Order>> {
  const state = start.courier
    ? `${start.courier} was assigned with token ${start.token}`
    : 'the order has no courier yet';
  const plans = jobs.map(
    ({ worker, courier, token, replaces }) =>
      `${worker} assigns ${courier} with token ${token} and \`replaces: ${replaces}\``,
  );
  // The main races, in which two couriers compete for a free order or for a replacement, get the full search.
  const [a, b] = jobs;
  const isMain =
    b?.courier === 'Ola' &&
    start.courier !== a.courier &&
    mayAssign(start, a) &&
    b.replaces === Boolean(start.courier);
  return {
    setting: `In this run, ${state}. ${plans.join(', and ')}.`,
    resource: () => new Row({ ...start }),
    clients: Object.fromEntries(jobs.map(({ worker, ...job }) => [worker, { args: [job] }])),
    faults: { lost: 2 },
    maxOrderings: isMain ? undefined : 200,
    describeViolation: ({ changes }, returned) =>
      describeViolation([start, ...changes], jobs, returned),
  };
}

function mayAssign(order: Order, job: Job): boolean {
  return !order.courier || (job.replaces && job.token > order.token);
}

/** Returns the couriers who were newly assigned, given an order's successive values. */
function assignedIn(history: Order[]): string[] {
  return history
    .map(({ courier }) => courier)
    .filter((name, i, all) => i > 0 && name !== all[i - 1]);
}

/** A run is right if the jobs could have had the same results by following the rules in turn. */
function describeViolation(history: Order[], jobs: Job[], returned: Returned): string | undefined {
  const serialRuns = [jobs, jobs.toReversed()].map((turns) => {
    const orders = [history[0]];
    for (const [i, job] of turns.entries())
      orders.push(mayAssign(orders[i], job) ? job : orders[i]);
    // A worker that retries or reads again may see any later value of the order.
    const wrong = turns.find(({ worker, courier }, i) =>
      orders
        .slice(i + 1)
        .every((order) => (order.courier === courier) !== Boolean(returned[worker])),
    );
    return { assigned: assignedIn(orders), wrong };
  });
  const assigned = assignedIn(history);
  const matching = serialRuns.filter((run) => isEqual(run.assigned, assigned));
  if (matching.length === 0) {
    const list = (names: string[]): string => names.map(mention).join(' and then ') || 'nobody';
    const allowed = uniq(serialRuns.map((run) => list(run.assigned))).join(', or else ');
    return `Your code assigned ${list(assigned)}, but it should assign ${allowed}. A job assigns its courier exactly when the order has none, or when \`replaces\` is \`true\` and the present courier wasn't assigned with a higher token.`;
  }
  if (matching.some(({ wrong }) => !wrong)) return undefined;
  const { worker } = matching[0].wrong!;
  return `${history.at(-1)!.courier} has the order, so ${worker} should return \`${!returned[worker]}\`, but it returned ${quoteValue(returned[worker])}.`;
}
