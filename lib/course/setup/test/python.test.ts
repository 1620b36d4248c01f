import assert from 'node:assert/strict';
import { realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ownTmpdir } from '../../../real/test/temporary';
import { findPython } from '../python.mjs';

test('a Python that is reached through a symbolic link is used by its real path', (t) => {
  const real = realpathSync('.venv/bin/python');
  const link = join(ownTmpdir(t), 'python3');
  symlinkSync(real, link);
  assert.equal(findPython(link).program, real);
});
