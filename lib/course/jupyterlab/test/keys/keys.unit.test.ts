import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { lettersOf as lettersInGame } from '../../../../site/client/game/letters';
import { lettersOf } from '../../lease-lab/keys/boards.mjs';
import { judgeKey, runsCell } from '../../lease-lab/keys/key-rules.mjs';
import { guardCells } from '../../lease-lab/keys/keys.mjs';
import { FakeLab } from '../fake-lab';
import { code, OWN } from '../fake-panel';

function eventOf(keystroke: string) {
  const parts = keystroke.split(' ');
  const [shiftKey, ctrlKey, altKey, metaKey] = ['Shift', 'Ctrl', 'Alt', 'Cmd'].map((name) =>
    parts.includes(name),
  );
  return { key: parts.at(-1)!.replace('Space', ' '), shiftKey, ctrlKey, altKey, metaKey };
}

/** @param layout has c for each of the course's cells and l for each of the learner's, in capitals if the cell is selected */
function judge(keystroke: string, layout: string, facts: object = {}): string {
  const cells = [...layout].map((letter) => ({ letter, id: /l/i.test(letter) ? OWN : 'ts-a' }));
  const selected = cells.filter(({ letter }) => /[CL]/.test(letter));
  const undo = { undoRemovesCell: false, redoRemovesCell: false };
  return judgeKey(
    { event: eventOf(keystroke), keystroke, hasShortcut: true, sinceTakenMs: Infinity, ...facts },
    { cells, selected, activeIndex: cells.indexOf(selected[0]), ...undo, ...facts },
  );
}

const CHANGING = [
  ...'XCDYMR123456',
  ...'Shift A,Shift B,Ctrl Shift ArrowUp,Ctrl Shift ArrowDown,Ctrl Shift -'.split(','),
];
const MERGING_BELOW = ['Shift M', 'Ctrl Shift M'];
const TYPING = ['A', 'Shift A', '0', 'Space', 'Enter', 'Backspace', 'Ctrl Alt @'];
const RUNNING = ['Shift Enter', 'Ctrl Enter', 'Cmd Enter', 'Alt Enter'];

const CASES: [keystrokes: string[], layouts: string, decision: string, facts?: object][] = [
  [CHANGING, 'C lCl LC CL', 'refuse'],
  [CHANGING, 'cLc cLLc L', 'allow'],
  [MERGING_BELOW, 'lLc lCl LCl lC', 'refuse'],
  [MERGING_BELOW, 'cLl cL cLLc', 'allow'],
  [['Ctrl Backspace'], 'cLl lCl lLC', 'refuse'],
  [['Ctrl Backspace'], 'lLc Lc cLLc', 'allow'],
  [['A', 'B', 'V', 'Z', 'Shift Z', 'Enter', 'ArrowDown', ...RUNNING], 'C', 'allow'],
  [['Z'], 'Cl', 'refuse', { undoRemovesCell: true }],
  [['Z'], 'cL', 'allow', { undoRemovesCell: true }],
  [['Z'], 'Cl', 'allow', { redoRemovesCell: true }],
  [['Shift Z'], 'Cl', 'refuse', { redoRemovesCell: true }],
  [['Shift Z'], 'Cl', 'allow', { undoRemovesCell: true }],
  [['W', 'Shift W', 'Ctrl Alt @'], 'C cL', 'refuse', { hasShortcut: false }],
  [['Space', 'Ctrl W', 'Alt W', 'Cmd W', 'F5'], 'C', 'allow', { hasShortcut: false }],
  [['W'], 'lL', 'allow', { hasShortcut: false, sinceTakenMs: 0 }],
  [TYPING, 'C cL', 'refuse silently', { sinceTakenMs: 999 }],
  [TYPING, 'cL', 'allow', { sinceTakenMs: 1_000 }],
  [['Escape', 'ArrowDown', 'Ctrl S', ...RUNNING], 'C', 'allow', { sinceTakenMs: 0 }],
];

for (const [keystrokes, layouts, decision, facts = {}] of CASES) {
  test(`${keystrokes} on ${layouts} with ${JSON.stringify(facts)}: ${decision}`, () => {
    for (const layout of layouts.split(' ')) {
      for (const key of keystrokes) {
        assert.equal(judge(key, layout, facts), decision, `${key} on ${layout}`);
      }
    }
  });
}

async function openGuarded(t: TestContext, kernelName?: string) {
  const lab = new FakeLab(t, guardCells);
  lab.app.commands.keyBindings = [...'ABXZ', 'Shift Z'].map((key) => ({ keys: [key] }));
  lab.packages.CommandRegistry = { keystrokeForKeydownEvent: (event: any) => event.keystroke };
  const panel = await lab.open('a.ipynb', [code('a'), code('b'), code(OWN)], kernelName);
  panel.content.outerNode = { getBoundingClientRect: () => ({ top: 0, bottom: 100 }) };
  function isTaken(keystroke: string, mode = 'command'): boolean {
    const event = Object.defineProperties(new Event('keydown', { cancelable: true }), {
      target: { value: { matches: () => mode === 'command', closest: () => true } },
      timeStamp: { value: Date.now() },
    });
    return !lab.window.dispatchEvent(Object.assign(event, eventOf(keystroke), { keystroke }));
  }
  return { lab, panel, isTaken };
}

test('a stray line brings one notice, and ends with Escape, a click or a pause', async (t) => {
  const { lab, isTaken } = await openGuarded(t);
  const endings = [() => isTaken('Escape'), () => lab.send('pointerdown'), () => lab.pass(1_000)];
  for (const end of endings) {
    for (const key of 'XAB') {
      await lab.pass(600);
      assert.ok(isTaken(key), key);
    }
    await end();
    assert.equal(isTaken('A'), false);
  }
  assert.equal(lab.notices.length, 1);
  await lab.pass(8_000);
  isTaken('X');
  assert.equal(lab.notices.length, 2);
});

test('in an editor, only the key that splits the cell is refused', async (t) => {
  const { isTaken } = await openGuarded(t);
  assert.deepEqual([isTaken('X', 'edit'), isTaken('Ctrl Shift -', 'edit')], [false, true]);
});

test("another course's notebook gets every key", async (t) => {
  assert.equal((await openGuarded(t, 'python3')).isTaken('X'), false);
});

for (const [key, stack] of Object.entries({ Z: 'undoStack', 'Shift Z': 'redoStack' })) {
  test(`${key} is refused only if the latest step inserted one of the cells`, async (t) => {
    const { panel, isTaken } = await openGuarded(t);
    // The cells have the clocks 0 to 2.
    const taken = [-1, 2, 3].map((clock) => {
      const clients = new Map([[1, [{ clock, len: 1 }]]]);
      panel.context.model.sharedModel.undoManager[stack].push({ insertions: { clients } });
      isTaken('Escape');
      return isTaken(key);
    });
    assert.deepEqual(taken, [false, true, false]);
  });

  test(`${key} reverses a move, unless that would lose text that was typed since`, async (t) => {
    const { panel, isTaken } = await openGuarded(t);
    const { undoManager } = panel.context.model.sharedModel;
    undoManager.undoing = stack === 'redoStack';
    undoManager[stack].push({ insertions: { clients: new Map([[1, [{ clock: 100, len: 1 }]]]) } });
    panel.splice(0, 2, code('b'), code('a'));
    panel.type('a', 'in another cell');
    assert.equal(isTaken(key), false);
    panel.type('b', 'in the moved cell');
    assert.equal(isTaken(key), true);
  });
}

/** Gives a cell a board with the move A, and returns the list of its buttons that have been pressed. */
function addBoard(cell: any, top = 0): string[] {
  const pressed: string[] = [];
  const getElementById = (id: string) =>
    ['A', 'undo'].includes(id) ? { click: () => pressed.push(id) } : null;
  cell.saved.outputs = [{ html: 'data-game' }];
  cell.node.querySelector = () => ({
    getBoundingClientRect: () => ({ top, bottom: top + 50 }),
    contentDocument: { getElementById, querySelector: () => true },
  });
  return pressed;
}

for (const [name, selected, top, expected] of [
  ['in the selected cell', 0, 0, ['A', 'undo']],
  ['in the cell above', 1, 0, ['A', 'undo']],
  ['two cells above', 2, 0, []],
  ['above the screen', 1, -60, []],
  ['below the screen', 0, 110, []],
] as const) {
  test(`a board ${name} gets ${expected.length} of the keys`, async (t) => {
    const { panel, isTaken } = await openGuarded(t);
    const pressed = addBoard(panel.cell('a'), top);
    panel.content.activeCellIndex = selected;
    for (const key of ['a', 'Ctrl a', 'Cmd a', 'Alt a', 'q', 'Backspace']) isTaken(key);
    assert.deepEqual(pressed, expected);
  });
}

test("keys wait for a running cell's new board, however long the cell takes", async (t) => {
  const { lab, panel, isTaken } = await openGuarded(t);
  const cell = panel.cell('a');
  const onOld = addBoard(cell);
  isTaken('Shift Enter');
  cell.model.executionState = 'running';
  assert.ok(isTaken('A') && isTaken('Backspace'));
  await lab.pass(20_000);
  const onNew = addBoard(cell);
  cell.model.executionState = 'idle';
  await lab.pass(100);
  isTaken('A');
  assert.deepEqual([onOld, onNew], [[], ['A', 'undo', 'A']]);
});

for (const [layout, key, keyCode, letters] of [
  ['Russian', 'ф', 65, 'фФaA'],
  ['Russian', 'Ф', 65, 'ФфAa'],
  ['Russian', 'ж', 186, 'жЖ'],
  ['Hebrew', 'ש', 65, 'שaA'],
  ['AZERTY', 'q', 81, 'qQ'],
  ['Dvorak', 'x', 66, 'xX'],
  ['Dvorak', ',', 87, ','],
  ['BÉPO', 'é', 87, 'éÉ'],
] as const) {
  test(`on a board, the ${layout} key ${key} stands for ${letters}`, () => {
    for (const rule of [lettersOf, lettersInGame]) {
      assert.equal([...new Set(rule({ key, keyCode }))].join(''), letters);
    }
  });
}

test('the focus returns to the notebook after a move', async (t) => {
  const { panel, isTaken } = await openGuarded(t);
  const events = addBoard(panel.cell('a'));
  Object(globalThis).document.activeElement = { focus: () => events.push('focus') };
  assert.ok(isTaken('A'));
  assert.deepEqual(events, ['A', 'focus']);
});

test('Enter runs a cell with Shift, Ctrl or Cmd', () => {
  const keystrokes = ['Shift Enter', 'Ctrl Enter', 'Cmd Enter', 'Enter', 'Shift A'];
  assert.deepEqual(keystrokes.map(eventOf).map(runsCell), [true, true, true, false, false]);
});
