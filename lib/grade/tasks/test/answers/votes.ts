import '../../../../race'; // This makes `wait` use simulated time, as importing the library does in a cell.
import assert from 'node:assert/strict';
import test from 'node:test';
import { setTimeout as wait } from 'node:timers/promises';
import { answersIn, type Part, type Slow } from '../../../test/parts';
import { checkVotes, type RedlockNode } from '../../votes';

type Answer = Parameters<typeof checkVotes>[0];
type Ask = (node: RedlockNode, value: string) => Promise<unknown>;

const votesIn = (replies: unknown[]): number => replies.filter((reply) => reply === 'OK').length;
const caught: Ask = (node, value) => node.setIfAbsent(value).catch(() => null);
const within =
  (ms: number, ask = caught, onTimeout: unknown = null): Ask =>
  (node, value) =>
    Promise.race([ask(node, value), wait(ms, onTimeout)]);
const uncaught = within(50, (node, value) => node.setIfAbsent(value));

const together =
  (ask: Ask, count: (replies: unknown[]) => unknown = votesIn): Answer =>
  async (nodes, value) =>
    count(await Promise.all(nodes.map((node) => ask(node, value))));
const inTurn =
  (ask: Ask): Answer =>
  async (nodes, value) => {
    const replies = [];
    for (const node of nodes) replies.push(await ask(node, value));
    return votesIn(replies);
  };

/** Returns an answer that stops waiting as soon as the replies so far satisfy `isEnough`. */
const until =
  (isEnough: (votes: number, failures: number) => boolean): Answer =>
  (nodes, value) =>
    new Promise((resolve) => {
      const replies: unknown[] = [];
      const add = (reply: unknown): void => {
        const votes = votesIn([...replies, reply]);
        if (isEnough(votes, replies.push(reply) - votes)) resolve(votes);
      };
      for (const node of nodes) void within(50)(node, value).then(add);
    });

const RIGHT: Record<string, Answer> = {
  'the model answer': together(within(50)),
  'a timeout of 10 ms': together(within(10)),
  'a deadline of 10 ms that starts before the requests'(nodes, value) {
    const deadline = wait(10);
    return together((node) => Promise.race([caught(node, value), deadline]))(nodes, value);
  },
  'counting the replies as they arrive': until((votes, failures) => votes + failures === 5),
  'one request after another': inTurn(within(50)),
  async allSettled(nodes, value) {
    const results = await Promise.allSettled(nodes.map((node) => uncaught(node, value)));
    return votesIn(results.map((result) => result.status === 'fulfilled' && result.value));
  },
  async 'a counter and one deadline'(nodes, value) {
    let votes = 0;
    for (const node of nodes) void caught(node, value).then((reply) => reply && (votes += 1));
    await wait(50);
    return votes;
  },
  async 'requests together and timeouts in turn'(nodes, value) {
    const replies = [];
    for (const request of nodes.map((node) => caught(node, value))) {
      replies.push(await Promise.race([request, wait(50)]));
    }
    return votesIn(replies);
  },
  async 'timeouts in turn, from the last node to the first'(nodes, value) {
    let votes = 0;
    for (const request of nodes.map((node) => caught(node, value)).toReversed()) {
      votes += (await Promise.race([request, wait(50)])) ? 1 : 0;
    }
    return votes;
  },
  'AbortSignal.timeout': together(
    (node, value) =>
      new Promise((resolve) => {
        AbortSignal.timeout(50).addEventListener('abort', resolve);
        node.setIfAbsent(value).then(resolve, resolve);
      }),
  ),
  'a global timer that rejects': together((node, value) =>
    new Promise((resolve, reject) => {
      const timer = setTimeout(reject, 50);
      node
        .setIfAbsent(value)
        .then(resolve, reject)
        .finally(() => clearTimeout(timer));
    }).catch(() => null),
  ),
};

const NOT_AWAITED = /returned 0 instead of 5\. It returned without waiting for any reply/;

export const WRONG: Record<string, [Answer, RegExp, Slow?]> = {
  'doing nothing': [async () => {}, /returned `undefined`, but it must return the number/],
  'a constant': [async () => 5, /returned 5 instead of 3\. It asked 0 of the 5 nodes/],
  'counting null as a vote': [
    async (nodes, value) =>
      (await Promise.allSettled(nodes.map((node) => uncaught(node, value)))).filter(
        ({ status }) => status === 'fulfilled',
      ).length,
    /returned 5 instead of 3\. Only the reply `'OK'`/,
  ],
  'counting a timeout as a vote': [
    together(within(50, caught, 'late'), (replies) => replies.filter(Boolean).length),
    /one node hung, your function returned 5 instead of 4/,
  ],
  'no timeout': [together(caught), /one node hung, your function never returned\. Wait at most/],
  'no catch': [together(uncaught), /had crashed, your function threw `Error: node 2 is down`/],
  'one timeout that discards all votes': [
    (nodes, value) => Promise.race([together(caught)(nodes, value), wait(50, 0)]),
    /one node hung, your function returned 0 instead of 4.* whatever happens at the other nodes/,
  ],
  'a timeout of 5 ms': [together(within(5)), /returned 2 instead of 5.* may need 10 ms/],
  'timeouts of 5 ms, in turn': [inTurn(within(5)), /returned 2 instead of 5.* may need 10 ms/],
  'a timeout of 9 ms': [together(within(9)), /returned 4 instead of 5.* may need 10 ms/],
  'a timeout of 60 ms': [together(within(60)), /waited for 60 ms/],
  'requests in turn, for 150 ms in total': [
    (nodes, value) => {
      const deadline = wait(150);
      return inTurn((node) => Promise.race([within(50)(node, value), deadline]))(nodes, value);
    },
    /four nodes hung, your function returned 0 instead of 1\. It returned before node 5 had replied/,
  ],
  'requests in turn, for 60 ms in total': [
    (nodes, value) => {
      const deadline = wait(60);
      return inTurn((node) => Promise.race([within(50)(node, value), deadline]))(nodes, value);
    },
    /one node hung, your function returned 2 instead of 4\. It returned before node 4 had replied/,
  ],
  'returning at a deadline while the requests continue in turn': [
    (nodes, value) => Promise.race([inTurn(within(50))(nodes, value), wait(50, 0)]),
    /one node hung, your function returned 0 instead of 4\. It asked 3 of the 5 nodes/,
  ],
  'stopping before the last reply, which comes from the first node': [
    (nodes, value) => until((votes) => votes === 4)(nodes.toReversed(), value),
    /returned 4 instead of 5\. It returned before node 1 had replied/,
  ],
  'stopping at a majority': [
    until((votes, failures) => votes === 3 || votes + failures === 5),
    /returned 3 instead of 5\. It returned before node 4 had replied/,
  ],
  'stopping when a majority is impossible': [
    until((votes, failures) => failures === 3 || votes + failures === 5),
    /returned 0 instead of 1\. It returned before node 5 had replied/,
  ],
  'waiting for five votes': [
    until((votes) => votes === 5),
    /another client's key, your function never returned, although no node hung/,
  ],
  'adding to a total that was read before the await': [
    async (nodes, value) => {
      let votes = 0;
      await Promise.all(
        nodes.map(async (node) => (votes += (await within(50)(node, value)) ? 1 : 0)),
      );
      return votes;
    },
    /returned 1 instead of 5\. Every node had replied.* `votes \+= await …` reads/,
  ],
  'looking for the wrong reply': [
    together(within(50), (replies) => replies.filter((reply) => reply === true).length),
    /returned 0 instead of 5\. Every node had replied `'OK'`, so the mistake is in the counting\.$/,
  ],
  'adding up the replies': [
    together(within(50), (replies) => replies.reduce((sum: number, each) => sum + Number(each), 0)),
    /returned `?NaN`?, but it must return the number/,
  ],
  'forEach with an async callback': [
    (nodes, value) => {
      let votes = 0;
      nodes.forEach(async (node) => (await within(50)(node, value)) && (votes += 1));
      return votes;
    },
    NOT_AWAITED,
  ],
  'a timeout of 100 ms': [together(within(100)), /waited for 100 ms/],
  'timeouts of a second, in turn': [inTurn(within(1_000)), /waited for 1,000 ms/],
  'a boolean': [together(within(50), (replies) => votesIn(replies) >= 3), /returned `true`/],
  'asking only a majority': [
    (nodes, value) => together(within(50))(nodes.slice(0, 3), value),
    /asked 3 of the 5 nodes/,
  ],
  'a forgotten await': [
    (nodes, value) => votesIn(nodes.map((node) => caught(node, value))),
    NOT_AWAITED,
  ],
  'the wrong value': [together((node) => within(50)(node, 'x')), /sent `'x'` to node 1/],
  'retrying a crashed node forever': [
    together(async (node, value) => {
      for (;;) {
        try {
          return await uncaught(node, value);
        } catch {
          continue;
        }
      }
    }),
    /asked node 2 twice/,
  ],
  'an endless loop of requests': [
    (nodes, value) => {
      for (;;) void nodes[0].setIfAbsent(value);
    },
    /asked node 1 twice/,
  ],
  'an unhandled rejection': [
    async (nodes, value) => {
      let votes = 0;
      for (const node of nodes) void node.setIfAbsent(value).then((reply) => reply && (votes += 1));
      await wait(50);
      return votes;
    },
    /left `Error: node 2 is down` unhandled/,
  ],
};

export function testVotesAnswers(part: Part): void {
  const [right, wrong] = answersIn(part, RIGHT, WRONG);
  for (const [name, answer] of Object.entries(right)) {
    test(`countVotes passes with ${name}`, async () => {
      const { verdict } = await checkVotes(answer);
      assert.equal(verdict.result, 'passed', verdict.message);
    });
  }

  for (const [name, [answer, reason]] of Object.entries(wrong)) {
    test(`countVotes fails with ${name}`, async () => {
      const { verdict, text } = await checkVotes(answer);
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, reason);
      assert.match(text, /\d s {2}A (asks|returns)/);
    });
  }
}
