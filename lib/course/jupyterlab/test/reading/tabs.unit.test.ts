import assert from 'node:assert/strict';
import { test } from 'node:test';
import merge from 'lodash/merge';
import { ownFiles } from '../../lease-lab/saving/saving.mjs';
import { closeOldNotebooks, isAbandoned, mayClose } from '../../lease-lab/reading/tabs.mjs';
import { FakeLab } from '../fake-lab';
import { code, newPanel } from '../fake-panel';

const session = (sessionContext: object) => ({ context: { sessionContext } });

for (const [name, facts, closes] of [
  ['is saved and idle', {}, true],
  ['has no kernel', session({ isReady: false, hasNoKernel: true, session: null }), true],
  ['is visible', { isVisible: true }, false],
  ['is unsaved', { context: { model: { dirty: true } } }, false],
  ['is loading', { context: { isReady: false } }, false],
  ['is starting its kernel', session({ isReady: false }), false],
  ['has a busy kernel', session({ session: { kernel: { status: 'busy' } } }), false],
  ['runs a cell', { content: { widgets: [{ model: { executionState: 'running' } }] } }, false],
] as const) {
  test(`an old tab that ${name} ${closes ? 'closes if it has a file' : 'stays open'}`, () => {
    const panel = merge(newPanel('a', [code('a'), code('b')], 'tslab'), facts);
    assert.deepEqual([mayClose(panel, true), mayClose(panel, false)], [closes, false]);
  });
}

for (const [name, connections, isConnected, execution_state, ends] of [
  ['only this window uses', 1, true, 'idle', true],
  ['no window uses', 0, false, 'idle', true],
  ['two windows use', 2, true, 'idle', false],
  ['only another window uses', 1, false, 'idle', false],
  ['is busy', 0, false, 'busy', false],
] as const) {
  test(`an old kernel that ${name} ${ends ? 'ends' : 'stays'}`, () =>
    assert.equal(isAbandoned({ kernel: { connections, execution_state } }, isConnected), ends));
}

/** The learner opens x, which is their own notebook, and a, b and c. After the event, they open d. */
const EVENTS: Record<string, [(lab: FakeLab, a: any) => unknown, tabs: string, kernels: string]> = {
  nothing: [() => {}, 'xbcd', 'xbcd'],
  'a return to a': [(lab, a) => lab.turnTo(a), 'xacd', 'xacd'],
  'an edit that can be saved': [(_, a) => a.type('cell', 'mine'), 'xbcd', 'xbcd'],
  'the deletion of the file': [(lab) => delete lab.contents.files.a, 'xabcd', 'xabcd'],
  'closing the tab by hand': [
    (lab, a) => a.close() && lab.sessions[1].kernel.connections--,
    'xbcd',
    'xbcd',
  ],
  'a second window': [(lab) => lab.sessions[1].kernel.connections++, 'xbcd', 'xabcd'],
};
for (const [name, [event, tabs, kernels]] of Object.entries(EVENTS)) {
  test(`after ${name}, ${tabs} have tabs and ${kernels} have kernels`, async (t) => {
    const lab = new FakeLab(t, ownFiles);
    closeOldNotebooks(lab.app, lab.packages, [...'abcd']);
    for (const path of 'xabc') await lab.open(path, [code('cell')]);
    await event(lab, lab.openPanels()[1]);
    await lab.open('d', [code('cell')]);
    const pathsOf = (list: any[]) => list.map((each) => (each.context ?? each).path).join('');
    assert.deepEqual([lab.openPanels(), lab.sessions].map(pathsOf), [tabs, kernels]);
  });
}
