import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory } from '../course/test/scratch';
import { blobId } from './shipped';

const LESSON = 'notebooks/01-a.ipynb';
const COMMIT = 'git add notebooks; git commit -qm Save';
const KEEP_ORIGINAL = 'mkdir -p .lease-lab/original; cp -R notebooks .lease-lab/original';
const EDIT = `echo edited > ${LESSON}`;

/** Returns what the tests read of a lesson after these commands, or else the reason for skipping them. */
function readAfter(t: TestContext, ...commands: string[]): string {
  const course = Directory.scratch(t)
    .copy('lib/dist/test/shipped.js', 'lib/dist/course/update')
    .copy(...['root.js', 'manifest.js', 'manifest.json'].map((name) => `lib/dist/${name}`))
    .write({
      [LESSON]: 'shipped',
      'lib/shipped.json': JSON.stringify({ [LESSON]: blobId(Buffer.from('shipped')) }),
    });
  symlinkSync(resolve('node_modules'), course.at('node_modules').path);
  course.sh(commands.join('; '));
  const read = `const { needsShipped, shipped } = require('./lib/dist/test/shipped.js');
    needsShipped(['${LESSON}']).skip || shipped('${LESSON}')`;
  return course.run('node', '-p', read);
}

test("a lesson is read as it was shipped, whatever has happened to the learner's file", (t) => {
  assert.equal(readAfter(t, 'true'), 'shipped\n');
  assert.equal(readAfter(t, KEEP_ORIGINAL, `rm ${LESSON}`), 'shipped\n');
  assert.equal(readAfter(t, 'git init -q', COMMIT, EDIT, COMMIT), 'shipped\n');
});

test('a lesson that was edited before any copy was kept is skipped with that reason', (t) => {
  for (const commands of [[KEEP_ORIGINAL], ['git init -q', COMMIT]]) {
    assert.match(readAfter(t, EDIT, ...commands), /^notebooks\/01-a.ipynb .*can't be found/);
  }
});
