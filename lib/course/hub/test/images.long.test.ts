import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cleanClone, runLesson } from './images';

test("after repo2docker's postBuild, the home directory's notebooks run until share --remove", (t) => {
  const { root, course } = cleanClone(t);
  const prefix = root.at('environment').path;
  course.env.NB_PYTHON_PREFIX = prefix;
  course.run('./.binder/postBuild');
  assert.equal(course.run('git', 'status', '--porcelain', '--ignored'), '');

  runLesson(course, `${prefix}/share/jupyter`);
  assert.equal(course.run('readlink', 'lib/dist').trim(), `${prefix}/share/lease-lab/lib/dist`);

  const shared = ['kernels/tslab/kernel.json', 'labextensions/lease-lab-shared/extension.mjs'];
  const present = () => shared.filter((file) => root.has(`environment/share/jupyter/${file}`));
  assert.deepEqual(present(), shared);
  root.at('environment/share/lease-lab').npm('share', '--prefix', prefix, '--remove');
  assert.deepEqual(present(), []);
});
