/** Cells that run one after another, and what the last one of them shows, or a part of it. */
export const CELLS: Record<string, [...cells: string[], shows: string | RegExp]> = {
  'a changed `let` is changed for all cells': [
    'let a = 1; const readA = () => a;',
    'a += 1',
    '[a, readA()]',
    '[ 2, 2 ]',
  ],
  "a promise in a condition gets the compiler's hint": [
    'const readRow = async () => ({ total: 1 });',
    'if (readRow()) {}',
    /defined\. Did you forget to use 'await'\? \(TS2801\)/,
  ],
  "a promise's missing field gets the compiler's hint": [
    'Promise.resolve({ total: 1 }).total',
    /Did you forget to use 'await'\? \(TS2339\)/,
  ],
  'a type error leaves out related messages that only point to a place': [
    'const row: { total: number } = {};',
    /number; }'\. \(TS2741\)/,
  ],
  'an object is made of names of other cells': [
    'const b = 2;',
    'const c = 3;',
    '({ b, c })',
    '{ b: 2, c: 3 }',
  ],
  'a class extends that of another cell': [
    'class Point { constructor(readonly x: number) {} }',
    'class Dot extends Point {}',
    'new Dot(4)',
    'Dot { x: 4 }',
  ],
  'a function sees the new value when an earlier cell is changed and run again': [
    'const limit = 5;',
    'const readLimit = () => limit;',
    'const limit = 6;',
    'readLimit()',
    '6',
  ],
  'a function sees a redefinition during the rest of the redefining cell': [
    'const ttl: number = 10;',
    'function expiry() { return ttl; }',
    'let ttl = 20, before = expiry(); ttl++; [before, expiry()]',
    '[ 20, 21 ]',
  ],
  'a failed cell keeps what it declared before, and names of earlier cells': [
    'const early = 1; const late = 2;',
    'const early = 3; throw new Error(); const late = 4;',
    '[early, late]',
    '[ 3, 2 ]',
  ],
  'types, enums and namespaces are shared, too': [
    'interface Side { length: number }\nenum Colour { Red, Green }\nnamespace Unit { export const one = 1; }',
    'const side: Side = { length: Colour.Green + Unit.one }; side',
    '{ length: 2 }',
  ],
  'a destructured name is shared': [
    'const { first, rest: [second, ...others] } = { first: 1, rest: [2, 3, 4] };',
    '[first, second, others]',
    '[ 1, 2, [ 3, 4 ] ]',
  ],
  'a cell awaits at its top level, and its value may be a promise': [
    'const soon = await Promise.resolve(7);\nPromise.resolve(soon)',
    'Promise { 7 }',
  ],
  '`for await` at the top level': [
    'for await (const each of [Promise.resolve(8)]) console.log(each);',
    '8\n',
  ],
  'what `using` holds is let go at the end of the cell': [
    "{ using held = { [Symbol.dispose]: () => console.log('let go') }; console.log('held'); }",
    'held\nlet go\n',
  ],
  'imports: by name, all, default, types, and as a call': [
    "import path, { join as joined, type ParsedPath } from 'node:path';\nimport * as all from 'node:path';",
    "(await import('node:path')).join === joined && path.join === all.join",
    'true',
  ],
  'an import of a package that is an ES module only': [
    "import MagicString from 'magic-string';\nnew MagicString('ab').remove(0, 1).toString()",
    "'b'",
  ],
  'an import of JSON': [
    "import { writeFileSync } from 'node:fs';\nwriteFileSync('cities.json', '[\"Oslo\"]');",
    "import cities from './cities.json';\ncities[0].toUpperCase()",
    "'OSLO'",
  ],
  'a TypeScript file beside the notebook is read again when it has changed': [
    "writeFileSync('helper.ts', 'export default class {}\\nexport const n: number = 1;');",
    "import { n } from './helper';",
    "writeFileSync('helper.ts', 'export const n: string = `changed`;');",
    "import { n } from './helper';\nn.length",
    '7',
  ],
  'TypeScript files may import each other': [
    "writeFileSync('even.ts', `import { odd } from './odd';\\nexport const even = (n: number): boolean => n === 0 || odd(n - 1);`);\nwriteFileSync('odd.ts', `import { even } from './even';\\nexport const odd = (n: number): boolean => n > 0 && even(n - 1);`);",
    "import { even } from './even';\neven(10)",
    'true',
  ],
  '`import.meta` knows the folder, and an import may end in `.ts`': [
    "writeFileSync('place.ts', 'export const { dirname } = import.meta;');",
    "import { dirname } from './place.ts';\n[dirname === process.cwd(), dirname === import.meta.dirname]",
    '[ true, true ]',
  ],
  'the types are those of the Node that runs': [
    "import { glob } from 'node:fs/promises';\ntypeof glob",
    process.version.startsWith('v20.') ? /^line 1: .* no exported member 'glob'/ : "'function'",
  ],
  'a type error names its line, and nothing of the cell runs': [
    "console.log('ran');\nconst n: number = 'text';",
    /^line 2: Type 'string' is not assignable to type 'number'\. \(TS2322\)\n/,
  ],
  'types are strict': ['[1, 2].find((n) => n > 5).toFixed()', /possibly 'undefined'/],
  'decorators are refused with their line': [
    'const log = (method: () => void, _: object) => method;\nclass A { @log b() {} }',
    /^line 2: Node can't run decorators/,
  ],
  'text that is not TypeScript is refused with its line': ['1;\nconst = 2', /^line 2: /],
  'an apostrophe in single quotes gives one error, which suggests double quotes': [
    "const ending = {\n  refused: 'A's write', // 'nothing', or for example \"A's read\"\n};",
    /^line 2: The apostrophe in 'A's write' .*: "A's write"\.\n.*\n +\^$/,
  ],
  'a curly quotation mark is named': [
    'const text = “nothing”;',
    /^line 1: .* curly quotation mark/,
  ],
  'a syntax error gives no advice about the cells above': [
    'const sum = one two;',
    /^line 1: .*\n.*\n +\^$/,
  ],
  "an error's stack names the learner's own lines, its cause and its own fields": [
    "function fail() {\n  throw Object.assign(new Error('no', { cause: new RangeError('far') }), { code: 7 });\n}",
    'fail()',
    /^Error: no\n {4}at fail \(cell \d+:2\)\n {4}at cell \d+:1 \{\n {2}code: 7,\n {2}\[cause\]: RangeError: far/,
  ],
  'an error in a callback that nobody catches ends its cell': [
    "setTimeout(() => { throw new Error('late'); }); await new Promise((end) => setTimeout(end, 5)); 1",
    /^Error: late/,
  ],
  "the error of an earlier cell's timer says how to end that timer": [
    "const fuse = { isLit: false };\nconst ticker = setInterval(() => { if (fuse.isLit) { clearInterval(ticker); throw new Error('old'); } });",
    'fuse.isLit = true; await new Promise(() => {})',
    /^Error: old[^]*earlier cell's timer.*(restart the kernel|reload the page)/,
  ],
  "the error of a call that isn't awaited names the missing `await`": [
    "async function job() { throw new Error('unheard'); }\njob(); await new Promise(() => {})",
    /^Error: unheard[^]*add `await` before that call/,
  ],
  'a cell that ends with a pending promise says to add `await`': [
    'new Promise(() => {});',
    /^Promise \{ <pending> \}\n[^]*add `await`/,
  ],
  "a cell's own error isn't blamed on a timer": [
    "await Promise.reject(new Error('own'))",
    /^Error: own(?![^]*timer)/,
  ],
  "each of `console`'s usual methods shows its output": [
    "console.assert(false, 'wrong'); console.count('n'); console.time('t'); console.timeEnd('t');\nconsole.group('g'); console.log(1); console.groupEnd(); console.table([{ a: 7 }]); console.trace('here');",
    /^Assertion failed: wrong\nn: 1\nt: [\d.]+m?s\ng\n {2}1\n[^]*\(index\)\W+a\W+0\W+7\W+Trace: here/,
  ],
  '`process.exit` ends only its cell': ['process.exit(1)', /^Error: process\.exit\(\) would end/],
  'a value that throws when it is shown': [
    "({ [Symbol.for('nodejs.util.inspect.custom')]() { throw new Error('shy'); } })",
    /^Error: shy/,
  ],
  'a value says itself how it is shown': [
    "({ [Symbol.for('Jupyter.display')]: async () => ({ 'text/plain': 'drawn' }) })",
    'drawn',
  ],
  'a display of tslab that each call writes anew': [
    "import * as tslab from 'tslab';\nconst bar = tslab.newDisplay();",
    "bar.text('1 of 2');\nbar.text('2 of 2');",
    '2 of 2',
  ],
  '`export { a }` leaves the name shared': ['const listed = 5;\nexport { listed };', 'listed', '5'],
  '`export default` leaves its function shared': [
    'export default function six() { return 6; }',
    'six()',
    '6',
  ],
  '`console.error` prints': ["console.error('careful')", 'careful\n'],
  'a wait ends when its signal is aborted': [
    "import { setTimeout as later } from 'node:timers/promises';\nawait later(0, 'waited', { signal: AbortSignal.abort() }).catch((error) => error.name)",
    "'AbortError'",
  ],
  'an import of several lines shifts no line number': [
    "import {\n  setTimeout as later,\n} from 'node:timers/promises';\nthrow new Error('here');",
    /cell \d+:4|line 4/,
  ],
  'all of 20,000 lines': [
    'for (let line = 1; line <= 20_000; line++) console.log(line);',
    Array.from({ length: 20_000 }, (_, at) => `${at + 1}\n`).join(''),
  ],
};
