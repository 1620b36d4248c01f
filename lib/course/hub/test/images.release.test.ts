import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cleanClone, runLesson } from './images';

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
