// Repeats an experiment that leaves real servers crashed.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { startKernel } from '../../kernel/test/kernel';
import { needsAll, needsOfNotebook } from '../needs';
import { needsShipped } from '../shipped';
import { cellsOf, readNotebook } from './cells';

const REDLOCK = 'notebooks/10-redlock.ipynb';
const needs = needsAll(needsShipped([REDLOCK]), needsOfNotebook(REDLOCK));

test(
  "a copy of the last lines of lesson 10's five-node cell gives the same table",
  needs,
  async (t) => {
    const kernel = await startKernel({ folder: resolve('notebooks') });
    t.after(kernel.close);
    const cells = cellsOf(readNotebook(REDLOCK));
    const { id, source } = cells.find((cell) => cell.source.includes('startRedisNodes(5)'))!;
    const original = await kernel.runCell(id, source);
    assert.equal(original.status, 'ok', original.output);
    assert.deepEqual(
      await kernel.runCell('copy', source.slice(source.indexOf('const rows'))),
      original,
    );
  },
);
