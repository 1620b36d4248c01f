import type { TestContext } from 'node:test';
import { NodeHost } from '../node/host';

/**
 * Stops the real time by which a search reports its progress and enforces `maxMs`, because race
 * ignores a test's fake timers. The returned function fires every interval that is due within `ms`.
 */
export function stopRealTime(t: TestContext): (ms: number) => void {
  const intervals: [ms: number, callback: () => void][] = [];
  t.mock.method(NodeHost.prototype, 'every', (ms: number, callback: () => void) => {
    intervals.push([ms, callback]);
  });
  return (ms) => {
    for (const [dueMs, callback] of intervals) if (dueMs <= ms) callback();
  };
}
