// Tests when the extension keeps an answer or an explanation from the learner.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { coverExplanations } from '../../lease-lab/reading/continue.mjs';
import { hideExplanations } from '../../lease-lab/reading/predictions.mjs';
import { labelSolutions, skipFoldedAnswers } from '../../lease-lab/reading/solutions.mjs';
import { FakeLab } from '../fake-lab';
import { code, element, markdown, OWN, verdict } from '../fake-panel';

test("a prediction's explanation is hidden while its output is, also after a reload", async (t) => {
  const cells = [{ ...code('guess'), collapsed: true }, markdown(OWN), markdown('why')];
  const lab = new FakeLab(t, hideExplanations);
  const panel = await lab.open('a', [...cells, code('plain'), markdown('text')]);
  const hidden = () =>
    panel.content.widgets.flatMap(({ classes, model }: any) =>
      classes.has('lease-lab-hidden-explanation') ? model.id : [],
    );
  assert.deepEqual(hidden(), ['why']);
  panel.cell('guess').outputHidden = false;
  panel.cell('plain').outputHidden = true;
  panel.context.model.sharedModel.ydoc.emit('update');
  assert.deepEqual(hidden(), []);
  panel.context.model.fromJSON({ cells });
  await lab.pass();
  assert.deepEqual(hidden(), ['why']);
});

const [FIRST, SECOND] = ['await checkToken(a)', 'await checkVotes(b)'];
const FOLD = '<summary>Show our answer</summary>';

for (const [name, outputs, expected] of [
  ['a pass uncovers only its own explanation', verdict('passed', SECOND), [true, false]],
  ['a failure uncovers nothing', verdict('failed', SECOND), [true, true]],
  ['an outdated pass uncovers nothing', verdict('passed', SECOND, 'edited'), [true, true]],
] as const) {
  test(name, async (t) => {
    const lab = new FakeLab(t, coverExplanations);
    /** Whether each "Continue" button is still there. */
    const covered: boolean[] = [];
    t.mock.method(Object(globalThis).document, 'createElement', () => {
      const index = covered.push(true) - 1;
      return { ...element(), remove: () => (covered[index] = false) };
    });
    const cells = [code('a', FIRST), markdown('b', FOLD), code('c', SECOND), markdown('d', FOLD)];
    await lab.run(await lab.open('run', cells), 'c', outputs);
    await lab.open('saved', cells.with(2, code('c', SECOND, outputs)));
    assert.deepEqual(covered, [...expected, ...expected]);
  });
}

test("a prediction's text is covered only if its cell has the tag, and no pass uncovers it", async (t) => {
  const lab = new FakeLab(t, coverExplanations);
  const covered: boolean[] = [];
  t.mock.method(Object(globalThis).document, 'createElement', () => {
    const index = covered.push(true) - 1;
    return { ...element(), remove: () => (covered[index] = false) };
  });
  const tagged = { ...markdown('b'), metadata: { tags: ['covers-explanation'] } };
  await lab.open('a', [markdown('a'), tagged, code('c', 'mine', verdict('passed', 'mine'))]);
  assert.deepEqual(covered, [true]);
});

for (const [name, tags, index, uncovers] of [
  ["a prediction's first option", ['covers-explanation'], 0, true],
  ["a prediction's last option", ['covers-explanation'], 1, true],
  ["a task's folded answer", [], 0, false],
] as const) {
  test(`opening ${name} ${uncovers ? 'uncovers' : "doesn't uncover"} the explanation`, async (t) => {
    const lab = new FakeLab(t, coverExplanations);
    const remove = t.mock.fn();
    t.mock.method(Object(globalThis).document, 'createElement', () => ({ ...element(), remove }));
    const folds = [new EventTarget(), new EventTarget()];
    lab.prepare = ({ cell }) =>
      Object.assign(cell('b').node, {
        contains: () => false,
        querySelectorAll: (query: string) => (query === 'details' ? folds : []),
      });
    const text = { ...markdown('b', FOLD), metadata: { tags } };
    await lab.open('a', [code('a', FIRST), text]);
    folds[index].dispatchEvent(new Event('toggle'));
    assert.equal(remove.mock.callCount(), Number(uncovers));
  });
}

/** Each paragraph that has to be covered has a star. */
for (const layout of ['p details details p* p* h2 p', 'details p*', 'p h2 details p', 'details']) {
  test(`"Continue" covers the marked parts of ${layout}`, async (t) => {
    let button: any;
    const parts = layout.split(' ').map((tag, index, tags) => ({
      tag,
      isHidden: false,
      matches: (query: string) =>
        query === 'details + :not(details)'
          ? tag !== 'details' && tags[index - 1] === 'details'
          : query.split(', ').includes(tag),
      before: (added: object) => (button = Object.assign(added, { remove() {} })),
      classList: { add() {}, remove() {} },
      addEventListener() {},
      setAttribute() {
        this.isHidden = true;
      },
      removeAttribute() {
        this.isHidden = false;
      },
    }));
    const lab = new FakeLab(t, coverExplanations);
    lab.prepare = ({ cell, content }) => {
      content.activate = () => {};
      cell('b').node = {
        contains: () => false,
        querySelector: () => ({ children: parts }),
        querySelectorAll: () => parts,
      };
    };
    await lab.open('a', [code('a', FIRST), markdown('b', '<summary>Show the race</summary>')]);
    for (const { tag, isHidden } of parts) assert.equal(isHidden, tag === 'p*');
    button?.onclick();
    assert.ok(parts.every(({ isHidden }) => !isHidden));
  });
}

test("only a solution's tab is labelled as one", async (t) => {
  const lab = new FakeLab(t, labelSolutions);
  assert.match((await lab.open('solutions/1', [])).title.className, / lease-lab-solution$/);
  assert.equal((await lab.open('exercises/1', [])).title.className, '');
});

const ADVANCE = 'notebook:run-cell-and-select-next';
for (const [path, isFolded, commands] of [
  ['solutions/1.ipynb', true, ['notebook:run-cell', 'notebook:move-cursor-down']],
  ['course/solutions/1.ipynb', true, ['notebook:run-cell', 'notebook:move-cursor-down']],
  ['solutions/1.ipynb', false, [ADVANCE]],
  ['my-solutions/1.ipynb', true, [ADVANCE]],
] as const) {
  test(`Shift+Enter in ${path} runs ${commands} if folded is ${isFolded}`, async (t) => {
    const lab = new FakeLab(t, skipFoldedAnswers);
    (await lab.open(path, [markdown('a')])).cell('a').headingCollapsed = isFolded;
    await lab.app.commands.execute(ADVANCE);
    assert.deepEqual(
      lab.executed.map(([id]) => id),
      commands,
    );
  });
}
