// Lesson 10's task: collecting Redlock's votes from nodes that may be locked, crashed or hung.
import { formatNumber } from '../../race/core/format';
import { Timer } from '../../race/core/timers';
import { timeline } from '../../show/timeline';
import { FakeClock } from '../../sim/clock';
import type { TraceRow } from '../../sim/trace';
import { quote, quoteValue } from '../checks/message';
import { failed, passed, type Verdict } from '../checks/question';
import { type Ending, simulate } from './simulate';
import { requireFunction, task } from './task';

/** A simulated Redis node, as lesson 10's task sees it. */
export interface RedlockNode {
  /**
   * Resolves to `'OK'` if the node set the key, or to null if another client's key is there. It
   * rejects if the node has crashed, and never settles if the node hangs.
   */
  setIfAbsent(value: string): Promise<'OK' | null>;
}

/** The type of the function that the learner writes. */
export type CountVotesAnswer = (nodes: RedlockNode[], value: string) => unknown;
type State = 'free' | 'locked' | 'crashed' | 'hung';

const CASES: Record<string, State[]> = {
  'all five nodes were free': ['free', 'free', 'free', 'free', 'free'],
  "two nodes had another client's key": ['free', 'locked', 'free', 'locked', 'free'],
  'one node had crashed': ['free', 'crashed', 'free', 'free', 'free'],
  'one node hung': ['free', 'free', 'hung', 'free', 'free'],
  'two nodes hung': ['hung', 'free', 'free', 'free', 'hung'],
  'four nodes hung': ['hung', 'hung', 'hung', 'hung', 'free'],
  'only the last node was free': ['crashed', 'hung', 'locked', 'crashed', 'free'],
  'no node was free': ['locked', 'locked', 'hung', 'locked', 'crashed'],
  'all five nodes had crashed': ['crashed', 'crashed', 'crashed', 'crashed', 'crashed'],
};
/**
 * How long each node takes to reply. The instant replies come first, because an answer that fails
 * with them has a mistake other than a short timeout.
 */
const REPLY_TIMES_MS = [
  [1, 1, 1, 1, 1],
  [4, 2, 9, 6, 8],
  [8, 6, 2, 4, 9.5],
];
const HEALTHY_MS = 10;
const TIMEOUT_MS = 50;
const MAX_REQUESTS = 1_000;

/** The facts of one run, from which we work out the answer's mistake. */
interface Run {
  states: State[];
  replyTimesMs: number[];
  requests: TraceRow[];
  /** The nodes whose replies arrived before the answer ended. */
  replied: Set<number>;
}

/** Checks lesson 10's `countVotes` on five simulated nodes. */
export const checkVotes = task<CountVotesAnswer>(
  [
    "A request can end in four ways: with `'OK'`, with `null`, with an error, or not at all. Only the first is a vote, and none of the others may affect the remaining nodes.",
    '`Promise.race` settles as soon as the first of its promises does, and `wait(50, null)` resolves to `null` after 50 ms. A `.catch` can turn an error into `null` too.',
    "Map each node to a race between its request, with the error caught, and a timeout. Await all five races, and count the results that equal `'OK'`.",
  ],
  async (countVotes) => {
    requireFunction(countVotes);
    for (const [situation, states] of Object.entries(CASES)) {
      for (const replyTimesMs of REPLY_TIMES_MS) {
        const failure = await tryNodes(countVotes, situation, states, replyTimesMs);
        if (failure) return failure;
      }
    }
    return passed(
      `Your function counted the votes correctly and in time in ${Object.keys(CASES).length * REPLY_TIMES_MS.length} runs, with nodes that were free, already locked, crashed or hung.`,
    );
  },
);

/** Runs the answer once, and returns a verdict if it goes wrong. */
async function tryNodes(
  countVotes: CountVotesAnswer,
  situation: string,
  states: State[],
  replyTimesMs: number[],
): Promise<Verdict | undefined> {
  const clock = new FakeClock();
  const requests: TraceRow[] = [];
  const replied = new Set<number>();
  const ownValue = `a${REPLY_TIMES_MS.indexOf(replyTimesMs) + 1}`;
  let hasEnded = false;
  let misuse: string | undefined;
  let calls = 0;
  const ending = await simulate(clock, async (timers) => {
    const nodes = states.map((state, index): RedlockNode => {
      const [to, replyMs] = [`node ${index + 1}`, replyTimesMs[index]];
      const setIfAbsent = (value: string): Promise<'OK' | null> => {
        // After a misuse, a loop that awaits its requests gets no reply, and any other gets an error.
        if ((calls += 1) > MAX_REQUESTS) throw new Error('The check has ended this run.');
        if (misuse) return new Promise(() => {});
        const request: TraceRow = { atMs: clock.nowMs(), who: 'A', to, says: `asks ${to}` };
        if (requests.some((earlier) => earlier.to === to)) {
          misuse = `asked ${to} twice. Send one request to each node, because a node has only one vote.`;
          request.violation = 'This node has already been asked.';
        } else if (value !== ownValue) {
          misuse = `sent ${quoteValue(value)} to ${to}. Pass on \`value\`, which identifies this client's key.`;
          request.violation = 'The request has the wrong value.';
        }
        requests.push(misuse ? request : { ...request, ...drawReply(state, replyMs) });
        return new Promise((resolve, reject) => {
          if (state === 'hung') return;
          const reply = (): void => {
            if (!hasEnded) replied.add(index);
            if (state === 'crashed') reject(new Error(`${to} is down`));
            else resolve(state === 'free' ? 'OK' : null);
          };
          // `timers.add` would round 9.5 ms down, and a timeout of 9 ms would then be long enough.
          new Timer(timers, reply, replyMs, false).refresh();
        });
      };
      return { setIfAbsent };
    });
    const votes = await countVotes(nodes, ownValue);
    hasEnded = true;
    return votes;
  });

  const problem = misuse ?? problemOf(ending, { states, replyTimesMs, requests, replied });
  if (!problem) return undefined;
  const rows = misuse ? requests : [...requests, drawEnding(ending)];
  rows.sort((a, b) => a.atMs - b.atMs);
  const servers = states.map((_, index) => `node ${index + 1}`);
  return failed(
    `When ${situation}, your function ${problem}`,
    timeline({ rows, servers }, { lanes: ['A', ...servers], times: true }),
  );
}

/** Returns what is wrong with the way the answer ended, as the rest of a sentence about it. */
function problemOf(ending: Ending, run: Run): string | undefined {
  const { states, replyTimesMs, requests } = run;
  const { kind, value, atMs } = ending;
  const nodesThatAre = (state: State): number => states.filter((each) => each === state).length;
  if (kind === 'hung' && nodesThatAre('hung') === 0) {
    return 'never returned, although no node hung. It has to return regardless of what the nodes reply.';
  }
  if (kind === 'hung') return `never returned. Wait at most ${TIMEOUT_MS} ms for each node.`;
  if (kind === 'threw') return `threw ${quote(value)} instead of returning the number of votes.`;
  if (kind === 'uncaught') {
    return `left ${quote(value)} unhandled, which would end a Node.js process.`;
  }
  if (typeof value !== 'number' || Number.isNaN(value)) {
    return `returned ${quoteValue(value)}, but it must return the number of votes.`;
  }
  const votes = nodesThatAre('free');
  if (value !== votes) {
    return `returned ${value} instead of ${votes}. ${causeOfMiscount(value, votes, atMs, run)}`;
  }
  // An answer may send its requests together or in turn, and may start its timeouts in turn as well.
  const limitMs = TIMEOUT_MS * Math.max(1, nodesThatAre('hung')) + Math.max(...replyTimesMs);
  const times = [...requests.map((request) => request.atMs), atMs];
  const waitedMs = Math.max(...times.slice(1).map((ms, index) => ms - times[index]));
  if (waitedMs <= limitMs) return undefined;
  return `waited for ${formatNumber(waitedMs)} ms, during which the lease was running out. Wait at most ${TIMEOUT_MS} ms for each node.`;
}

/** Returns the sentences that explain why the answer returned `count` instead of `votes`. */
function causeOfMiscount(count: number, votes: number, atMs: number, run: Run): string {
  const { states, replyTimesMs, requests, replied } = run;
  const asked = requests.filter((request) => request.atMs <= atMs).length;
  if (asked > 0 && atMs === 0) {
    return "It returned without waiting for any reply. Await every request, and note that `forEach` doesn't wait for an async callback.";
  }
  if (asked < states.length) return `It asked ${asked} of the ${states.length} nodes.`;
  if (count > votes) return "Only the reply `'OK'` is a vote.";
  const areAllFree = votes === states.length;
  if (areAllFree && replyTimesMs !== REPLY_TIMES_MS[0]) {
    return `It gives up too early: it counted fast replies correctly, but missed slower ones. A healthy node may need ${HEALTHY_MS} ms to reply.`;
  }
  const missed = states.findIndex((state, index) => state === 'free' && !replied.has(index));
  if (missed >= 0) {
    return `It returned before node ${missed + 1} had replied. Every \`'OK'\` is a vote, so wait for each node until it replies or its own timeout expires.`;
  }
  if (!areAllFree) return "Every `'OK'` is a vote, whatever happens at the other nodes.";
  const lostUpdate =
    ' For example, `votes += await …` reads `votes` before it waits, so concurrent callbacks overwrite one another.';
  return `Every node had replied \`'OK'\`, so the mistake is in the counting.${count === 1 ? lostUpdate : ''}`;
}

function drawReply(state: State, replyMs: number): Partial<TraceRow> {
  if (state === 'hung') return { aside: '→ no reply', fault: 'reply lost' };
  const reply = { free: "'OK'", locked: 'null', crashed: 'an error' }[state];
  return { aside: `→ ${reply} after ${replyMs} ms`, refused: state !== 'free' };
}

function drawEnding({ kind, value, atMs }: Ending): TraceRow {
  const says = {
    returned: typeof value === 'number' ? `returns ${value}` : 'returns, but not with a number',
    threw: 'throws an error',
    uncaught: 'leaves an error unhandled',
    hung: 'is still waiting',
  }[kind];
  return { atMs, who: 'A', says, isEvent: true };
}
