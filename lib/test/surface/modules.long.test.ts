import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { difference } from 'lodash';
import { FIRST_RELEASE, needsHistory, RELEASES } from '../release';
import { declarationsOf, publicModulesOf } from './modules';
import PUBLIC_MODULES from './public-modules.json';

test('every module that a release made public is still listed', needsHistory, () => {
  const commits = Object.values(RELEASES);
  for (const commit of commits.slice(commits.indexOf(FIRST_RELEASE))) {
    const modules = publicModulesOf(commit);
    assert.ok(modules.includes('index.ts'), commit);
    assert.deepEqual(difference(modules, PUBLIC_MODULES), [], commit);
  }
});

test("every listed module exists, and the npm package's entries are listed", () => {
  for (const module of PUBLIC_MODULES) assert.ok(existsSync(`lib/${module}`), module);
  const entries: { types?: string }[] = Object.values(
    JSON.parse(readFileSync('package.json', 'utf8')).exports,
  );
  const exported = entries.flatMap(({ types }) => types?.replace('./', '') ?? []);
  assert.ok(exported.length > 0);
  assert.deepEqual(difference(exported, PUBLIC_MODULES.map(declarationsOf)), []);
});
