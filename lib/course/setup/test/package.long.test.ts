// Unpacks the tarball beside this course's packages. `package.release.test.ts` really installs it.
import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { needsHistory } from '../../../test/release';
import { copyShippedCourse, Directory } from '../../test/scratch';

test('the tarball has the library, race, and the whole course for init', needsHistory, (t) => {
  const root = Directory.scratch(t);
  const source = root.at('source');
  copyShippedCourse(source.path);
  source.copyPackages('node_modules');
  const tarball = source.run('npm', 'pack', '--silent', '--pack-destination=..').trim();
  root.sh(`tar -xzf ${tarball}; mkdir node_modules; mv package node_modules/lease-lab`);
  const unpacked = root.at('node_modules/lease-lab');
  symlinkSync(resolve('node_modules'), unpacked.at('node_modules').path);

  const program = `const trace = require('lease-lab').runOrdering('AAPBBBA', { storage: 'NONE' });
    console.log(trace.lostUpdate, typeof require('lease-lab/race').race)`;
  assert.equal(root.run('node', '-e', program), 'true function\n');
  const { bin } = JSON.parse(unpacked.read('package.json'));
  root.run('node', unpacked.at(bin['lease-lab']).path, 'init', 'mine');
  assert.equal(source.run('git', '--work-tree=../mine', 'status', '--short'), '');
});
