// Tests what the Course panel lists, and when it is redrawn. `passes.unit.test.ts` has a row's progress.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { syncPlaces } from '../../lease-lab/common/places.mjs';
import { PLUGINS } from '../../lease-lab/plugins.mjs';
import { FakeLab, httpError, textOf } from '../fake-lab';
import { code, element, markdown, verdict } from '../fake-panel';

const FIRST = 'notebooks/00-start-here.ipynb';
const [EXERCISE, SOLUTION] = ['exercises/1', 'solutions/1'];
const COURSE = [
  { number: '00', kind: 'lesson', file: FIRST, section: 'Basics', shortPath: true },
  { number: '07', kind: 'lesson', file: 'notebooks/07', topic: 'Extra', optional: true },
  {
    number: '1',
    kind: 'exercise',
    file: EXERCISE,
    solution: SOLUTION,
    topic: 'Practice',
    tasks: ['checkToken'],
  },
];

function textIn({ hidden, textContent = '', children }: any): string {
  return hidden ? '' : [textContent.trim(), ...children.map(textIn)].filter(Boolean).join(' ');
}

async function start(t: TestContext, treePath = '', fresh = false) {
  const lab = new FakeLab(t);
  const node = element();
  for (const { file } of COURSE) lab.contents.files[file] = textOf([]);
  lab.contents.files[FIRST] = textOf([markdown('a', '# Start')]);
  lab.contents.files['lib/manifest.json'] = JSON.stringify({ notebooks: COURSE });
  lab.options.treePath = treePath;
  lab.packages.Widget = class {
    node = node;
    title = {};
  };
  const activateById = () => (node.isShown = true);
  Object.assign(lab.app.shell, { add() {}, activateById, restored: { fresh } });
  await PLUGINS.find(({ name }) => name === 'guideThroughCourse')!(lab.app, lab.packages, null);
  await lab.pass();
  const row = (file: string) => node.children.find(({ dataset }: any) => dataset.file === file);
  return { lab, node, row };
}

test('the core course comes first, and "Up next" moves on when a lesson has been read', async (t) => {
  const { lab, node } = await start(t);
  const rows = () => node.children.slice(1).map(textIn).join(' | ');
  const optional = 'Optional lessons | 07 Extra';
  assert.equal(rows(), `Basics | 00 ★ Start Up next | Practice 1 question | ${optional}`);
  await syncPlaces(lab.app, () => ({ read: [FIRST, EXERCISE] }));
  await lab.pass(300);
  assert.equal(rows(), `Basics | 00 ★ Start ✓ Read | Practice Up next 1 question | ${optional}`);
});

for (const [name, treePath, fresh, opened, isShown] of [
  ['a new visit opens a lesson and the panel', '', false, 1, true],
  ['a link in a new workspace opens only the panel', 'data', true, 0, true],
  ['a reload opens nothing', 'data', false, 0, undefined],
] as const) {
  test(name, async (t) => {
    const { lab, node } = await start(t, treePath, fresh);
    assert.deepEqual([lab.executed.length, node.isShown], [opened, isShown]);
  });
}

test("the current notebook's row is marked, and a solution counts as its exercise", async (t) => {
  const { lab, row } = await start(t);
  const marked = () => COURSE.flatMap(({ file }) => (row(file).ariaCurrent ? file : []));
  assert.deepEqual(marked(), []);
  await lab.open(FIRST, []);
  assert.deepEqual(marked(), [FIRST]);
  await lab.open(SOLUTION, []);
  assert.deepEqual(marked(), [EXERCISE]);
});

for (const [name, event] of Object.entries<(lab: FakeLab) => unknown>({
  'a save': (lab) => lab.contents.fileChanged.emit(),
  'a return to the window': (lab) => lab.send('focus'),
  'a move to another tab': (lab) => lab.turnTo({}),
})) {
  test(`a row shows a pass after ${name}, until an edit`, async (t) => {
    const { lab, row } = await start(t);
    const check = 'await checkToken(mine)';
    const panel = await lab.open(EXERCISE, [code('a', check)]);
    lab.contents.files[EXERCISE] = textOf([code('a', check, verdict('passed', check))]);
    await event(lab);
    await lab.pass();
    assert.equal(row(EXERCISE).dataset.state, 'done');
    panel.type('a', `${check};`);
    await lab.pass(300);
    assert.equal(row(EXERCISE).dataset.state, 'attempted');
  });
}

for (const [error, advice] of [
  [httpError(404), /npm run reset -- 00/],
  [httpError(503), /If its server has stopped/],
  [new TypeError('Failed to fetch'), /If its server has stopped/],
] as const) {
  test(`a row that can't open its notebook can advise ${advice}`, async (t) => {
    const { lab, row } = await start(t);
    lab.app.commands.execute = () => Promise.reject(error);
    await row(FIRST).onclick();
    assert.match(lab.notices[0], advice);
  });
}
