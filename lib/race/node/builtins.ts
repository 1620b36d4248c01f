import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import { simulateClearing } from '../core/globals';
import { Patches } from '../core/patches';
import { guardSynchronousProcesses } from './guards';
import { simulatePromiseTimers } from './time';
import { seedNodeCrypto } from './tokens';

/**
 * These patches are never undone, because modules and cells copy what they import long before a
 * search starts. Outside a client's turn, the patched functions only call the real ones.
 */
export function wrapBuiltins(): void {
  const patches = new Patches();
  simulatePromiseTimers(patches);
  simulateClearing(patches, timers);
  seedNodeCrypto(patches);
  guardSynchronousProcesses(patches);
  syncBuiltinESMExports();
}
