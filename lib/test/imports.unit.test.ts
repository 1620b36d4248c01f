import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

/** The directories of lib, and the others that each may import. */
const allowed: Record<string, string[]> = {
  explore: [],
  sim: ['explore'],
  puzzles: ['explore'],
  kernel: [],
  race: [],
  recipes: [],
  real: ['sim'],
  show: ['explore', 'race', 'sim'],
  grade: ['explore', 'kernel', 'race', 'real', 'show', 'sim'],
  site: ['explore', 'grade', 'kernel', 'puzzles', 'race', 'real', 'show', 'sim'],
  course: ['explore', 'grade', 'kernel', 'race', 'real', 'show', 'sim', 'site'],
};
/** These also import none of the files at the top of lib, which lead to everything, except root.ts. */
const selfContained = ['explore', 'sim', 'kernel', 'race', 'real', 'recipes', 'show'];
/**
 * The exceptions. The grader shares the updater's notebook reader and its search for line merges, and the
 * servers' installer shares its definition of the installation's state. These have to be in course/update,
 * because an old clone restores only that directory before it runs the updater.
 */
const SHARED_WITH_UPDATER: Record<string, string> = {
  'grade/runner/read-notebook.ts': 'course/update/notebook.mjs',
  'grade/runner/grade.ts': 'course/update/line-merges.mjs',
  'real/servers/conda.ts': 'course/update/installation.mjs',
};
/** `race` has to contain this file, because it loads nothing else of the course. The servers use it too. */
const SHARED_WITH_SERVERS = 'race/core/invisible';

const imports = readdirSync('lib', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\/.*\.(ts|mjs)$/.test(file) && !file.startsWith('dist/'))
  .filter((file) => !/\.test\.|\btest\/|\bbench\b/.test(file))
  .flatMap((file) => {
    const code = readFileSync(join('lib', file), 'utf8').replace(/^\s*(\/?\*|\/\/).*/gm, '');
    const found = code.matchAll(/(?:\bfrom|\bimport|\brequire\()\s*\(?'([^']+)'/g);
    return [...found].map(([, specifier]) => ({ file, from: file.split('/')[0], specifier }));
  });

test('imports go one way', () => {
  const ours = imports.filter(({ specifier }) => specifier.startsWith('.'));
  const wrong = ours.filter(({ file, from, specifier }) => {
    const target = join(file, '..', specifier);
    if (SHARED_WITH_UPDATER[file] === target) return false;
    if (from === 'real' && target === SHARED_WITH_SERVERS) return false;
    const to = target.split('/')[0];
    if (to === from || to === 'root') return false;
    return to in allowed ? !allowed[from].includes(to) : selfContained.includes(from);
  });
  assert.ok(ours.length > 0);
  assert.deepEqual(wrong, []);
});

test('explore, sim and show run in a browser: they import no module of Node', () => {
  const wrong = imports.filter(
    ({ from, specifier }) =>
      ['explore', 'sim', 'show'].includes(from) && specifier.startsWith('node:'),
  );
  assert.deepEqual(wrong, []);
});

test('the updater imports only its own files and modules of Node', () => {
  const ofUpdater = imports.filter(({ file }) => file.startsWith('course/update/'));
  assert.ok(ofUpdater.length > 0);
  assert.deepEqual(
    ofUpdater.filter(({ specifier }) => !/^(node:|\.\/[\w-]+\.mjs$)/.test(specifier)),
    [],
  );
});
