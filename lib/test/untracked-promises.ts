// Undocumented: The promise hooks of Node's test runner come from `v8.promiseHooks.createHook`.
import { createHook } from 'node:async_hooks';
import { before } from 'node:test';
import { promiseHooks } from 'node:v8';
import { Patches } from '../race/core/patches';

/**
 * Speeds up a test file that explores many orderings. Node's test runner tracks every promise, which
 * a notebook's kernel doesn't do, and which can take longer than the search itself. Afterwards, an
 * unhandled rejection still fails the file, but Node can't name the test that caused it.
 */
export function stopTrackingPromises(): void {
  before(() => {
    // Whenever a hook is enabled, Node replaces its promise hooks through this function.
    const patches = new Patches();
    patches.replace(promiseHooks, 'createHook', () => () => {});
    createHook({ init() {} }).enable();
    patches.restore();
  });
}
