// `execute.unit.test.ts` runs whole cells. This case depends on when a request arrives, so it needs a fake clock.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type CellRequest, History } from './history';
import { findOutdated } from './outdated-names';
import type { Outline } from '../compiler/outline';

const DEFINES: Outline = { declares: ['answer'], imports: [], uses: [], isDeferred: false };
const USES: Outline = { ...DEFINES, declares: [], uses: ['answer'] };

function requestOf(cellId: string, source: string, deletedCells: string[]): CellRequest {
  return { cellId, source, deletedCells, receivedAtMs: Date.now() };
}

test('a restored cell counts while Run All keeps listing it as deleted, but can be deleted again', (t) => {
  t.mock.timers.enable({ apis: ['Date'] });
  const history = new History();
  function reasonAfter(ms: number): string | undefined {
    t.mock.timers.tick(ms);
    const request = requestOf('use', 'answer', ['a']);
    history.noteDeletions(request);
    return findOutdated(request, USES, history)?.reason;
  }

  for (const deletedCells of [[], ['a']]) {
    const request = requestOf('a', 'const answer = 1;', deletedCells);
    history.noteDeletions(request);
    history.record(request, DEFINES, { defined: ['answer'] });
  }
  assert.equal(reasonAfter(299), undefined);
  assert.equal(reasonAfter(1), 'removed');
});
