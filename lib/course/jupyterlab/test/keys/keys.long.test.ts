// Presses keys in JupyterLab's command mode, as a learner does who hasn't clicked into a cell.
import assert from 'node:assert/strict';
import { after, before, beforeEach, describe, test } from 'node:test';
import { manifest } from '../../../../manifest';
import { pressRussianA } from '../../../../site/test/keyboard';
import { needsBrowser } from '../../../../test/needs';
import { JupyterLab } from '../jupyterlab';
import { LAPTOP, Learner } from '../learner';

declare const window: any; // in the page

const fileOf = (number: string) => manifest.find((entry) => entry.number === number)!.file;
const CELLS = {
  'a question': 'md-1-5-is-the-pause-after-the-read-to-blame',
  'an answer': 'ts-answer',
  'a check': 'ts-check-1-5-myordering',
};
const BOARD = 'ts-const-failover-world-master-string-repli';
const STRAY_KEYS = [
  ...'x m r y 1 d,d c,v Shift+M Control+Shift+M Control+Backspace'.split(' '),
  ...'Control+Shift+ArrowUp Control+Shift+ArrowDown Shift+ArrowDown,x'.split(' '),
];

describe('a key in command mode', needsBrowser, () => {
  const lab = new JupyterLab();
  const learner = new Learner(lab);
  const cells = (): Promise<string[]> =>
    lab.page.evaluate(() =>
      [...window.jupyterapp.shell.currentWidget.model.cells].map(
        ({ id, type, sharedModel }) => `${id} ${type} ${sharedModel.getSource()}`,
      ),
    );
  /** Waits until JupyterLab has handled the last key, which may have changed its mode. */
  const press = async (...keys: string[]) => {
    for (const key of keys) {
      await learner.press(key);
      await lab.page.evaluate(() => new Promise(window.requestAnimationFrame));
    }
  };
  const select = async (id: string) => {
    await lab.page.evaluate('jupyterapp.shell.currentWidget.content.deselectAll()');
    // A cell of a tab that has just opened can't take the focus until it has been drawn.
    await learner.until(`${id} has the focus`, async () => {
      await lab.select(id);
      return (await learner.cell(id)).and(lab.page.locator(':focus-within')).isVisible();
    });
    await press('Escape');
  };
  const addOwnCell = async () => {
    await select(CELLS['an answer']);
    await press('b', 'Enter');
    await lab.page.keyboard.type('// mine');
    await press('Escape');
    return (await lab.cellIds()).selected;
  };

  let shipped: string[];
  before(async () => {
    await lab.start(undefined, LAPTOP);
    await lab.command('docmanager:toggle-autosave'); // Each test starts from the shipped file.
  });
  beforeEach(async () => {
    await lab.page.evaluate(() => {
      const tab = window.jupyterapp.shell.currentWidget;
      if (tab?.context) tab.dispose();
    });
    await lab.open(fileOf('1'));
    shipped = await cells();
  });
  after(() => lab.stop());

  // `keys.unit.test.ts` has the rules. This shows that they use JupyterLab's names for the keys.
  test("changes none of the course's cells, and the learner is told why", async () => {
    for (const keys of STRAY_KEYS) {
      // Y converts a cell to code, so it can change only a text.
      await select(CELLS[keys === 'y' ? 'a question' : 'an answer']);
      await press(...keys.split(','));
      assert.deepEqual(await cells(), shipped, keys);
    }
    const notice = lab.page.getByText('That key was ignored').last();
    assert.match(await notice.innerText(), /click it first.*menu\.$/);
  });

  test('changes nothing as part of a line that is typed after Ctrl+Enter', async () => {
    await learner.click(CELLS['an answer']);
    await press('Control+Shift+Minus', 'ControlOrMeta+Enter');
    await lab.page.keyboard.type("const maxDelay = 1000;\nmyOrdering = 'APABBAB';\nconst b");
    await learner.press('Backspace', 'Alt', 'b', 'Enter', 'b');
    await learner.untilStill();
    assert.deepEqual(await cells(), shipped);
    assert.deepEqual(await lab.page.locator('.jp-Dialog').allInnerTexts(), []);
  });

  test('adds only one empty cell as part of a line that begins with A', async () => {
    await select(CELLS['a check']);
    await lab.page.keyboard.type('await sleep(1000);\nawait check();');
    await learner.untilStill();
    const others = (await cells()).filter((cell) => !cell.endsWith(' code '));
    assert.deepEqual([others, (await cells()).length], [shipped, shipped.length + 1]);
    assert.deepEqual(await lab.page.locator('.jp-Dialog').allInnerTexts(), []);
  });

  test("still deletes, restores and converts the learner's own cell", async () => {
    await addOwnCell();
    const withOwn = await cells();
    // Keys as quick as ours would otherwise count as one step for Z.
    await lab.page.evaluate(
      'jupyterapp.shell.currentWidget.model.sharedModel.undoManager.stopCapturing()',
    );
    await press('d', 'd');
    assert.deepEqual(await cells(), shipped);
    await press('z');
    assert.deepEqual(await cells(), withOwn);
    await select(withOwn.find((cell) => cell.endsWith('// mine'))!.split(' ')[0]);
    await press('m');
    assert.ok((await cells()).some((cell) => cell.endsWith('markdown // mine')));
  });

  test("doesn't merge the learner's cell into ours, or remove it from afar", async () => {
    const own = await addOwnCell();
    const withOwn = await cells();
    for (const [id, key] of [
      [own, 'Shift+M'],
      [own, 'Control+Backspace'],
      [CELLS['a check'], 'z'],
    ]) {
      await select(id);
      await press(key);
      assert.deepEqual(await cells(), withOwn, key);
    }
  });

  test("isn't needed to delete one of the course's cells, because the menu does that", async () => {
    await select(CELLS['an answer']);
    await learner.deleteCell();
    assert.equal((await cells()).length, shipped.length - 1);
    await press('z');
    assert.deepEqual(await cells(), shipped);
  });

  test('undoes and redoes a move', async () => {
    await select(CELLS['an answer']);
    await lab.command('notebook:move-cell-down');
    const moved = await cells();
    for (const key of ['z', 'Shift+Z', 'z']) {
      await learner.untilStill();
      await press(key);
      assert.deepEqual(await cells(), key === 'z' ? shipped : moved, key);
    }
  });

  test("makes a board's move straight after Shift+Enter, which still works afterwards", async () => {
    await lab.open(fileOf('09'));
    const before = await cells();
    const result = await learner.run(BOARD);
    const board = result.frameLocator('iframe');
    await board.locator('#X').waitFor();
    await learner.untilStill();
    await press('a', 'x');
    assert.deepEqual(await cells(), before);
    assert.ok(await board.locator('#X').isDisabled());
    await press('Backspace', 'Backspace');
    assert.ok(await board.locator('#undo').isDisabled());
    await pressRussianA(lab.page);
    assert.ok(await board.locator('#undo').isEnabled(), 'A Russian key makes no move.');
    await lab.pressShiftEnter();
  });

  test('makes its move later if the cell is still running or its board is still loading', async () => {
    await lab.open(fileOf('09'));
    const before = await cells();
    await learner.click(BOARD);
    let allowLoading!: () => void;
    const allowed = new Promise<void>((resolve) => (allowLoading = resolve));
    await lab.page.route('**/play.html', (route) => allowed.then(() => route.continue()));
    await press('Shift+Enter', 'a');
    const board = (await learner.untilRun(BOARD)).frameLocator('iframe');
    await press('x');
    allowLoading();
    assert.deepEqual(await cells(), before);
    await board.locator('#X:disabled').waitFor();
    await press('Backspace');
    assert.ok(await board.locator('#undo').isEnabled(), 'Both moves were made.');
    await press('Backspace');
    assert.ok(await board.locator('#undo').isDisabled());
    await lab.pressShiftEnter();
  });
});
