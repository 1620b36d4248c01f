// Tests the code that saves notebooks with the course's own `race`. One search can't play everything
// at once, so small stories are searched completely, and a combined story only partly.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NotebookFile } from '../../lease-lab/saving/notebook-file.mjs';
import {
  editor,
  editorOfCopy,
  learner,
  newScreen,
  PATH,
  raceSaving,
  reset,
  Server,
  type Story,
  tabFor,
  textOf,
} from './saving-model';

const STORIES: Record<string, Story> = {
  'typing during a save': { clients: { A: learner(['type', 'type']) }, endsSaved: true },
  'a failed request': { clients: { A: learner(['type']) }, faults: { lost: 1 }, endsSaved: true },
  'typing during a reload': { clients: { A: learner(['focus', 'type']), E: editor } },
  'a reset': { clients: { A: learner(['type', 'focus']), R: reset } },
  'a second window': {
    clients: { A: learner(['type']), B: learner(['focus', 'type']) },
    merge: true,
  },
  'a different choice in each window': {
    clients: { A: learner(['type'], 'useTab'), B: learner(['type'], 'useFile') },
    merge: true,
  },
  "keeping the tab's version": {
    clients: { A: learner(['type'], 'useTab'), E: editor },
    endsSaved: true,
  },
  'typing while the version on disk is loaded': {
    clients: { A: learner(['type', 'type'], 'useFile'), E: editor },
    endsSaved: true,
  },
  "an edit in a conflict's copy": { clients: { A: learner(['type', 'type']), E: editorOfCopy } },
  'two removals': {
    clients: { A: learner(['type', 'remove', 'type', 'remove']) },
    upTo: 2,
    endsSaved: true,
  },
  'a removal and a failed request': {
    clients: { A: learner(['type', 'remove']) },
    faults: { lost: 1 },
    upTo: 2,
    endsSaved: true,
  },
  'a removal during a reload': {
    clients: { A: learner(['focus', 'type', 'remove']), E: editor },
    upTo: 2,
  },
  'a rename': { clients: { A: learner(['type', 'rename']), E: editor } },
  'a return to a checkpoint': { clients: { A: learner(['type', 'checkpoint']) } },
  'everything together, and one preemption or fault': {
    clients: {
      A: learner(['type', 'rename', 'focus'], 'useTab'),
      B: learner(['type', 'focus'], 'useFile'),
      R: reset,
    },
    faults: { lost: 1 },
    upTo: 1,
  },
};

for (const [name, story] of Object.entries(STORIES)) {
  test(`no text is lost with ${name}`, async () => {
    const { ok, counterexample, stoppedBy } = await raceSaving(story);
    assert.ok(ok, counterexample?.ordering ?? stoppedBy);
  });
}

test("two windows can lose text if the server doesn't check writes, as the hub's manual says", async () => {
  const clients = { A: learner(['type']), B: learner(['type']) };
  assert.ok((await raceSaving({ clients, isHub: true })).counterexample);
});

function open(source = '') {
  const [server, screen] = [new Server(), { ...newScreen(), source }];
  const loaded = { version: textOf(''), isEdited: source !== '' };
  return { server, screen, file: new NotebookFile(tabFor(screen), server, loaded) };
}

test('text that was typed before the notebook had an owner is saved', async () => {
  const { server, file } = open('early');
  await file.autosave();
  assert.deepEqual(server.files, { [PATH]: textOf('early') });
});

test('a tab counts as unsaved until the copy of a removed cell has been written', async () => {
  const { screen, file } = open();
  const before = { cells: [{ source: 'removed' }] };
  const copy = file.keep(before, before.cells);
  file.update();
  assert.equal(screen.state, 'edited');
  await Promise.all([copy, file.autosave()]);
  assert.equal(screen.state, 'saved');
});

test('retries on a full disk leave only one copy, which is filled once there is room', async (t) => {
  const { server, screen, file } = open('mine');
  server.edit(PATH, 'theirs');
  const write = t.mock.method(server, 'write', async (path: string) => {
    server.files[path] = '';
    throw new Error('No space left on device');
  });
  for (let attempt = 0; attempt < 3; attempt++) await file.autosave();
  assert.equal(screen.state, 'failed');
  write.mock.restore();
  await file.autosave();
  assert.equal(screen.state, 'conflict');
  assert.deepEqual(Object.values(server.files), [textOf('theirs'), textOf('mine')]);
});

test('a missing or damaged file never replaces the cells of a saved tab', async () => {
  const { server, screen, file } = open('mine');
  await file.save();
  for (const files of [{}, { [PATH]: '<<<<<<< HEAD' }] as Server['files'][]) {
    server.files = files;
    await file.refresh();
    assert.deepEqual([screen.source, screen.state], ['mine', 'saved']);
  }
});
