// What is kept and shown when cells are removed. `notebook-file.unit.test.ts` tries the orderings.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { ownFiles } from '../../lease-lab/saving/saving.mjs';
import { FakeLab, httpError, textOf } from '../fake-lab';
import { code, markdown, OWN, type Saved } from '../fake-panel';

const PATH = 'a.ipynb';
const CELLS = [code('a', 'A'), code('b', 'B'), code(OWN, 'own')];
const NEW = '0b5f0c1e';

async function play(t: TestContext, story: string, cells = CELLS, kernelName?: string) {
  const lab = new FakeLab(t, ownFiles);
  const notices = new Set<string>();
  Object.assign(lab.packages.Notification, {
    warning(text: string, { actions, autoClose }: any) {
      assert.equal(autoClose, false);
      assert.ok(text.length <= 140, 'JupyterLab would cut the notice short.');
      assert.ok(actions[0].label in lab.contents.files);
      actions[0].callback();
      assert.deepEqual(lab.executed.pop(), ['docmanager:open', { path: actions[0].label }]);
      const notice = `${text} ${actions[0].label}`;
      notices.add(notice);
      return notice;
    },
    dismiss: (notice: string) => notices.delete(notice),
  });
  const panel = await lab.open(PATH, cells, kernelName);
  const { contents } = lab;
  const save = contents.save.bind(contents);
  const steps: Record<string, () => unknown> = {
    type: () => panel.type('a', 'Amine'),
    'type below': () => panel.type('b', 'Bmine'),
    remove: () => panel.splice(0, 1),
    'remove two': () => panel.splice(0, 2),
    'remove own': () => panel.splice(2, 1),
    restore: () => panel.splice(0, 0, CELLS[0]),
    'restore the second': () => panel.splice(0, 0, CELLS[1]),
    'paste at the end': () => panel.splice(2, 0, code(NEW, 'A')),
    paste: () => panel.splice(1, 0, code(NEW, 'A')),
    move: () => panel.splice(0, 2, CELLS[1], CELLS[0]),
    'undo the move': () => {
      panel.context.model.sharedModel.undoManager.undoing = true;
      panel.splice(0, 2, CELLS[0], CELLS[1]);
    },
    convert: () => panel.splice(0, 1, markdown('a', 'A')),
    merge: () => panel.splice(0, 2, code(NEW, 'AB')),
    split: () => panel.splice(0, 1, code(NEW, 'A'), code('a', 'mine')),
    erase: () => panel.type('a', '-'),
    wait: () => lab.pass(2_000),
    save: () => panel.context.save().catch(() => {}),
    focus: () => lab.send('focus'),
    'autosave off': () => (lab.autosaves = false),
    'foreign edit': () => (contents.files[PATH] = textOf([code('c', 'theirs')])),
    'delete the copy': () => delete contents.files[Object.keys(contents.files)[1]],
    'edit the copy': () => (contents.files[Object.keys(contents.files)[1]] = textOf([CELLS[2]])),
    'copies fail': () =>
      (contents.save = (path, file) =>
        path === PATH ? save(path, file) : Promise.reject(httpError(500))),
    repair: () => (contents.save = save),
  };
  for (const step of `${story}, wait`.split(', ')) await steps[step]();
  const files = Object.values(contents.files).map((text) =>
    JSON.parse(text)
      .cells.map(({ source }: Saved) => source)
      .join(' '),
  );
  const banner = panel.node.firstChild?.firstChild.textContent ?? [];
  return { files: files.join(' | '), shown: [...notices].concat(banner).join('\n') };
}

const REMOVED =
  /^One of the course's cells was removed.*Undo Cell Operation.* a\.kept-[\d-]+\.ipynb$/;
const FAILED = /^Your latest edits aren't saved/;

/** The notebook's file comes first, and then its copies. */
const ENDINGS: [story: string, files: string, shown?: RegExp][] = [
  ['type, remove', 'B own | Amine B own', REMOVED],
  ['merge', 'AB own | A B own', REMOVED],
  ['type, split', 'A mine B own | Amine B own', /was changed.*Undo/],
  ['move, type, undo the move', 'A B own | B Amine own', /was changed.*Redo/],
  ['remove, restore', 'A B own | A B own'],
  ['remove, wait, restore', 'A B own | A B own'],
  ['remove, wait, paste', 'B A own | A B own'],
  ['remove, wait, paste at the end', 'B own A | A B own'],
  ['remove, wait, remove', 'own | A B own', REMOVED],
  ['remove two, wait, restore', 'A own | A B own', REMOVED],
  ['remove, wait, remove, wait, restore the second', 'B own | A B own', REMOVED],
  ['remove, restore, wait, type below, remove two', 'own | A B own | A Bmine own', REMOVED],
  ['remove, type below, remove', 'own | A B own | Bmine own', /removed.*\n.*removed/],
  ['remove, wait, delete the copy, remove', 'own | A B own', REMOVED],
  ['remove, wait, edit the copy, remove', 'own | own | A B own', /removed/],
  ['foreign edit, focus, wait, remove', ' | theirs', REMOVED],
  ['foreign edit, type, remove', 'theirs | Amine B own | B own', /removed.*\n.*Which version/],

  ['autosave off, type, remove', 'A B own | Amine B own', REMOVED],
  ['autosave off, type, remove, save', 'B own | Amine B own', REMOVED],
  ['copies fail, type, remove, save', 'A B own', FAILED],
  ['copies fail, type, remove, wait, repair', 'B own | Amine B own', REMOVED],
  ['copies fail, remove, restore, wait, repair', 'A B own | A B own'],
  ['autosave off, copies fail, remove', 'A B own', FAILED],
  ['autosave off, copies fail, remove, wait, repair, save', 'B own | A B own', REMOVED],

  ['move', 'B A own'],
  ['move, undo the move', 'A B own'],
  ['convert', 'A B own'],
  ['erase', '- B own'],
  ['remove own', 'A B'],
  ['foreign edit, focus, wait, paste', 'theirs A'],
];
for (const [story, files, shown = /^$/] of ENDINGS) {
  test(`after "${story}", the files are ${files}`, async (t) => {
    const ending = await play(t, story);
    assert.equal(ending.files, files);
    assert.match(ending.shown, shown);
  });
}

const ANSWER_REMOVED =
  /^A cell with an answer was removed.*Undo Cell Operation.* a\.kept-[\d-]+\.ipynb$/;
const ANSWER = code(NEW, 'const mine = 1;');
const CHECK = code('b', "await check('1.5', mine)");
for (const [name, cells, shown] of [
  ['an answer that was pasted from a copy', [ANSWER, CHECK], ANSWER_REMOVED],
  [
    'a task that was pasted from a copy',
    [code(NEW, 'function f() {} await checkToken(f)'), CHECK],
    ANSWER_REMOVED,
  ],
  [
    'an answer that a note quotes',
    [ANSWER, markdown(OWN, `${ANSWER.source} Why?`), CHECK],
    ANSWER_REMOVED,
  ],
  ["an experiment with an answer's name", [ANSWER, code('a', 'const mine = 2;'), CHECK], /^$/],
] as const) {
  test(`removing ${name} ${shown === ANSWER_REMOVED ? 'makes a' : 'makes no'} copy`, async (t) =>
    assert.match((await play(t, 'remove', [...cells])).shown, shown));
}

test("another course's notebook gets no copy", async (t) =>
  assert.deepEqual(await play(t, 'remove', CELLS, 'python3'), { files: 'A B own', shown: '' }));

test('a notebook whose format has no ids gets no copy', async (t) => {
  const cells = CELLS.map(({ cell_type, source }) => ({ cell_type, source }) as Saved);
  assert.deepEqual(await play(t, 'remove', cells), { files: 'B own', shown: '' });
});
