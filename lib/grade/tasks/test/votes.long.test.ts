import assert from 'node:assert/strict';
import test from 'node:test';
import type { RunPicture } from '../../../show/diagram';
import { notAttempted } from '../../checks/question';
import { checkVotes } from '../votes';
import { testVotesAnswers, WRONG } from './answers/votes';
import { drawnRows } from './drawn-rows';

testVotesAnswers('long');

test('the drawing shows every kind of reply, and the result', async () => {
  const [answer] = WRONG['stopping when a majority is impossible'];
  const checked = await checkVotes(answer);
  assert.deepEqual(drawnRows(checked), [
    '0 s A asks node 1 → an error after 1 ms',
    '0 s A asks node 2 → no reply',
    '0 s A asks node 3 → null after 1 ms',
    '0 s A asks node 4 → an error after 1 ms',
    "0 s A asks node 5 → 'OK' after 1 ms",
    '0.001 s A returns 0',
  ]);
  const { rows }: RunPicture = JSON.parse(/data-run='([^']*)'/.exec(checked.html)![1]);
  const crossed = rows.filter(({ refused }) => refused).map(({ to }) => to);
  assert.deepEqual(crossed, ['node 1', 'node 3', 'node 4']);
});

test('the drawing ends with a wrong request, or with a result that is no number', async () => {
  assert.deepEqual(drawnRows(await checkVotes(WRONG['the wrong value'][0])), [
    '0 s A asks node 1',
    'The request has the wrong value.',
  ]);
  assert.deepEqual(drawnRows(await checkVotes(() => true)), [
    '0 s A returns, but not with a number',
  ]);
});

test('the stub is not attempted, and a value that is no function fails', async () => {
  assert.equal((await checkVotes(async () => notAttempted())).verdict.result, 'not attempted');
  assert.match((await checkVotes(3 as never)).verdict.message, /must be a function/);
});
