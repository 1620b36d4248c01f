import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { challengeOf, runChallenge } from '../../test/challenge-cells';
import { checkPredictions } from '../predictions';
import { needsShipped } from '../../../test/shipped';
import { EXERCISES } from '../../runner/cells';

describe("exercise 1's challenge", needsShipped([EXERCISES[0].solution!]), () => {
  const { model, stub } = challengeOf(1);

  test('the model predictions pass, and the stub is not attempted', async () => {
    assert.equal((await runChallenge(model)).verdict.result, 'passed');
    assert.equal((await runChallenge(stub)).verdict.result, 'not attempted');
  });

  test('spelling and order make no difference to predictions', async () => {
    const { verdict } = await checkPredictions({
      bpaaabb: { refused: 'B writes', finalBalance: '160' },
      BBPAABA: { finalBalance: 150, refused: null },
      AAPBABB: { finalBalance: 160, refused: 'None' },
      APBBAB: { finalBalance: 160, refused: 'a’s read' },
    });
    assert.equal(verdict.result, 'passed', verdict.message);
  });

  for (const [ordering, from, to, drawn] of [
    ['APBBAB', "A's read", "A's write", /A tries to read.*rejected/],
    ['AAPBABB', "160, refused: 'nothing'", `160, refused: "A's write"`, /B reads 150/],
    ['BBPAABA', '150', '110', /A writes 150, overwriting B's deposit/],
    ['BPAAABB', "B's write", 'nothing', /B tries to write 160: rejected/],
  ] as const) {
    test(`a wrong prediction for ${ordering} is shown that run`, async () => {
      const { verdict, text, html } = await runChallenge(model, [from, to]);
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, new RegExp(`3 of the 4 .*${ordering}`));
      assert.match(text, drawn);
      assert.match(html, /<table/);
    });
  }

  test('no drawing has a client that abandons its attempt because the ordering has ended', async () => {
    const lines = [...model.matchAll(/([ABP]+): \{ finalBalance: \d+/g)];
    assert.equal(lines.length, 4);
    for (const [line, ordering] of lines) {
      const { text } = await runChallenge(model, [line, `${ordering}: { finalBalance: 0`]);
      assert.match(text, /acquires the lock/);
      assert.doesNotMatch(text, /abandons/);
    }
  });

  test('a prediction may name its field `rejected`, and is judged in the same way', async () => {
    const renamed = model.replaceAll('refused:', 'rejected:');
    assert.equal((await runChallenge(renamed)).verdict.result, 'passed');
    assert.match((await runChallenge(renamed, ["B's write", 'nothing'])).text, /3 of the 4/);
  });

  test('a prediction that is blank or unreadable is named, and no run is drawn', async () => {
    for (const [to, result, reason] of [
      ['notAttempted()', 'not attempted', /is still `notAttempted\(\)`/],
      ['150', 'failed', /is `150`, but it has to be an object/],
      ['{ finalBalance: 150 }', 'failed', /missing the field `refused`/],
    ] as const) {
      const { verdict, html } = await runChallenge(model, [
        "{ finalBalance: 150, refused: 'nothing' }",
        to,
      ]);
      assert.equal(verdict.result, result);
      assert.match(verdict.message, /BBPAABA/);
      assert.match(verdict.message, reason);
      assert.doesNotMatch(html, /<table/);
    }
  });

  test("an error in a prediction's own code is quoted as an error", async () => {
    const finalBalance = { toString: () => assert.fail('oops') };
    const { verdict } = await checkPredictions({ APBBAB: { finalBalance } });
    assert.match(verdict.message, /^The check was stopped by this error: .*oops/);
  });
});
