import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { needsHistory } from '../../test/release';
import { Directory } from '../test/scratch';

test('without history, legacy takes the first release from a repository', needsHistory, (t) => {
  const zip = Directory.scratch(t).copy('lib/course', 'package.json');
  assert.match(zip.npm('legacy', '--from', resolve('.'), 'explore', '--help'), /--sample K/);
});
