// What the learner sees of saving. `notebook-file.unit.test.ts` tries the orderings of its requests.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { bannerText } from '../../lease-lab/saving/banner.mjs';
import type { Status } from '../../lease-lab/saving/saving-ports';
import { ownFiles } from '../../lease-lab/saving/saving.mjs';
import { isNotebook, typedIn, workIn } from '../../lease-lab/saving/work.mjs';
import { FakeLab, httpError, textOf } from '../fake-lab';
import { code, element } from '../fake-panel';

const PATH = 'a.ipynb';
const FULL = httpError(500, 'No space left');
const OFFLINE = new TypeError('Failed to fetch');
const LOGGED_OUT = httpError(403, 'Forbidden');
const HUB = 'http://127.0.0.1:8000/user/ada/lab';

const BANNERS: [
  Omit<Status, 'differsFromFile'>,
  autosaves: boolean,
  text: RegExp,
  address?: string,
][] = [
  [{ state: 'saved' }, true, /^$/],
  [{ state: 'edited' }, false, /^$/],
  [{ state: 'saving' }, true, /^$/],
  [{ state: 'loading', copyPath: 'copy' }, true, /^$/],
  [{ state: 'conflict', copyPath: 'copy' }, true, /now saves to copy\. Which version/],
  [{ state: 'failed', error: FULL }, true, /No space left.*fix the cause.*keeps trying/],
  [{ state: 'failed', error: FULL, copyPath: 'copy' }, false, /aren't saved.*Then save again/],
  [
    { state: 'failed', error: OFFLINE },
    true,
    /can't be reached.*"npm start -- --port 8890".*copy your/,
  ],
  [{ state: 'failed', error: OFFLINE }, true, /start the server again\. /, HUB],
  [{ state: 'failed', error: LOGGED_OUT }, true, /login.*address that "npm start" printed/],
  [{ state: 'failed', error: LOGGED_OUT }, true, /log in again in another tab/, HUB],
  [{ state: 'failed', error: httpError(403, 'Permission denied') }, true, /denied.*fix the cause/],
];
for (const [status, autosaves, text, address = 'http://127.0.0.1:8890/lab'] of BANNERS) {
  test(`the banner in the state ${status.state} matches ${text}`, () => {
    Object(globalThis).location = new URL(address);
    assert.match(bannerText({ ...status, differsFromFile: true }, autosaves) ?? '', text);
  });
}

/** Opens a notebook whose cell has the text `old`, and performs the steps of a story. */
async function play(t: TestContext, story: string) {
  const lab = new FakeLab(t, ownFiles);
  const { contents } = lab;
  const downloads: string[] = [];
  lab.prepare = ({ context }) => {
    context.restoreCheckpoint = async () => (contents.files[PATH] = textOf([code('a', 'first')]));
    context.download = async () => downloads.push(JSON.parse(contents.files[PATH]).cells[0].source);
  };
  const panel = await lab.open(PATH, [code('a', 'old')]);
  const { context, node } = panel;
  const click = (label: RegExp) =>
    node.firstChild.children.findLast((each: any) => label.test(each.textContent)).onclick();
  const steps: Record<string, () => unknown> = {
    type: () => panel.type('a', 'mine'),
    retype: () => panel.type('a', 'later'),
    wait: () => lab.pass(1_000),
    'wait long': () => lab.pass(12_000),
    blur: () => lab.send('blur'),
    focus: () => lab.send('focus'),
    'switch tabs': () => lab.turnTo({}),
    'run a cell': () => (panel.cell('a').model.executionState = 'running'),
    'autosave off': () => (lab.autosaves = false),
    'foreign edit': () => (contents.files[PATH] = textOf([code('a', 'theirs')])),
    'foreign edit before the write': () => {
      const save = (path: string, file: object) => {
        steps['foreign edit']();
        return contents.save(path, file);
      };
      t.mock.method(contents, 'save', save, { times: 1 });
    },
    'delete the file': () => delete contents.files[PATH],
    'writes fail': () => t.mock.method(contents, 'save', () => Promise.reject(FULL)),
    'reads fail': () => t.mock.method(contents, 'get', () => Promise.reject(httpError(503))),
    'reads hang': () => t.mock.method(contents, 'get', () => new Promise(() => {})),
    'a write takes 40 s': () => {
      // Like a hub's server, this write compares no hash.
      const save = async (path: string, file: object) => {
        await new Promise((resolve) => setTimeout(resolve, 40_000));
        return contents.save(path, { ...file, expected_hash: undefined });
      };
      t.mock.method(contents, 'save', save, { times: 1 });
    },
    'wait 35 s': () => lab.pass(35_000),
    truncate: () => (contents.files[PATH] = '{\n "cells": [\n  {\n  }'),
    'failed merge': () => (contents.files[PATH] = '{\n<<<<<<< HEAD\n}\n'),
    'plain text': () => (contents.files[PATH] = 'My notes'),
    repair: () => t.mock.restoreAll(),
    'use the file': () => click(/^Load the version on disk/),
    'use the tab': () => click(/^Keep this tab/),
    revert: () => context.revert(),
    checkpoint: () => context.restoreCheckpoint(),
    download: () => context.download(),
    discard: () => panel.close(),
    // JupyterLab closes the tab if the save resolves, and shows a dialog for any other kind of error.
    'close with Save': () =>
      context.save().then(panel.close, ({ name }: Error) => assert.equal(name, 'ModalCancelError')),
  };
  context.model.sharedModel.undoManager.undoStack.push('an earlier step');
  for (const step of story.split(', ')) {
    await steps[step]();
    await lab.pass();
  }
  return { lab, panel, downloads };
}

const CONFLICT = 'foreign edit, type, wait';

/** A star marks a tab as unsaved. The notebook's file comes first, and then its copies. */
const ENDINGS: [story: string, tab: string, files: string, banner?: RegExp][] = [
  ['type', 'mine*', 'old'],
  ['type, wait', 'mine', 'mine'],
  ['type, wait, retype, wait', 'later', 'later'],
  ['type, blur', 'mine', 'mine'],
  ['type, switch tabs', 'mine', 'mine'],
  ['autosave off, type, blur, wait', 'mine*', 'old'],
  ['delete the file, type, wait', 'mine', 'mine'],
  ['type, revert', 'old', 'old mine'],
  ['type, wait, revert', 'mine', 'mine'],
  ['type, wait, checkpoint', 'mine', 'first mine'],

  ['foreign edit, focus', 'theirs', 'theirs'],
  ['foreign edit, switch tabs', 'theirs', 'theirs'],
  ['focus, foreign edit, wait', 'theirs', 'theirs'],
  ['foreign edit, focus, type, wait', 'mine', 'mine'],
  ['foreign edit, run a cell, focus', 'old', 'theirs'],
  ['autosave off, type, foreign edit, focus', 'mine*', 'theirs'],

  [CONFLICT, 'mine*', 'theirs mine', /saves to a\.kept-\d{4}-\d\d-\d\d-\d{6}\.ipynb/],
  ['foreign edit before the write, type, wait', 'mine*', 'theirs mine', /Which version/],
  [`${CONFLICT}, focus, switch tabs, wait`, 'mine*', 'theirs mine', /Which version/],
  [`${CONFLICT}, retype, wait`, 'later*', 'theirs later', /Which version/],
  [`${CONFLICT}, use the file`, 'theirs', 'theirs mine'],
  [`${CONFLICT}, retype, use the file`, 'theirs', 'theirs later'],
  [`${CONFLICT}, use the tab`, 'mine', 'mine mine theirs'],
  [`${CONFLICT}, delete the file, use the tab`, 'mine', 'mine mine'],
  [`${CONFLICT}, writes fail, use the tab`, 'mine*', 'theirs mine', /Which version/],
  [`${CONFLICT}, writes fail, retype, use the file`, 'later*', 'theirs mine', /No space/],

  ['writes fail, type, wait', 'mine*', 'old', /No space.*keeps trying/],
  ['writes fail, type, wait long, repair, wait', 'mine', 'mine'],
  ['reads fail, type, wait', 'mine*', 'old', /reported an error/],
  ['reads hang, type, wait long', 'mine*', 'old', /can't be reached/],
  ['reads hang, type, wait long, repair, wait long', 'mine', 'mine'],
  ['a write takes 40 s, type, wait 35 s', 'mine*', 'old', /can't be reached/],
  ['a write takes 40 s, type, wait, retype, wait 35 s, wait long', 'later', 'later'],
  ['writes fail, type, wait, truncate, repair, wait', 'mine', 'mine'],
  ['writes fail, type, wait, failed merge, repair, wait', 'mine*', 'damaged mine', /Which version/],
  ['writes fail, type, wait, plain text, repair, wait', 'mine*', 'damaged mine', /Which version/],
  ['truncate, type, wait', 'mine*', 'damaged mine', /Which version/],

  ['type, discard, wait', 'closed', 'old'],
  ['autosave off, type, close with Save', 'closed', 'mine'],
  ['autosave off, writes fail, type, close with Save', 'mine*', 'old', /No space.*save again/],
  ['writes fail, type, wait, repair, close with Save', 'closed', 'mine'],
  ['foreign edit, type, close with Save', 'mine*', 'theirs mine', /Which version/],
];

for (const [story, tab, files, banner = /^$/] of ENDINGS) {
  test(`after "${story}", the tab is ${tab} and the files are ${files}`, async (t) => {
    const { lab, panel } = await play(t, story);
    const shown = panel.cell('a').saved.source + (panel.context.model.dirty ? '*' : '');
    assert.equal(panel.isDisposed ? 'closed' : shown, tab);
    const saved = Object.values(lab.contents.files).map((text) =>
      isNotebook(text) ? JSON.parse(text).cells[0].source : 'damaged',
    );
    assert.equal(saved.join(' '), files);
    const [text, ...buttons] = panel.node.firstChild?.children ?? [{ textContent: '' }];
    assert.match(text.textContent, banner);
    assert.equal(buttons.length, text.textContent.includes('Which version') ? 2 : 0);
  });
}

const NOTICES: Record<string, RegExp> = {
  'type, switch tabs': /^$/,
  'type, wait, revert': /^$/,
  'writes fail, type, wait': /^$/,
  'writes fail, type, switch tabs, wait long': /^a\.ipynb isn't being saved.*$/,
  'foreign edit, type, switch tabs': /^a\.ipynb isn't being saved/,
  [`${CONFLICT}, use the file`]: /^The notebook's other version is kept as a\.kept-/,
  [`${CONFLICT}, use the tab`]: /^The notebook's other version is kept as a\.kept-/,
  [`${CONFLICT}, writes fail, use the tab`]: /couldn't be replaced.*No space left/,
};
for (const [story, notice] of Object.entries(NOTICES)) {
  test(`after "${story}", the notices match ${notice}`, async (t) =>
    assert.match((await play(t, story)).lab.notices.join('\n'), notice));
}

test("a reload can't be undone", async (t) => {
  const { panel } = await play(t, 'foreign edit, focus');
  assert.deepEqual(panel.context.model.sharedModel.undoManager.undoStack, []);
});

test('a removal can still be undone after a return to an unchanged file', async (t) => {
  const { panel } = await play(t, 'focus');
  assert.deepEqual(panel.context.model.sharedModel.undoManager.undoStack, ['an earlier step']);
});

test("saving one notebook doesn't remove another notebook's banner", async (t) => {
  const { lab, panel } = await play(t, CONFLICT);
  (await lab.open('b.ipynb', [code('a', 'old')])).type('a', 'other');
  await lab.pass(1_000);
  assert.match(lab.contents.files['b.ipynb'], /other/);
  assert.match(panel.node.firstChild.firstChild.textContent, /Which version/);
});

for (const [path, isGuarded] of Object.entries({ 'v1.2/a.ipynb': true, a: true, 'a.md': false })) {
  test(`a notebook at ${path} ${isGuarded ? 'saves a conflict to a copy' : 'is left to JupyterLab'}`, async (t) => {
    const lab = new FakeLab(t, ownFiles);
    const panel = await lab.open(path, [code('a', 'old')]);
    const [mine, theirs] = ['mine', 'theirs'].map((source) => textOf([code('a', source)]));
    lab.contents.files[path] = theirs;
    panel.type('a', 'mine');
    await lab.pass(1_000);
    assert.deepEqual(Object.values(lab.contents.files), isGuarded ? [theirs, mine] : [theirs]);
  });
}

test('a tab that is discarded while its save reads the file writes nothing', async (t) => {
  const { lab, panel } = await play(t, 'type');
  const get = lab.contents.get.bind(lab.contents);
  lab.contents.get = (...args) => get(...args).finally(panel.close);
  await panel.context.save();
  assert.deepEqual(lab.contents.files, { [PATH]: textOf([code('a', 'old')]) });
});

test('a notebook is left to JupyterLab until it has one of our kernels', async (t) => {
  const lab = new FakeLab(t, ownFiles);
  const panel = await lab.open(PATH, [code('a', 'old')], 'python3');
  panel.type('a', 'mine');
  await lab.pass(1_000);
  assert.match(lab.contents.files[PATH], /old/);
  panel.context.model.defaultKernelName = 'plain-tslab';
  panel.context.model.metadataChanged.emit();
  await lab.pass(1_000);
  assert.match(lab.contents.files[PATH], /mine/);
});

test('a collaborative notebook is left to its server', async (t) => {
  const lab = new FakeLab(t, ownFiles);
  lab.prepare = ({ context }) => (context.model.collaborative = true);
  assert.equal((await lab.open(PATH, [])).context.save, undefined);
});

test('a second view of a notebook causes no conflict', async (t) => {
  const { lab, panel } = await play(t, 'type, wait');
  await lab.show({ ...panel, node: element() });
  panel.type('a', 'later');
  await lab.pass(1_000);
  assert.deepEqual(lab.contents.files, { [PATH]: textOf([code('a', 'later')]) });
});

for (const [story, expected] of Object.entries({
  type: 'started,completed',
  'writes fail, type': 'started,failed',
  'foreign edit, type': 'started,failed',
})) {
  test(`after "${story}", the status bar is told ${expected}`, async (t) => {
    const { lab, panel } = await play(t, story);
    const states: string[] = [];
    panel.context.saveState.connect((_: unknown, state: string) => states.push(state));
    await lab.pass(3_000);
    assert.equal(states.join(), expected);
  });
}

test("a conflict's banner isn't redrawn, and its copy is named by the local time", async (t) => {
  t.mock.method(Date.prototype, 'getTimezoneOffset', () => -120);
  const { lab, panel } = await play(t, CONFLICT);
  const banner = panel.node.firstChild;
  assert.match(banner.firstChild.textContent, /-020001\.ipynb/);
  panel.type('a', 'later');
  await lab.pass(1_000);
  assert.equal(panel.node.firstChild, banner);
});

test('a write is recognised after the server has split its text into lines', () => {
  const stored = JSON.stringify({ cells: [{ source: ['a\n', 'b'] }] });
  assert.equal(typedIn(stored), typedIn({ cells: [{ source: 'a\nb' }] }));
});

const CHART = { 'application/vnd.vegalite.v5+json': {} };
for (const [before, after, isWork] of [
  [{}, { collapsed: true, scrolled: true, trusted: true, jupyter: {} }, false],
  [{}, { display_name: 'a', language_info: {}, 'jp-MarkdownHeadingCollapsed': true }, false],
  [{ a: 1, b: 2 }, { b: 2, a: 1 }, false],
  [CHART, { 'image/png': '', ...CHART }, false],
  [{}, { 'image/png': '' }, true],
  [CHART, { 'text/plain': '', ...CHART }, true],
  [{ execution_count: 1 }, { execution_count: null }, true],
  [{ outputs: [] }, { outputs: [{}] }, true],
  [{ metadata: {} }, { metadata: { lease_lab: {} } }, true],
] as const) {
  test(`a change to ${JSON.stringify(after)} is ${isWork ? 'saved' : 'incidental'}`, () => {
    const [old, now] = [before, after].map((cell) => workIn({ cells: [{ source: '', ...cell }] }));
    assert.equal(old !== now, isWork);
  });
}

for (const [story, downloaded, warns] of [
  ['download', 'old', false],
  ['type, download', 'mine', false],
  ['autosave off, download', 'old', false],
  ['autosave off, type, download', 'old', true],
  ['writes fail, type, download', 'old', true],
  [`${CONFLICT}, download`, 'theirs', true],
] as const) {
  test(`after "${story}", the download has "${downloaded}" and ${warns ? 'a' : 'no'} warning`, async (t) => {
    const { lab, downloads } = await play(t, story);
    assert.deepEqual(downloads, [downloaded]);
    assert.equal(lab.notices.join().includes('download lacks'), warns);
  });
}
