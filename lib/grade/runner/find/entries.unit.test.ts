import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { type Directory, entryAt } from './entries';
import { directoryWith } from '../test/fixtures';

for (const call of ['statSync', 'realpathSync'] as const) {
  test(`a directory that is removed just before ${call} doesn't hide its neighbours`, (t) => {
    const top = directoryWith(t, { 'a.ipynb': '', 'kept/a.ipynb': '' });
    const removed = path.join(top, 'removed');
    fs.mkdirSync(removed);
    const original: (location: string) => unknown = fs[call];
    t.mock.method(fs, call, (location: string) => {
      if (location === removed) fs.rmdirSync(removed);
      return original(location);
    });

    const entries = (entryAt(top) as Directory).list();

    assert.deepEqual(
      entries.map((entry) => `${entry.name}: ${'reason' in entry ? entry.reason : entry.kind}`),
      ['a.ipynb: file', 'kept: directory', "removed: it doesn't exist, or it is a broken link"],
    );
  });
}
