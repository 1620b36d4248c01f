import assert from 'node:assert/strict';
import test from 'node:test';
import { race } from '../../../race/browser';
import { direct } from '../direct';

class Mailbox {
  private deliver?: (letter: string) => void;

  receive(): Promise<string> {
    return new Promise((resolve) => (this.deliver = resolve));
  }

  send(letter: string): void {
    this.deliver!(letter);
  }
}

test('a method that waits gets its reply from a later request, and both are described', async () => {
  const { counterexample } = await race({
    shared: { box: direct(() => new Mailbox()) },
    clients: { A: ({ box }) => box.receive(), B: ({ box }) => box.send('hello') },
    atEnd: { 'nothing arrives': (_, { returned }) => returned.A !== 'hello' },
    replay: '',
  });
  const replies = counterexample!.steps.flatMap(({ client, reply }) =>
    reply ? `${client} ${reply}` : [],
  );
  assert.deepEqual(replies.toSorted(), ["A 'hello'", 'B done']);
});
