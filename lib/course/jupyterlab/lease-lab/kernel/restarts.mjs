// Lets an open notebook run cells again after the server has been restarted.
import { isOurs, panelsIn } from '../common/notebooks.mjs';
/** @import { App, Packages } from '../api.js' */

const POLL_MS = 1_000;
const MAX_POLL_MS = 60_000;

/**
 * A restart ends every kernel, but JupyterLab may keep trying to reconnect for minutes, and a cell
 * waits all that time. Once JupyterLab knows that the kernel is gone, running a cell starts a new one.
 *
 * @param {App} app @param {Packages} packages
 */
export function forgetEndedKernels({ info, serviceManager, shell }, { SessionAPI }) {
  const isReconnecting = () =>
    panelsIn(shell).some(({ context }) => {
      const kernel = context.sessionContext.session?.kernel;
      return isOurs(context) && kernel && kernel.connectionStatus !== 'connected';
    });
  let [waitingSinceMs, nextRequestAtMs] = [Date.now(), 0];
  const resetBackoff = () => ([waitingSinceMs, nextRequestAtMs] = [Date.now(), 0]);
  // The learner may be returning from the terminal in which they have restarted the server.
  window.addEventListener('focus', resetBackoff);
  const poll = async () => {
    try {
      // A hub clears `isConnected` while its dialog offers to restart the server.
      if (!isReconnecting() || info?.isConnected === false) return void resetBackoff();
      const nowMs = Date.now();
      if (nowMs < nextRequestAtMs) return;
      nextRequestAtMs = nowMs + Math.min((nowMs - waitingSinceMs) / 4, MAX_POLL_MS);
      // Unlike the second request, the first doesn't report an outage again if it fails.
      await SessionAPI.listRunning(serviceManager.serverSettings);
      await serviceManager.sessions.refreshRunning();
    } catch {
      // The server isn't back yet.
    } finally {
      setTimeout(poll, POLL_MS);
    }
  };
  void poll();
}
