// The tests of the two container images run their scripts on a clean clone, and build no image.
import { chmodSync } from 'node:fs';
import { resolve } from 'node:path';
import type { TestContext } from 'node:test';
import { copyShippedCourse, Directory } from '../../test/scratch';

export function cleanClone(t: TestContext) {
  const root = Directory.scratch(t);
  chmodSync(root.path, 0o755);
  const course = root.at('home');
  copyShippedCourse(course.path);
  return { root, course };
}

/** Runs a lesson on Redis without a network, in a Jupyter that looks for kernels in `data` first. */
export function runLesson(course: Directory, data: string) {
  Object.assign(course.env, { JUPYTER_PATH: data, LEASE_LAB_OFFLINE: '1' });
  course.run(resolve('.venv/bin/jupyter'), 'execute', 'notebooks/09-redis-locks.ipynb');
}
