import { Readable } from 'node:stream';
import { spec, type TestEvent } from 'node:test/reporters';
import { closingLine, type Tally } from './test-plan';

/** Prints Node's usual report and then our closing line, because Node doesn't count a skipped suite. */
export = async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const tally: Tally = { passed: 0, failed: 0, skipped: 0 };
  async function* counted(): AsyncGenerator<TestEvent> {
    for await (const event of events) {
      if (event.type === 'test:pass' || event.type === 'test:fail') {
        const { skip, todo, details } = event.data;
        const result = event.type === 'test:pass' ? 'passed' : 'failed';
        if (skip || todo) tally.skipped += 1;
        else if (details.type !== 'suite') tally[result] += 1;
      }
      yield event;
    }
  }
  yield* Readable.from(counted()).pipe(new spec());
  yield `${closingLine(tally)}\n`;
};
