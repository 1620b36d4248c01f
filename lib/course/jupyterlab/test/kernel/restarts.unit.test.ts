// How often a tab asks a stopped server for its sessions.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { forgetEndedKernels } from '../../lease-lab/kernel/restarts.mjs';
import { FakeLab } from '../fake-lab';

async function stopServer(t: TestContext) {
  const lab = new FakeLab(t, forgetEndedKernels);
  const { context } = await lab.open('a', []);
  context.sessionContext.session.kernel.connectionStatus = 'connecting';
  const { mock } = t.mock.method(lab.packages.SessionAPI, 'listRunning', () => Promise.reject());
  async function requestsIn(ms: number): Promise<number> {
    mock.resetCalls();
    await lab.pass(ms);
    return mock.callCount();
  }
  return { lab, requestsIn };
}

test('an abandoned tab slows down to one request a minute, until the learner returns', async (t) => {
  const { lab, requestsIn } = await stopServer(t);
  await lab.pass(300_000);
  assert.equal(await requestsIn(120_000), 2);
  await lab.send('focus');
  assert.equal(await requestsIn(3_000), 3);
});

test('a tab sends no request while JupyterLab counts as disconnected', async (t) => {
  const { lab, requestsIn } = await stopServer(t);
  lab.app.info.isConnected = false;
  assert.equal(await requestsIn(5_000), 0);
  lab.app.info.isConnected = true;
  assert.equal(await requestsIn(1_000), 1);
});
