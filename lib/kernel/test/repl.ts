// Compares random sessions with V8's REPL mode, in which Chrome's console runs.
import assert from 'node:assert/strict';
import { Session } from 'node:inspector/promises';
import vm from 'node:vm';
import fc from 'fast-check';
import uniqBy from 'lodash/uniqBy';

/** Runs a session's next cell. The result is the cell's value as text, or `throws`. */
export type RunCell = (
  source: string,
  index: number,
) => Promise<{ result: string; notices: string[] }>;

/** Each name, with an expression that reads it. A definition reads only a name before it in this list. */
const READS = { a: 'a', b: 'b', c: 'c', f: 'f()', K: 'new K().n', g: 'g()' };
const NAMES = Object.keys(READS) as (keyof typeof READS)[];

const STATEMENT = fc.record({
  position: fc.nat(NAMES.length - 1),
  choice: fc.nat(999),
  assigns: fc.boolean(),
});
const CELL = fc.record({
  statements: fc.array(STATEMENT, { minLength: 1, maxLength: 3 }),
  throws: fc.nat(3).map((n) => n === 0),
});
type Cell = typeof CELL extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns the cells' code, and whether a function reads a name that its own cell defines. */
function sourcesOf(cells: Cell[]): { sources: string[]; mayKeep: boolean } {
  const sources = [
    'const a = 1;',
    'const b = 2;',
    'var c = 3;',
    'function f() { return a + b + c; }',
    'class K { n = f() }',
    'const g = () => new K().n + a;',
  ];
  const variables = new Set(['c']);
  const all = `[${Object.values(READS).join()}].join()`;
  let mayKeep = false;
  for (const { statements, throws } of cells) {
    // The REPL and plain tslab disagree about a name that is read above its new definition.
    const sorted = uniqBy(statements, 'position').sort(
      (one, other) => one.position - other.position,
    );
    const lines = sorted.map(({ position, choice: n, assigns }) => {
      const name = NAMES[position];
      const read = position > 0 ? READS[NAMES[n % position]] : '0';
      if (position >= 3) {
        mayKeep ||= sorted.some((each) => each.position === n % position);
        const value = `${read} + ${n}`;
        return [
          `function f() { return ${value}; }`,
          `class K { n = ${value} }`,
          `const g = () => ${value};`,
        ][position - 3];
      }
      const assignment =
        [`${name} += ${n}`, `${name}++`, `[${name}] = [${n}]`, `for (${name} of [${n}])`][n % 4] +
        ';';
      if (assigns && variables.has(name)) return assignment;
      const keyword = name === 'c' ? 'var' : n % 3 ? 'const' : 'let';
      variables[keyword === 'const' ? 'delete' : 'add'](name);
      const declaration = [`${name} = ${n}`, `[${name}] = [await ${n}]`][Math.floor(n / 4) % 2];
      return `${keyword} ${declaration}; ${assigns && variables.has(name) ? assignment : ''}`;
    });
    if (throws) sources.push(`${lines.join('\n')}\nJSON.parse('{');\nc = -1;`, all);
    else sources.push(`${lines.join('\n')}\n${all}`);
  }
  return { sources, mayKeep };
}

/** Throws at the first result that differs from the REPL's without a notice about the value that was kept. */
export async function compareWithRepl(start: () => RunCell, numRuns: number): Promise<void> {
  const inspector = new Session();
  let contextId = 0;
  inspector.connect();
  inspector.on('Runtime.executionContextCreated', ({ params }) => (contextId = params.context.id));
  await inspector.post('Runtime.enable');
  const contexts: object[] = []; // The inspector doesn't keep a context alive.
  const tally = { same: 0, kept: 0, throws: 0 };

  async function inRepl(source: string): Promise<string> {
    // The REPL refuses to redefine a `const` as a `let`, which plain tslab allows.
    const request = { expression: source.replaceAll('const ', 'let '), contextId, replMode: true };
    const { result, exceptionDetails }: any = await inspector.post('Runtime.evaluate', request);
    return exceptionDetails ? 'throws' : String(result.value);
  }

  async function play(cells: Cell[]): Promise<void> {
    const { sources, mayKeep } = sourcesOf(cells);
    const run = start();
    contexts.push(vm.createContext());
    for (const [index, source] of sources.entries()) {
      const [{ result, notices }, expected] = [await run(source, index), await inRepl(source)];
      const story = `${sources.slice(0, index + 1).join('\n// %%\n')}\nWe show ${result}, and V8 shows ${expected}.`;
      if (!mayKeep) assert.deepEqual(notices, [], story);
      if (result === expected) tally[result === 'throws' ? 'throws' : 'same'] += 1;
      else {
        assert.ok(result !== 'throws' && /still uses the earlier/.test(notices.join()), story);
        tally.kept += 1;
      }
    }
  }

  try {
    const sessions = fc.noBias(fc.array(CELL, { minLength: 1, maxLength: 6 }));
    await fc.assert(fc.asyncProperty(sessions, play), { seed: 91, numRuns });
    assert.ok(Object.values(tally).every(Boolean), JSON.stringify(tally));
  } finally {
    inspector.disconnect();
  }
}
