// `npm test` checks the notebooks that `make` last wrote, so that a learner's edits don't fail it. This
// file checks that those are the notebooks that a maintainer is about to publish.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { git, needsHistory } from './release';
import { NOTEBOOKS, SHIPPED_IDS } from './shipped';

test(
  'the staged notebooks and data files are those that `npm run make` recorded',
  needsHistory,
  () => {
    const rows = git('ls-files', '--stage', '*.ipynb', 'data').trim().split('\n');
    const staged = Object.fromEntries(rows.map((row) => [row.split('\t')[1], row.split(' ')[1]]));
    const advice =
      'List each notebook in the manifest, run `npm run make -- NUMBER` for each that differs, and `git add` its results.';
    const files = new Set([...NOTEBOOKS, ...Object.keys(staged), ...Object.keys(SHIPPED_IDS)]);
    const different = [...files].filter(
      (file) => !staged[file] || staged[file] !== SHIPPED_IDS[file],
    );
    assert.deepEqual(different, [], `${different.join(', ')} didn't come from \`make\`. ${advice}`);
    assert.deepEqual(
      NOTEBOOKS.toSorted(),
      Object.keys(staged).filter((file) => file.endsWith('.ipynb')),
    );
  },
);
