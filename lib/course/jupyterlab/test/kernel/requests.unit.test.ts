import assert from 'node:assert/strict';
import { test } from 'node:test';
import { outagePlugins } from '../../lease-lab/common/notices.mjs';
import { sendCodeOfAllCells } from '../../lease-lab/kernel/requests.mjs';
import { forgetEndedKernels } from '../../lease-lab/kernel/restarts.mjs';
import { FakeLab } from '../fake-lab';
import { code, markdown } from '../fake-panel';

const kernelOf = (panel: any) => panel.context.sessionContext.session.kernel;
const request = (panel: any) => kernelOf(panel).requestExecute({}, false, { cellId: '2' }).metadata;

test("a request has the cells' present code and their order, also on a new kernel", async (t) => {
  const lab = new FakeLab(t, sendCodeOfAllCells);
  const panel = await lab.open('a', [code('2', 'old'), markdown('1', 'A text.')]);
  panel.type('2', 'new');
  const expected = { cellId: '2', codeOfCells: { 1: '', 2: 'new' }, cellIds: ['2', '1'] };
  assert.deepEqual(request(panel), expected);
  const { session, kernelChanged } = panel.context.sessionContext;
  session.kernel = new session.kernel.constructor();
  kernelChanged.emit();
  assert.deepEqual(request(panel), expected);
  assert.deepEqual(request(await lab.open('b', [code('2')], 'python3')), { cellId: '2' });
});

for (const [name, wasEdited, ranFirst, expected] of [
  ['an edited cell that ran first loses its banner and outputs', true, { a: 'now' }, [false, 0]],
  ['a cell that was edited again meanwhile keeps both', true, { a: 'before' }, [true, 1]],
  ["an edited cell that didn't run keeps both", true, undefined, [true, 1]],
  ['an unedited cell that ran first keeps its outputs', false, { a: 'now' }, [false, 1]],
] as const) {
  test(name, async (t) => {
    const lab = new FakeLab(t, sendCodeOfAllCells);
    const panel = await lab.open('a', [code('a', 'now', [{}])]);
    const { model, saved } = panel.cell('a');
    model.isDirty = wasEdited;
    kernelOf(panel).reply = { ranFirst };
    request(panel);
    await lab.pass();
    assert.deepEqual([model.isDirty, saved.outputs.length], expected);
  });
}

test('the sessions are refreshed only if a kernel is disconnected and the server is back', async (t) => {
  const lab = new FakeLab(t, forgetEndedKernels);
  const refresh = t.mock.method(lab.app.serviceManager.sessions, 'refreshRunning');
  const panel = await lab.open('a', []);
  kernelOf(await lab.open('b', [], 'python3')).connectionStatus = 'connecting';
  await lab.pass(3_000);
  const outage = t.mock.method(lab.packages.SessionAPI, 'listRunning', () => Promise.reject());
  kernelOf(panel).connectionStatus = 'connecting';
  await lab.pass(3_000);
  assert.equal(refresh.mock.callCount(), 0);
  outage.mock.restore();
  await lab.pass(1_000);
  assert.equal(refresh.mock.callCount(), 1);
});

test('an outage brings a notice, except on a hub, which keeps its dialog', async (t) => {
  const lab = new FakeLab(t);
  await outagePlugins(lab.packages)[0].activate()();
  assert.match(lab.notices[0], /run "npm start" again/);
  lab.options.hubPrefix = '/hub/';
  assert.deepEqual(outagePlugins(lab.packages), []);
});
