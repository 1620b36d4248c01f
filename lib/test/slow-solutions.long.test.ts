// `npm test` compares the other solutions with a fresh run.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { SLOW_SOLUTIONS } from '../course/dev/test-plan';
import { manifest } from '../manifest';
import { needsOfNotebook } from './needs';
import { DATA_FILES, needsShipped, shippedCourse } from './shipped';

for (const number of SLOW_SOLUTIONS) {
  const { file, solution } = manifest.find((entry) => entry.number === number)!;
  const skip = needsShipped([file, solution!, ...DATA_FILES]).skip || needsOfNotebook(file).skip;
  test(`${solution} has the outputs of a fresh run`, { skip }, () => {
    const args = ['lib/course/make.py', '--check', number];
    const options = { cwd: shippedCourse(), encoding: 'utf8' } as const;
    const { stdout, stderr } = spawnSync('python', args, options);
    assert.ok(stdout.endsWith('\n1 passed, 0 failed, 0 skipped\n'), stdout + stderr);
  });
}
