// Tests where the extension decides to scroll. The browser tests show that a real tab gets there.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { keepCursorOnReload } from '../../lease-lab/saving/cursor.mjs';
import { keepPositions } from '../../lease-lab/reading/reading.mjs';
import { showResults } from '../../lease-lab/reading/results.mjs';
import { hold } from '../../lease-lab/common/scrolling.mjs';
import { FakeLab } from '../fake-lab';
import { code, OWN, Signal } from '../fake-panel';

/** Opens a notebook with a cell for each letter. A cell is 500 pixels high, and the window 600. */
async function open(t: TestContext, ids: Iterable<string>, places = {}) {
  const lab = new FakeLab(t);
  lab.places = places;
  lab.packages.NotebookActions.executionScheduled = new Signal();
  Object(globalThis).requestAnimationFrame = (draw: Function) =>
    setTimeout(() => draw(Date.now()), 100);
  const view = {
    scrollTop: 0,
    scrollHeight: 1,
    querySelectorAll: () => [{ contentDocument: { defaultView: lab.window } }],
    getBoundingClientRect: () => ({ top: 0, bottom: 600, height: 600 }),
  };
  const box = (y: number, height: number) => ({
    getBoundingClientRect: () => ({
      top: y - view.scrollTop,
      bottom: y + height - view.scrollTop,
      height,
    }),
  });
  const node = Object.assign(new EventTarget(), {
    classList: { toggle() {}, remove() {} },
    querySelectorAll: (): object[] => [],
  });
  lab.prepare = (panel) => {
    panel.setFragment = () => {};
    Object.assign(panel.content, { node, outerNode: view, scrollToItem: async () => {} });
    for (const [index, cell] of panel.content.widgets.entries()) {
      cell.node = { ...box(500 * index, 500), querySelector: () => cell.node };
      cell.isHidden = cell.model.id === '_';
    }
  };
  for (const plugin of [keepPositions, showResults]) plugin(lab.app, lab.packages);
  const cells = [...ids].map((id) => code(id));
  const panel = await lab.open('a', cells);
  await lab.pass(3_000);
  async function scrollTo(pixels: number): Promise<any> {
    view.scrollTop = pixels;
    node.dispatchEvent(new Event('scroll'));
    await lab.pass(300);
    return lab.places;
  }
  return { lab, panel, view, node, box, scrollTo };
}

const AT_C = { cell: 'c', index: 2, offset: 100, selected: 3 };

test("the latest position is stored, beside another notebook's position and mark", async (t) => {
  const { panel, scrollTo } = await open(t, 'abcdef', { positions: { b: AT_C }, read: ['b'] });
  panel.content.activeCellIndex = 3;
  const { positions } = await scrollTo(520);
  assert.deepEqual(positions.a, { cell: 'b', index: 1, offset: 20, selected: 1 });
  assert.deepEqual(await scrollTo(1_100), { positions: { a: AT_C, b: AT_C }, read: ['b'] });
});

for (const [name, ids, scrollTop, selected] of [
  ['an unchanged notebook', 'abcde', 1_100, 3],
  ['a notebook with a new first cell', 'xabcde', 1_600, 4],
  ['a notebook with new ids', 'vwxyz', 1_100, 3],
  ['a notebook whose selected cell is folded', 'abc_e', 1_100, 2],
] as const) {
  test(`${name} reopens at ${scrollTop} pixels, with cell ${selected} selected`, async (t) => {
    const { panel, view } = await open(t, ids, { positions: { a: AT_C } });
    assert.deepEqual([view.scrollTop, panel.content.activeCellIndex], [scrollTop, selected]);
  });
}

for (const [heading, pixels] of [
  ['Going further', 400],
  ['Another heading', 1_000],
] as const) {
  test(`a lesson with "${heading}" has been read at ${pixels} pixels, and stays so`, async (t) => {
    const { node, box, scrollTo } = await open(t, [...'abcd', OWN], { read: ['b'] });
    // The heading begins a cell, and the paragraph before it is in the previous cell.
    const parts = [box(900, 60), { tagName: 'H2', textContent: heading, ...box(1_050, 30) }];
    node.querySelectorAll = () => parts;
    assert.deepEqual((await scrollTo(pixels - 200)).read, ['b']);
    for (const each of [pixels, 0]) assert.deepEqual((await scrollTo(each)).read, ['b', 'a']);
  });
}

for (const [place, pixels] of [
  ['the heading "Going further"', 1_050],
  ['the end of "Going further"', 1_400],
] as const) {
  test(`a jump to ${place} doesn't mark a lesson as read`, async (t) => {
    const { node, box, scrollTo } = await open(t, 'abcd');
    const heading = { tagName: 'H2', textContent: 'Going further', ...box(1_050, 30) };
    node.querySelectorAll = () => [box(900, 60), heading];
    assert.deepEqual((await scrollTo(pixels)).read, []);
  });
}

/** The outputs begin at `top` and have these heights. */
const RESULTS: [name: string, top: number, heights: number[], last: string, scroll: number][] = [
  ['a visible result', 100, [100], 'execute_result', 0],
  ['a short result below the screen', 700, [100], 'execute_result', 200],
  ['a short result above the screen', -200, [100], 'execute_result', -260],
  ['a tall result', 700, [900], 'execute_result', 700],
  ['a long log', 700, [900, 100], 'stream', 700],
  ['a verdict after a long log', 700, [900, 100], 'execute_result', 1_100],
  ['an error after a long log', 700, [900, 100], 'error', 1_100],
];
for (const [name, top, heights, type, scroll] of RESULTS) {
  test(`${name} moves the notebook by ${scroll} pixels, except in Run All`, async (t) => {
    const { lab, panel, view, box } = await open(t, 'a');
    const outputs = heights.map((height, index) => box(top + index * heights[0], height));
    const cell = {
      node: { querySelectorAll: () => outputs },
      model: { outputs: { get: () => ({ type }) } },
    };
    // No key or click separates the second run from the first.
    for (const expected of [scroll, 0]) {
      view.scrollTop = 0;
      lab.packages.NotebookActions.executionScheduled.emit({ notebook: { parent: panel }, cell });
      await lab.pass(500);
      assert.equal(view.scrollTop, expected);
    }
  });
}

for (const [name, source, top, optionsHeight, resultTop, scroll] of [
  ['a visible prediction', '**Right.**', 100, 200, undefined, 0],
  ['a prediction that ends below the screen', '**Right.**', 500, 200, undefined, 150],
  ['a prediction whose options just fit', '**Right.**', 500, 580, undefined, 500],
  ['a prediction that is taller than the screen', '**Right.**', 500, 700, undefined, 0],
  ["a task's folded answer", 'Show our answer', 500, 200, undefined, 0],
  ['a prediction that fits below a result', '**Right.**', 500, 200, 400, 150],
  ["a prediction that doesn't fit below a result", '**Right.**', 500, 550, 400, 0],
] as const) {
  test(`Shift+Enter onto ${name} moves the notebook by ${scroll} pixels`, async (t) => {
    const { lab, panel, view, box } = await open(t, 'a');
    const node = {
      ...box(top, optionsHeight + 50),
      querySelectorAll: () => [box(top, optionsHeight)],
    };
    panel.cell('a').node = node;
    panel.type('a', source);
    if (resultTop) {
      const cell = { node: { querySelectorAll: () => [box(resultTop, 100)] } };
      lab.packages.NotebookActions.executionScheduled.emit({ notebook: { parent: panel }, cell });
    }
    lab.app.commands.commandExecuted.emit({ id: 'notebook:run-cell-and-select-next' });
    await lab.pass(500);
    assert.equal(view.scrollTop, scroll);
  });
}

/** The question begins 200 pixels above the end of the options. JupyterLab scrolls by `ownScroll` after the command. */
for (const [name, optionsEnd, ownScroll, scroll, isOpen = false] of [
  ['goes back only as far as the question', 900, 850, 700],
  ['stays where JupyterLab stops, if the question is in view there', 900, 500, 500],
  ["doesn't go back if they were already visible", 500, 450, 450],
  ["doesn't go back if the learner has opened one", 900, 850, 850, true],
] as const) {
  test(`Shift+Enter past a prediction's options ${name}`, async (t) => {
    const { lab, panel, view, box } = await open(t, 'ab');
    const [question, options] = [box(optionsEnd - 200, 50), box(optionsEnd - 150, 150)];
    // As in lesson 03, the cell begins with a fold that doesn't belong to the prediction.
    const querySelectorAll = (selector: string) => {
      if (selector.endsWith('[open]')) return isOpen ? [options] : [];
      return selector.endsWith('> details') ? [box(0, 40), options] : [question];
    };
    panel.cell('a').node = { ...box(0, optionsEnd + 50), querySelectorAll };
    panel.type('a', '**Right.**');
    panel.content.activeCellIndex = 1;
    lab.app.commands.commandExecuted.emit({ id: 'notebook:run-cell-and-select-next' });
    view.scrollTop = ownScroll;
    await lab.pass(500);
    assert.equal(view.scrollTop, scroll);
  });
}

test('a reload selects the same cell, and keeps the cursor within its shorter text', async (t) => {
  const panel = await new FakeLab(t, keepCursorOnReload).open('a', [code('mine')]);
  const getCursorPosition = () => ({ line: 5, column: 9 });
  panel.cell('mine').editor = { hasFocus: () => true, getCursorPosition };
  panel.content.update = () => {};
  panel.context.model.fromJSON({ cells: [code('new'), code('mine')] });
  const cursor = await new Promise((setCursorPosition) => {
    const text = { lineCount: 2, getLine: () => 'abc' };
    panel.cell('mine').editor = { ...text, setCursorPosition, focus() {} };
  });
  assert.deepEqual([panel.content.activeCellIndex, cursor], [1, { line: 1, column: 3 }]);
});

for (const hadFocus of [true, false]) {
  test(`a reload in command mode ${hadFocus ? 'returns' : "doesn't take"} the focus`, async (t) => {
    const lab = new FakeLab(t, keepCursorOnReload);
    const { content, context } = await lab.open('a', [code('mine')]);
    const [update, activate] = [t.mock.fn(), t.mock.fn()];
    Object.assign(content, { update, activate, mode: 'edit', node: { contains: () => hadFocus } });
    context.model.fromJSON({ cells: [code('new'), code('mine'), code('below')] });
    await lab.pass();
    assert.equal(update.mock.callCount(), 2, 'The cells are drawn down to the selected cell.');
    assert.deepEqual([content.mode, activate.mock.callCount()], ['command', Number(hadFocus)]);
  });
}

test("a link's anchor is shown, and its cell is selected", async (t) => {
  const { lab, panel, view, node, box } = await open(t, 'abcde', { positions: { a: AT_C } });
  const heading = { ...box(700, 30), getClientRects: () => [{}] };
  Object(globalThis).CSS = { escape: String };
  Object(node).querySelector = (query: string) => (query.includes('"a·b"') ? heading : null);
  for (const cell of panel.content.widgets) cell.node.contains = () => cell.model.id === 'b';
  panel.setFragment('#a%C2%B7b');
  await lab.pass(300);
  assert.deepEqual([view.scrollTop, panel.content.activeCellIndex], [700, 1]);
});

test('an anchor is shown even if its cell is drawn late, and only on request', async (t) => {
  const { lab, panel, view, node, box } = await open(t, 'ab');
  const heading = { ...box(700, 30), getClientRects: () => [{}] };
  let updates = 0;
  panel.content.update = () => (updates += 1);
  Object(globalThis).CSS = { escape: String };
  Object(node).querySelector = () => (updates > 40 ? heading : null);
  for (const cell of panel.content.widgets) cell.node.contains = () => cell.model.id === 'b';
  Object.assign(panel.content.widgets[1].node, box(500, 0));
  panel.setFragment('#late');
  await lab.pass(5_000);
  assert.equal(view.scrollTop, 700);
});

test("the cells of another course's notebook aren't touched", async (t) => {
  const lab = new FakeLab(t, keepPositions);
  const setFragment = t.mock.fn();
  lab.prepare = (panel) => Object.assign(panel, { content: undefined, setFragment });
  (await lab.open('a', [], 'python3')).setFragment('#title');
  assert.deepEqual(setFragment.mock.calls[0].arguments, ['#title']);
});

const press = (key: string) => (lab: FakeLab) =>
  lab.window.dispatchEvent(Object.assign(new Event('keydown'), { key }));

const HOLDS: [name: string, event: (lab: FakeLab, tab: any) => unknown, ending: string][] = [
  ['a key', press('a'), 'ended'],
  ['Shift alone', press('Shift'), 'going on'],
  ['a click', (lab) => lab.send('pointerdown'), 'ended'],
  ['the wheel', (lab) => lab.send('wheel'), 'ended'],
  ['a move to another tab', (lab) => lab.turnTo({}), 'hidden'],
  ['a newer scroll', (_, tab) => void hold(tab, () => 0), 'ended'],
  ['two still seconds', (lab) => lab.pass(1_000), 'ended'],
  [
    'a new height',
    (lab, tab) => {
      tab.content.outerNode.scrollHeight += 1;
      return lab.pass(1_000);
    },
    'going on',
  ],
  [
    'a slow cell',
    (lab, tab) => {
      tab.isRunning = true;
      return lab.pass(5_000);
    },
    'going on',
  ],
];
for (const [name, event, expected] of HOLDS) {
  test(`after ${name}, the extension's scrolling is ${expected}`, async (t) => {
    const { lab, panel } = await open(t, 'a');
    const holding = hold(
      panel,
      () => 0,
      () => panel.isRunning,
    );
    await lab.pass(1_500);
    await event(lab, panel);
    await lab.pass(100);
    assert.equal(await Promise.race([holding, 'going on']), expected);
  });
}
