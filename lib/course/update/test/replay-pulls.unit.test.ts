// The rules for redoing a merge, on results that are written out here. line-merges.long.test.ts uses git.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checksumOf, fileOf, sourceOf } from '../notebook.mjs';
import { replayPulls } from '../replay-pulls.mjs';
import { notebookOf } from '../../test/scratch';

type Sources = [id: string, source: string][];

function fileWith(sources: Sources) {
  const cells = sources.flatMap(([id, source]) => notebookOf({ [id]: source }).cells);
  return fileOf({ ...notebookOf({}), cells });
}

const SIDES = {
  base: fileWith([['job', 'old\nstub']]),
  mine: fileWith([['job', 'old\nanswer']]),
  theirs: fileWith([['job', 'new\nstub']]),
};

/** Replays one pull, and returns the cells' text, with `notice` in place of a notice's text. */
function replay(result: Sources, saved: Sources): string[] | undefined {
  const pull = { ...SIDES, result: fileWith(result) };
  const cells = replayPulls('a.ipynb', [pull], fileWith(saved))?.notebook.cells;
  return cells?.map((cell) => (cell.id!.startsWith('update-') ? 'notice' : sourceOf(cell)));
}

const SPLICED: Sources = [['job', 'new\nanswer']];

test('a spliced answer is restored, and a cell that was added later stays', () => {
  assert.deepEqual(replay(SPLICED, [...SPLICED, ['later', 'note']]), [
    'notice',
    'old\nanswer',
    'note',
  ]);
});

test('a spliced answer that was edited or deleted later stays that way', () => {
  assert.deepEqual(replay(SPLICED, [['job', 'rewritten']]), ['rewritten']);
  assert.deepEqual(replay(SPLICED, []), []);
});

test("the answer survives if the learner has deleted the course's copy of a duplicated cell", () => {
  const duplicated: Sources = [
    ['job', 'new\nstub'],
    ['job', 'old\nanswer'],
  ];
  assert.deepEqual(replay(duplicated, duplicated), ['notice', 'old\nanswer']);
  assert.deepEqual(replay(duplicated, [['renamed', 'old\nanswer']]), ['old\nanswer']);
});

test("nothing is replayed once the learner has taken the course's version", () => {
  assert.equal(replay(SPLICED, [['job', 'new\nstub']]), undefined);
});

test('nothing is replayed once the learner has reset the notebook to another release', () => {
  const shipped = notebookOf({ job: 'newer\nstub' });
  const reset = fileOf({ ...shipped, metadata: { lease_lab: { checksum: checksumOf(shipped) } } });
  assert.equal(replayPulls('a.ipynb', [{ ...SIDES, result: fileWith(SPLICED) }], reset), undefined);
});

const UNREADABLE = { ...SIDES, result: { content: Buffer.from('{') } };

test('nothing is replayed once the learner has repaired an unreadable notebook', () => {
  assert.equal(replayPulls('a.ipynb', [UNREADABLE], fileWith([['job', 'repaired']])), undefined);
});

test('what was typed into an unreadable notebook is still set aside after another pull', () => {
  const typed = { content: Buffer.from('{ typed') };
  const theirs = fileWith([['job', 'newer\nstub']]);
  const second = { base: SIDES.theirs, mine: typed, theirs, result: typed };
  assert.equal(replayPulls('a.ipynb', [UNREADABLE, second], typed)?.setAside, typed);
});
