// One table tests the advice that the kernel's and the pages' type checkers add to an error.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { typesOfPages } from '../../site/test/type-service';
import { compileCell } from './compile';
import { Types } from './types';

const kernel = new Types(__dirname);
const pages = typesOfPages();
after(() => kernel.close());

const SET_UP = `declare const db: { read(): Promise<number | null>; get(): Promise<{ total: number }> };
declare function write(balance: number): void;
declare function update(change: (row: object) => { total: number }): void;
const balance = db.read();
`;

/** Returns the type errors of the kernel and of the pages, each as a list. */
async function errorsIn(source: string) {
  const lists = [
    (await kernel.check(source, []))!,
    pages.problems({ sources: [source], index: 0 }),
  ];
  for (const errors of lists) assert.notDeepEqual(errors, []);
  return lists;
}

const PROMISE_AS_VALUE = [
  'balance + 50',
  'balance - 50',
  '50 * db.read()',
  'let n = 1; n -= balance',
  'balance < 50',
  '50 === balance',
  'write(balance)',
  'const n: number = balance',
  'const row = { n: balance } satisfies { n: number }',
  'const row: { total: number; n: number } = db.get()',
  'const { total } = db.get()',
  'const [first] = balance',
  'new Date(balance)',
  '[1, 2][balance]',
  'const row: { total: number } = { ...db.get() }',
  'write(Math.random() ? 0 : balance)',
  'switch (balance) { case 1: }',
  // The compiler has its own hint for these.
  'if (db.get()) {}',
  'db.get().total',
];
const OTHER_CAUSE = [
  "write('a')",
  "'a' - 1",
  '(await db.get()) - 1',
  'write(await balance)',
  '(await db.get()).totl',
  'function f(): Promise<number> { return 1; }',
  'async function f(): number { return 1; }',
  'const text: Promise<string> = balance',
  'let p: Promise',
  'balance.catcch(() => null)',
  'update(async () => ({ total: 1 }))',
  'update(async (row: object) => { return { total: 1 }; })',
  'write(db.read)',
  'db - 5',
  'setTimeout(db.read(), 10)',
  'db.get().then(db.read())',
  'const all: number[] = [1].map(async (n) => n)',
  'const rows: Promise<number>[] = [1]',
  'const sync: { read(): number } = db',
];

for (const line of [...PROMISE_AS_VALUE, ...OTHER_CAUSE]) {
  const count = Number(PROMISE_AS_VALUE.includes(line));
  test(`${line} ${count ? 'gets one hint' : 'gets no hint'} about await`, async () => {
    for (const errors of await errorsIn(SET_UP + line)) {
      for (const { message } of errors)
        assert.equal(message.split("'await'").length - 1, count, message);
    }
  });
}

test('a Markdown code fence is named, whether it causes a type error or a syntax error', async () => {
  for (const code of ['class A {}', 'const sql = `SELECT 1`;']) {
    for (const end of ['\n```', '']) {
      const source = `// My answer:\n\`\`\`ts\n${code}${end}`;
      for (const [{ message }] of await errorsIn(source)) assert.match(message, /code fence/);
    }
  }
  assert.throws(() => compileCell('```ts\nconst sql = `SELECT 1`;\n```'), /code fence/);
});

test("backticks in a comment or a string don't hide another error", async () => {
  const source = "/*\n```ts\n*/\nconst fence = '```';\nconst n: number = fence;";
  for (const [{ message }] of await errorsIn(source)) assert.match(message, /not assignable/);
  assert.throws(() => compileCell(`${source} )`), /line 5: (?!.*fence)/);
});
