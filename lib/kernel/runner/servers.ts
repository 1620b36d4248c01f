// Notices when a cell starts a server, so that the kernel never repeats that cell by itself.
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import type { Server } from 'node:net';

let processes: ChildProcess[] = [];
let listeners: Server[] = [];

// Undocumented: Node calls these two channels experimental.
subscribe('child_process', (message) => processes.push(Object(message).process));
subscribe('tracing:net.server.listen:asyncEnd', (message) =>
  listeners.push(Object(message).server),
);

/** Forgets what earlier cells have started. */
export function watchForServers(): void {
  [processes, listeners] = [[], []];
}

/** Returns whether a program or a listening socket that was started since then is still there. */
export function hasStartedServer(): boolean {
  const isRunning = ({ pid, exitCode, signalCode }: ChildProcess): boolean =>
    pid !== undefined && exitCode === null && signalCode === null;
  return processes.some(isRunning) || listeners.some(({ listening }) => listening);
}
