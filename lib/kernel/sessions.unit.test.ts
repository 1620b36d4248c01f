import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { manifest } from '../manifest';
import { LIBRARY_ROOT } from '../root';
import { needsShipped } from '../test/shipped';
import { newKernel } from './test/in-process';
import { playSessions } from './test/sessions';

const start = () => newKernel(join(LIBRARY_ROOT, 'exercises'));

for (const exercise of manifest.filter(({ kind }) => kind === 'exercise').slice(0, 3)) {
  const claim = `a check in ${exercise.file} gives the verdict of a run from the top, or says why not`;
  test(claim, needsShipped([exercise.file, exercise.solution!]), async () => {
    const tally = await playSessions(exercise, start, { seed: 86, numRuns: 25 });
    assert.ok(Object.values(tally).every(Boolean), JSON.stringify(tally));
  });
}
