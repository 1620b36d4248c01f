import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { compileRelease, CURRENT_RELEASE, FIRST_RELEASE, needsHistory } from '../release';
import { compareTypes } from './compare-types';

/** The public modules are browser.ts, page.ts, and the index.ts of lib and of each directory but tests. */
function changesSince(commit: string): string[] {
  const dist = join(compileRelease(commit), 'lib/dist');
  const modules = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter(
    (file) => /^((\w+\/)*index|browser|page)\.d\.ts$/.test(file) && !file.includes('test/'),
  );
  assert.ok(modules.includes('index.d.ts'));
  for (const file of modules) assert.ok(existsSync(`lib/dist/${file}`), `lib/${file} is gone.`);
  return compareTypes(modules.map((file) => [join(dist, file), resolve('lib/dist', file)]));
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
