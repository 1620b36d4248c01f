// Blocks what a client does to reach the world outside the search: sockets, processes and threads.
// Undocumented: This file relies on a resolver's `_handle`, and on fetch's dispatcher.
import childProcess, { ChildProcess } from 'node:child_process';
import dgram from 'node:dgram';
import { Resolver } from 'node:dns';
import { Agent } from 'node:http';
import { Socket } from 'node:net';
import timers from 'node:timers';
import { Worker } from 'node:worker_threads';
import { RaceError } from '../core/errors';
import { ADVICE } from '../core/escapes';
import { blockEscape, noteEscape } from '../core/host';
import type { Patches } from '../core/patches';
import { realProcess } from './process';

const { clearTimeout } = timers;

/** Where `fetch` and the undici package keep their connections. */
const DISPATCHERS = ['undici.globalDispatcher.1', 'undici.globalDispatcher.2'].map(Symbol.for);

/** A client may retry at once and for ever, so its later attempts are left waiting. */
const MAX_SOCKET_FAILURES = 20;

/** Blocks a client's HTTP requests and its use of UDP sockets. */
export function guardHttpAndUdp(patches: Patches): void {
  // An HTTP request is blocked before it takes a connection, so that the connection stays usable.
  const blockHttp = blockEscape('makes an HTTP request', ADVICE.http, () => true);
  patches.intercept(Agent.prototype as Agent & { addRequest: unknown }, 'addRequest', blockHttp);
  for (const key of DISPATCHERS) {
    const dispatcher = Reflect.get(globalThis, key);
    if (dispatcher) patches.intercept(dispatcher, 'dispatch', blockHttp);
  }

  const blockUdp = blockEscape('uses a UDP socket', ADVICE.udp, (socket) => socket);
  for (const name of ['send', 'connect', 'bind'] as const) {
    patches.intercept(dgram.Socket.prototype, name, blockUdp);
  }
}

/** The functions of node:dns are bound when it loads, so we intercept the native ones beneath them. */
export function guardNameServers(patches: Patches): void {
  const channel = Object.getPrototypeOf(Reflect.get(new Resolver(), '_handle'));
  const blockQuery = blockEscape('asks a name server', ADVICE.dns, () => 0); // 0 means no error.
  for (const name of Object.getOwnPropertyNames(channel)) {
    if (/^(query|getHostByAddr)/.test(name)) patches.intercept(channel, name, blockQuery);
  }
}

/**
 * Catches the drivers that we don't know. Such a driver has already accepted the
 * request, so its socket has to fail: that makes it drop the request instead of sending it later,
 * or matching it with the reply to somebody else's request.
 *
 * @param waitForClose makes the current turn last until the socket has closed
 */
export function guardSockets(patches: Patches, waitForClose: (socket: Socket) => void): void {
  const blocked = new WeakSet<Socket>();
  let failures = 0;
  const fail = (socket: Socket): void => {
    if (blocked.has(socket) || socket.destroyed) return;
    blocked.add(socket);
    if (++failures > MAX_SOCKET_FAILURES) return;
    waitForClose(socket);
    realProcess.nextTick(() => socket.destroy(new RaceError('race blocked this connection.')));
  };

  const blockConnect = blockEscape('opens a connection of its own', ADVICE.socket, (socket) => {
    fail(socket as Socket);
    return Object.assign(socket as Socket, { connecting: true });
  });
  patches.intercept(Socket.prototype, 'connect', blockConnect);
  for (const name of ['write', 'end'] as const) {
    patches.intercept(Socket.prototype, name, (callReal, _, socket) => {
      if (!isBlockedWrite(socket as Socket)) return callReal();
      fail(socket as Socket);
      return name === 'end' ? socket : true;
    });
  }
}

function isBlockedWrite(socket: Socket): boolean {
  if (socket === realProcess.stdout || socket === realProcess.stderr) return false;
  return noteEscape('writes to a connection of its own', ADVICE.socket);
}

/** Prevents a client from starting a process, or sending a message to a worker thread. */
export function guardProcesses(patches: Patches): void {
  // Without its handle, the object ignores `kill`, which would otherwise signal process id 0.
  const blockSpawn = blockEscape('starts a process', ADVICE.process, (child) => {
    Object.assign(child as ChildProcess, { _handle: null });
  });
  patches.intercept(
    ChildProcess.prototype as ChildProcess & { spawn: unknown },
    'spawn',
    blockSpawn,
  );
  const blockMessage = blockEscape('sends a message to a worker thread', ADVICE.process, () => {});
  patches.intercept(Worker.prototype, 'postMessage', blockMessage);
}

/** A synchronous call can't be left waiting, so it throws. */
export function guardSynchronousProcesses(patches: Patches): void {
  const block = blockEscape('starts a process', ADVICE.process, throwBlocked);
  for (const name of ['spawnSync', 'execSync', 'execFileSync'] as const) {
    patches.intercept(childProcess, name, block);
  }
}

/** The escapes that show when Node creates an async resource, by the type of that resource. */
export const RESOURCE_GUARDS: Record<string, (resource: object) => void> = {
  Timeout(resource) {
    noteEscape('starts a real timer', ADVICE.timer);
    // The timer would resume the client after the search. Node's own timers start without a
    // reference, and have to fire: one of them refreshes the Date header of HTTP responses.
    const timer = resource as NodeJS.Timeout;
    if (timer.hasRef()) realProcess.nextTick(clearTimeout, timer);
  },
  WORKER(handle) {
    noteEscape('starts a worker thread', ADVICE.process);
    Object.assign(handle, { startThread: throwBlocked });
  },
};

function throwBlocked(): never {
  throw new RaceError(
    'race blocked this call, because a client may not start processes or threads.',
  );
}
