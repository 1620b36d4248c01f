// `judge-cells.test.ts` has a single crash.
import assert from 'node:assert/strict';
import test from 'node:test';
import { judged } from '../test/judged';

const RIGHT = "const refutation = 'AAAPBBBBA';";

test('a notebook may crash 20 times, and gets no grade after that', async () => {
  const crashing = (times: number) => judged([...Array(times).fill('process.exit()'), RIGHT]);
  assert.match((await crashing(20))[6], /^passed/);
  await assert.rejects(
    crashing(21),
    /hangs and crashes is 21, which exceeds the grader's limit of 20/,
  );
});
