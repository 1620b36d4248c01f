import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cleanClone, runLesson } from './images';

test("after repo2docker's postBuild, the notebooks in the home directory run", (t) => {
  const { root, course } = cleanClone(t);
  const prefix = root.at('environment').path;
  course.env.NB_PYTHON_PREFIX = prefix;
  course.run('./.binder/postBuild');
  assert.equal(course.run('git', 'status', '--porcelain', '--ignored'), '');

  runLesson(course, `${prefix}/share/jupyter`);
  assert.equal(course.run('readlink', 'lib/dist').trim(), `${prefix}/share/lease-lab/lib/dist`);
});
