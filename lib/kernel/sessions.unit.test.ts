import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { manifest } from '../manifest';
import { LIBRARY_ROOT } from '../root';
import { needsShipped } from '../test/shipped';
import { newKernel } from './test/in-process';
import { playSessions } from './test/sessions';

// The later exercises can be played too, but their checks take much longer.
const exercise = manifest.find(({ kind }) => kind === 'exercise')!;

test(
  'after any edits, a check gives the verdict of a run from the top, or says why not',
  needsShipped([exercise.file, exercise.solution!]),
  async () => {
    const start = () => newKernel(join(LIBRARY_ROOT, 'exercises'));
    const tally = await playSessions(exercise, start, { seed: 2, numRuns: 30 });
    assert.ok(Object.values(tally).every(Boolean), JSON.stringify(tally));
  },
);
