// Lets an open notebook run cells again after the server has been restarted.
import { isOurs, panelsIn } from './notebooks.mjs';
/** @import { App, Packages } from './api.js' */

const POLL_MS = 1_000;

/**
 * A restart ends every kernel, but JupyterLab may keep trying to reconnect for minutes, and a cell
 * waits all that time. Once JupyterLab knows that the kernel is gone, running a cell starts a new one.
 *
 * @param {App} app @param {Packages} packages
 */
export function forgetEndedKernels({ serviceManager, shell }, { SessionAPI }) {
  const isReconnecting = () =>
    panelsIn(shell).some(({ context }) => {
      const kernel = context.sessionContext.session?.kernel;
      return isOurs(context) && kernel && kernel.connectionStatus !== 'connected';
    });
  const poll = async () => {
    try {
      if (!isReconnecting()) return;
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
