// A lock between processes that works before any package is installed. Node has no flock, and a
// process id in a file may be reused, so a claim is a listening socket, which ends with its process.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/**
 * Waits until ours is the only claim in the directory, and returns the function that releases it.
 *
 * @param {string} directory relative, because a socket's path has to be short
 * @param {() => void} onWait called once, if the lock is held
 * @returns {Promise<() => void>}
 */
export async function acquireLock(directory, onWait) {
  mkdirSync(directory, { recursive: true });
  for (let attempt = 0; ; attempt++) {
    const ours = join(directory, randomUUID());
    const claim = createServer((socket) => socket.destroy()).listen(ours);
    try {
      await once(claim, 'listening');
    } catch {
      return () => {}; // The file system doesn't support sockets, so the command runs without the lock.
    }
    const others = readdirSync(directory)
      .map((name) => join(directory, name))
      .filter((path) => path !== ours);
    if (!(await Promise.all(others.map(isListening))).includes(true)) {
      for (const path of others) rmSync(path, { force: true });
      return () => claim.close();
    }
    claim.close();
    if (attempt === 0) onWait();
    await setTimeout(100 + Math.random() * 200); // The jitter keeps two waiters from colliding again.
  }
}

/** @param {string} path */
async function isListening(path) {
  const socket = connect(path);
  try {
    await once(socket, 'connect');
    return true;
  } catch (error) {
    // EAGAIN means that the holder is alive but paused, so its backlog of connections is full.
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EAGAIN';
  } finally {
    socket.destroy();
  }
}
