import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directoryWith } from '../../grade/runner/test/fixtures';
import { manifest } from '../../manifest';
import { answersOf, declarationsIn } from '../../test/lessons/answers';
import { cellsOf, readNotebook } from '../../test/lessons/cells';
import { needsShipped, NOTEBOOKS } from '../../test/shipped';
import { newKernel, TYPE_ERROR } from '../test/in-process';
import { describeMissingCheck } from './missing-check';

const IMPORT = "import { check } from '../lib';";
const codeIn = (notice: string) => notice.match(/(?:import |await check)[^`\n]*/g) ?? [];

async function noticesOf(
  cellId: string,
  codeOfCells: Record<string, string>,
  kernel = newKernel(),
) {
  return (await kernel.execute(codeOfCells[cellId], { cellId, codeOfCells })).notices.join();
}

test(
  'every task, question and challenge says so exactly when its check is missing',
  needsShipped(),
  async () => {
    const call = /^await check(?!World).*$/m;
    const tasks = NOTEBOOKS.flatMap((file) => cellsOf(readNotebook(file))).filter(
      ({ isCode, source }) => isCode && call.test(source),
    );
    assert.ok(tasks.length > 20);
    for (const { id, source } of tasks) {
      // The type error keeps the check from running.
      const whole = `${source}\n${TYPE_ERROR}`;
      assert.equal(await noticesOf(id, { [id]: whole }), '', id);
      const [line] = call.exec(source)!;
      for (const edit of ['', '// $&', '/*\n$&\n*/']) {
        const notice = await noticesOf(id, { first: IMPORT, [id]: whole.replace(call, edit) });
        assert.deepEqual(codeIn(notice), [line], `check-lines.json needs the check of ${id}.`);
        assert.match(notice, /^Your answer isn't checked(?!.*reset)/);
      }
      const imports = source.match(/^import .*/gm)?.join(' ') ?? IMPORT;
      const usingAll = `[${JSON.stringify(imports.replaceAll('import', ''))}]`;
      assert.deepEqual(codeIn(await noticesOf(id, { [id]: usingAll })), [imports, line], id);
    }
  },
);

test("text over a question's check has to leave that cell, even if it doesn't compile", async () => {
  const id = 'ts-check-1-5-myordering';
  for (const typed of ["const myOrdering = 'AABB';", 'the balance is 150']) {
    assert.match(
      await noticesOf(id, { [id]: typed }),
      /move it to.*only the definition of `myOrdering`.*check\('1.5', myOrdering\)/,
    );
  }
});

test('the notice imports only the names that the cell uses and lacks', async () => {
  const id = 'ts-task-votes';
  const source = `import type { RedlockNode } from '../lib';\nfunction wait(node: RedlockNode) {}`;
  const [imports] = codeIn(await noticesOf(id, { [id]: source }));
  assert.equal(imports, "import { checkVotes } from '../lib';");
});

test(
  "a pasted function's notice has the cell's other definitions, as shipped",
  needsShipped(),
  () => {
    for (const { id, stub } of manifest.flatMap(answersOf)) {
      if (!/^await check/m.test(stub)) continue;
      const all = declarationsIn(stub);
      const own = all.find(({ text }) => /^(async )?function /.test(text)) ?? all.at(-1)!;
      const others = all.filter((each) => each !== own);
      const notice = describeMissingCheck(id, `${own.text}\n[${others.map(({ name }) => name)}]`)!;
      for (const { name, text } of others)
        assert.ok(notice.code?.includes(text), `check-lines.json needs ${name} in ${id}.`);
    }
  },
);

test('the notice repeats only the definitions that the cell needs and lacks', () => {
  const namesFor = (source: string) =>
    describeMissingCheck('ts-challenge-lease-lock', source)!.code?.match(
      /(?<=^(type|interface) )\w+/gm,
    );
  const answer = 'const leaseLock = { acquire(store: LockStore) {} };';
  assert.deepEqual(namesFor(answer), ['LockRecord', 'LockStore']);
  assert.deepEqual(namesFor(`export type LockRecord = {};\n${answer}`), ['LockStore']);
  assert.equal(namesFor(`interface LockStore {}\n${answer}`), undefined);
  assert.equal(namesFor('const leaseLock = {}; // LockStore'), undefined);
  const notebook = () => new Map([['mine', "const loginReview = { decision: 'approve' };"]]);
  assert.equal(describeMissingCheck('ts-task-login', '', notebook)!.code, undefined);
});

test('a check is recognised with other spaces and quotation marks', () => {
  for (const call of [
    'check("1.5", myOrdering)',
    'check(`1.5`, a)',
    "check (\n  '1.5',\n  a,\n)",
  ]) {
    assert.equal(describeMissingCheck('ts-check-1-5-myordering', `await ${call}`), undefined, call);
  }
  assert.match(
    describeMissingCheck('ts-check-1-5-myordering', 'await check("1.6", a)')!.text,
    /missing/,
  );
});

test("a commented-out check is noticed in a puzzle, and in a learner's own cell", async () => {
  for (const mine of ['// findTheRace(puzzles.awsDns(design))', '// await checkBonus(payBonus)']) {
    assert.match(await noticesOf('mine', { mine }), /isn't checked/);
    assert.equal(await noticesOf('mine', { mine: `${mine}\n${mine.slice(3)}` }), '');
  }
});

const ANSWER = `import { checkBonus } from '../lib';\nfunction payBonus() {} ${TYPE_ERROR}\n`;
const CALL = 'await checkBonus(payBonus)';

for (const [edit, source, saved, hasNotice] of [
  ['moved, and saved', ANSWER, [ANSWER, CALL], false],
  ['moved, but not saved', ANSWER, [ANSWER + CALL], false],
  ['deleted, and saved', ANSWER, [ANSWER], true],
  ['commented out, but not saved', `${ANSWER}// ${CALL}`, [ANSWER + CALL], true],
  ['pasted over, but not saved', 'function payBonus() {}', [ANSWER + CALL], true],
] as const) {
  test(`in another Jupyter, a check that is ${edit}, gets ${hasNotice ? 'a' : 'no'} notice`, async (t) => {
    const ids = ['ts-task-bonus', 'added'];
    const cells = saved.map((code, i) => ({ id: ids[i], cell_type: 'code', source: code }));
    const directory = directoryWith(t, { 'a.ipynb': JSON.stringify({ cells }) });
    t.mock.method(process, 'cwd', () => directory);
    process.env.JPY_SESSION_NAME = 'a.ipynb';
    t.after(() => delete process.env.JPY_SESSION_NAME);
    const { notices } = await newKernel().execute(source, { cellId: ids[0] });
    assert.equal(notices.join().includes("isn't checked"), hasNotice);
  });
}

test("a task's check may be in another cell, but a helper doesn't count as that check", async () => {
  const notebook = { 'ts-task-bonus': 'function checkBalance() {}', other: 'checkBalance()' };
  assert.match(await noticesOf('ts-task-bonus', notebook), /check is missing/);
  assert.equal(await noticesOf('other', notebook), '');
  assert.equal(await noticesOf('ts-task-bonus', { ...notebook, other: 'await checkBonus(1)' }), '');
});

test("a question's check names an answer's own `check`, until that is renamed", async () => {
  const kernel = newKernel();
  const withAnswer = (answer: string) => ({
    imports: "import { format as check } from 'node:util';",
    answer: `const account = 1; ${answer}`,
    question: "await check('1.6', account)",
  });
  for (const own of ['function check() {}', 'const check = true;']) {
    assert.match(await noticesOf('question', withAnswer(own), kernel), /its own `check`/);
    assert.equal(
      await noticesOf('question', withAnswer(own.replace('check', 'fence')), kernel),
      '',
    );
  }
});

test("a function that is pasted with its indentation isn't defined a second time", () => {
  const { code } = describeMissingCheck('ts-task-login', '  async function getAccessToken() {}')!;
  assert.match(code!, /^const loginReview/);
});

test("a puzzle's missing call is noticed, unless the cell tests a model of its own", () => {
  const adviceOn = (source: string) => describeMissingCheck('ts-reads-from-memory', source)?.text;
  assert.match(adviceOn('const stepsOfA = [];') ?? '', /`findTheRace\(.*` as its last line/);
  for (const own of ['explore(world)', 'findTheRace(world)', 'explore<State>({})']) {
    assert.equal(adviceOn(own), undefined);
  }
});

test('no shipped cell lacks a check, even if another notebook uses its id', needsShipped(), () => {
  for (const { id, isCode, source } of NOTEBOOKS.flatMap((file) => cellsOf(readNotebook(file)))) {
    if (isCode) assert.equal(describeMissingCheck(id, source), undefined, id);
  }
});

test('a pasted line of a puzzle or a review has to move into the restored code', () => {
  const id = 'ts-const-failover-world-master-string-repli';
  assert.match(describeMissingCheck(id, 'return copies >= replicas;')!.text, /original.*move your/);
  assert.match(describeMissingCheck('ts-task-login', "decision: 'approve',")!.text, /move your/);
  assert.doesNotMatch(describeMissingCheck(id, 'function hasEnoughCopies() {}')!.text, /original/);
});
