import assert from 'node:assert/strict';
import { test } from 'node:test';
import { entryAt, type FileEntry } from './entries';
import { directoryWith } from '../test/fixtures';
import { LIBRARY_ROOT } from '../../../root';
import { withScratch } from '../scratch';
import { createWorkspace, withCourseImport } from './workspace';

test("importing the library doesn't list the directory of the whole class", async () => {
  const notebook = {
    name: 'answers.ipynb',
    parent: () => assert.fail('it looked at its neighbours'),
  } as unknown as FileEntry;
  const source = "import { check } from '../lib';";
  assert.equal(withCourseImport(source, notebook), source);
  await withScratch((scratch) => createWorkspace(scratch, notebook, [source]));
});

for (const [specifier, expected = specifier] of [
  ['../node_modules/pg/lib'],
  ['../node_modules/pg/lib/index.js'],
  ['../../node_modules/pg/lib/index'],
  ['../node_modules/lease-lab/node_modules/pg/lib/'],
  ['./settings/lib/index'],
  ['../node_modules/lease-lab/lib', '../lib'],
  ['/home/a/node_modules/lease-lab/lib/index.js', '../lib'],
  ['../node_modules/renamed-course/lib/', '../lib'],
  [`${LIBRARY_ROOT}/lib/index.ts`, '../lib'],
  ['../node_modules/../lib/index', '../lib'],
  ['/home/a/course/lib/index.js', '../lib'],
]) {
  test(`an import of '${specifier}' is graded as '${expected}'`, (t) => {
    const directory = directoryWith(t, { 'a.ipynb': '', 'settings/lib/index.json': '{}' });
    const notebook = entryAt(`${directory}/a.ipynb`) as FileEntry;
    const importOf = (name: string) => `import { a } from '${name}';`;
    assert.equal(withCourseImport(importOf(specifier), notebook), importOf(expected));
  });
}
