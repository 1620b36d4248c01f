// Node's reporter for one test file. It prints the failures, the reason for each skipped test, and
// our closing line, all of which run-tests.ts reads.
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { isAbsolute } from 'node:path';
import type { TestEvent } from 'node:test/reporters';
import { inspect } from 'node:util';
import { closingLine, skipLine, type Tally } from './test-plan';

export = async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const tally: Tally = { passed: 0, failed: 0, skipped: 0 };
  let printed = '';
  for await (const { type, data } of events) {
    if (type === 'test:stdout' || type === 'test:stderr') printed += data.message;
    // Node reports an error that is thrown after its test has ended only as a diagnostic.
    if (type === 'test:diagnostic' && /^(Error|Warning)/.test(data.message)) {
      printed += `${data.message}\n`;
    }
    if (type !== 'test:pass' && type !== 'test:fail') continue;
    const skip = data.skip || data.todo;
    if (skip) {
      tally.skipped += 1; // Unlike Node, we count a skipped suite.
      yield `${skipLine(skip === true ? `"${data.name}" gives no reason.` : skip)}\n`;
      continue;
    }
    if (data.details.type !== 'suite') tally[type === 'test:pass' ? 'passed' : 'failed'] += 1;
    if (type === 'test:fail') yield describeFailure(data.name, data.details.error);
  }
  if (printed) yield `${withSourceLines(withoutNodeFrames(printed)).trimEnd()}\n`;
  yield `${closingLine(tally)}\n`;
};

/** Node wraps what a test has thrown. A parent's failure is left out if it only repeats its children's. */
function describeFailure(name: string, wrapper: Error & { failureType?: string }): string {
  if (wrapper.failureType === 'subtestsFailed') return '';
  const { cause = wrapper } = wrapper;
  const text = typeof cause === 'string' ? cause : inspect(cause);
  // A file that has crashed is reported as a test whose name is the compiled file's path.
  if (isAbsolute(name) && name.endsWith('.test.js'))
    return `✗ The file failed outside its tests (${text}).\n`;
  return `✗ ${name}\n${withSourceLines(withoutNodeFrames(text)).trimEnd().replace(/^/gm, '  ')}\n`;
}

function withoutNodeFrames(text: string): string {
  return text.replace(/^ +at .*\bnode:.*?( \{)?$\n?/gm, (_, brace) => (brace ? '{\n' : ''));
}

/** Replaces each position in lib/dist with the position in the source. */
function withSourceLines(text: string): string {
  const position =
    /(?<=\(|at |^)(?:async )?\/[^\n()]*?\/lib\/dist\/([\w/.-]+)\.js:(\d+)(?::(\d+))?/gm;
  return text.replace(position, (all, stem: string, line: string, column = '1') => {
    const file = `lib/dist/${stem}.js.map`;
    if (!existsSync(file)) return all;
    const map = new SourceMap(JSON.parse(readFileSync(file, 'utf8')));
    const entry = map.findEntry(Number(line) - 1, Math.max(Number(column) - 1, 0));
    return 'originalLine' in entry ? `lib/${stem}.ts:${entry.originalLine + 1}` : all;
  });
}
