import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  describeDiagnostics,
  describeError,
  describeOutdated,
  describeSyntaxError,
  STOPPED,
  unknownNameIn,
} from './errors';
import { adviceOnQuotes, CellSyntaxError } from '../compiler/syntax-error';

test("a notebook that can't find ../lib is told where it has to be", () => {
  const lastLineFor = (name: string) => {
    const message = `Cannot find module '${name}' or its corresponding type declarations.`;
    const diagnostic = { message, code: 2307, line: 1, column: 18 };
    return describeDiagnostics([diagnostic], `import { a } from '${name}';`).traceback.at(-1)!;
  };
  assert.match(lastLineFor('../lib'), /Move it back.*exercises/);
  assert.doesNotMatch(lastLineFor('../library'), /Move it back/);
});

test('any thrown value gets a name and a message that are strings', () => {
  for (const [thrown, ...expected] of [
    [new RangeError('far'), 'RangeError', 'far'],
    [{ code: 7 }, 'Thrown', '{ code: 7 }'],
    [Object.assign(new Error(), { message: 7 }), 'Error', '7'],
    [STOPPED, 'Stopped', 'The cell was stopped.'],
  ]) {
    const { ename, evalue } = describeError(thrown);
    assert.deepEqual([ename, evalue], expected);
  }
  const unprintable = { [Symbol.for('nodejs.util.inspect.custom')]: () => assert.fail() };
  assert.match(describeError(unprintable).evalue, /throws when it is shown/);
});

const diagnosticOf = (message: string, code = 1) => ({ message, code, line: 2, column: 3 });

test('the first five type errors are shown, each with a caret below its place', () => {
  const { evalue, traceback } = describeDiagnostics(
    [...'ABCDEF'].map((text) => diagnosticOf(text)),
    '1;\na b\n3;',
  );
  assert.equal(evalue, 'A');
  assert.deepEqual(
    traceback,
    [...'ABCDE'].flatMap((text) => [`line 2: ${text} (TS1)`, '  a b', '    ^']),
  );
});

test('an unknown name is found among other type errors', () => {
  for (const code of [2304, 2503, 2552, 18004]) {
    const all = [
      diagnosticOf("Type 'a'."),
      diagnosticOf("No 'b'. Did you mean 'c'?", code),
      diagnosticOf("No 'd'.", code),
    ];
    assert.equal(unknownNameIn(all), 'b');
    assert.match(describeDiagnostics(all, '\nb').traceback.at(-1)!, /Run All Above/);
    assert.match(describeDiagnostics(all, '\nb', ['d']).traceback.at(-1)!, /Run All Above/);
  }
});

test('a syntax error has a caret below its place', () => {
  const source = '1;\na b\n3;';
  assert.deepEqual(describeSyntaxError(new CellSyntaxError('No.', source, 5), source), {
    ename: 'SyntaxError',
    evalue: 'line 2: No.',
    traceback: ['line 2: No.', '  a b', '    ^'],
  });
});

test('advice on quotation marks is given only if they are the cause', () => {
  for (const mark of '‘’“”')
    assert.match(adviceOnQuotes('', mark)!, new RegExp(`${mark} is a curly`));
  for (const line of [
    "f('a', 'b'",
    `f("A's", "B's"`,
    "f( // 'A's write'",
    "f('“a”'",
    "A's B's C's",
  ]) {
    assert.equal(adviceOnQuotes(line, '('), undefined, line);
  }
});

test('an outdated name comes with its cause, a remedy and a line of its code', () => {
  const source = '// x\n/* x\n * x */\nconst xs = 0;\n  const x = y;\nx;';
  for (const [reason, expected] of [
    ['failed', /x has an error.*Fix the error.*That cell contains/],
    ['edited', /x has been edited.*Run that cell.*That cell contains/],
    ['replaced', /x was overwritten.*Run the cell that defines x.*That cell contains/],
    ['derived', /defines x .* version of y.*Run that cell.*That cell contains/],
    ['removed', /x has been renamed.*Run a cell that defines x.*The definition was/],
  ] as const) {
    const { ename, traceback } = describeOutdated({ name: 'x', reason, source, input: 'y' });
    assert.match(traceback.join(' '), expected);
    assert.deepEqual([ename, traceback.at(-1)], ['OutdatedName', '  const x = y;']);
  }
  const { traceback } = describeOutdated({ name: 'x', reason: 'edited', source: '1' });
  assert.match(traceback.at(-1)!, /^Run that cell/);
});
