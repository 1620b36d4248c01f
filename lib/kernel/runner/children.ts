// Ends the kernel's child processes with it. A child that is frozen would otherwise stay forever.
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';

/** From now on, each new child is killed when this process exits, unless the child is detached. */
export function killChildrenOnExit(): void {
  const children = new Set<ChildProcess>();
  // Undocumented: Node calls this channel experimental.
  subscribe('child_process', (message) => {
    const child: ChildProcess = Object(message).process;
    children.add(child.once('close', () => children.delete(child)));
  });
  process.on('exit', () => {
    for (const child of children) if (child.pid && !isDetached(child.pid)) child.kill('SIGKILL');
  });
}

/** A detached child leads a process group, and signal 0 only tests whether that group exists. */
function isDetached(pid: number): boolean {
  try {
    return process.kill(-pid, 0);
  } catch {
    return false;
  }
}
