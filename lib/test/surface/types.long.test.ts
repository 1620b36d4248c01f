import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { compileRelease, CURRENT_RELEASE, FIRST_RELEASE, needsHistory } from '../release';
import { compareTypes } from './compare-types';
import { declarationsOf, publicModulesOf } from './modules';

/** Compares the public modules of a release with today's versions of them. */
function changesSince(commit: string): string[] {
  const release = compileRelease(commit);
  const files = publicModulesOf(commit).map(declarationsOf);
  assert.ok(files.includes('lib/dist/index.d.ts'));
  for (const file of files) assert.ok(existsSync(file), `${file} is gone.`);
  return compareTypes(files.map((file) => [join(release, file), resolve(file)]));
}

// Each release passed this test against the one before it, so it stands for the earlier ones too.
test(
  'every name and type of the latest release is unchanged, apart from additions',
  needsHistory,
  () => {
    assert.deepEqual(changesSince(CURRENT_RELEASE), []);
  },
);

test(
  'the only change of a type since the first release is the documented one',
  needsHistory,
  () => {
    assert.deepEqual(changesSince(FIRST_RELEASE), ['World.always has become optional.']);
  },
);
