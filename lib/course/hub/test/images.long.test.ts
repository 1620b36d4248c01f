// Runs the scripts of the two container images on a clean clone. It doesn't build an image.
import assert from 'node:assert/strict';
import { chmodSync } from 'node:fs';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { copyShippedCourse, Directory } from '../../test/scratch';

function cleanClone(t: TestContext) {
  const root = Directory.scratch(t);
  chmodSync(root.path, 0o755);
  const course = root.at('home');
  copyShippedCourse(course.path);
  return { root, course };
}

/** Runs a lesson on Redis without a network, in a Jupyter that looks for kernels in `data` first. */
function runLesson(course: Directory, data: string) {
  Object.assign(course.env, { JUPYTER_PATH: data, LEASE_LAB_OFFLINE: '1' });
  course.run(resolve('.venv/bin/jupyter'), 'execute', 'notebooks/09-redis-locks.ipynb');
}

test("after repo2docker's postBuild, the notebooks in the home directory run", (t) => {
  const { root, course } = cleanClone(t);
  const prefix = root.at('environment').path;
  course.env.NB_PYTHON_PREFIX = prefix;
  course.run('./.binder/postBuild');
  assert.equal(course.run('git', 'status', '--porcelain', '--ignored'), '');

  runLesson(course, `${prefix}/share/jupyter`);
  assert.equal(course.run('readlink', 'lib/dist').trim(), `${prefix}/share/lease-lab/lib/dist`);
});

test("after the dev container's command, nothing is left to install", (t) => {
  const { root, course } = cleanClone(t);
  const data = root.at('jupyter').path;
  course.env.JUPYTER_DATA_DIR = data;
  course.copyPackages('node_modules', '.venv');
  course.sh(JSON.parse(course.read('.devcontainer/devcontainer.json')).updateContentCommand);

  const { ok, checks } = JSON.parse(course.npm('doctor', '--json'));
  assert.ok(ok);
  assert.ok(checks.find(({ name }: { name: string }) => name === 'postgres').ok);
  assert.ok(root.read('jupyter/kernels/tslab/kernel.json').includes(course.path));
  runLesson(course, data);
});
