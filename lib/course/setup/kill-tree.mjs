// Ends an installer together with the programs that it has started, such as the pip behind pyenv's script.
import { spawnSync } from 'node:child_process';

/**
 * Kills a process and its descendants, or only the process if the system has no `pgrep`. A process
 * group would be simpler, but Node's `detached` also removes the terminal, where pip may ask for a password.
 *
 * @param {number} pid
 * @returns {void}
 */
export function killTree(pid) {
  const { stdout } = spawnSync('pgrep', ['-P', `${pid}`], { encoding: 'utf8' });
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already ended.
  }
  for (const child of stdout?.match(/\d+/g) ?? []) killTree(Number(child));
}
