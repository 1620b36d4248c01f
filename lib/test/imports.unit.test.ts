import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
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

const EXTENSION = 'course/jupyterlab/lease-lab';
/**
 * The directories inside the kernel and the extension, and the others that each may import. The files at
 * the top of either part may import all of its directories. lib/README.md describes the same layers.
 */
const LAYERS: Record<string, Record<string, string[]>> = {
  kernel: {
    compiler: [],
    protocol: ['compiler'],
    runner: ['compiler', 'protocol'],
    notebook: ['compiler', 'protocol', 'runner'],
  },
  [EXTENSION]: {
    common: [],
    kernel: ['common'],
    panel: ['common'],
    saving: ['common'],
    keys: ['common', 'kernel', 'panel', 'saving'],
    reading: ['common', 'kernel', 'panel', 'saving'],
  },
};
/** The kernel's files that the pages may import. They have to work in a browser. */
const SHARED_WITH_PAGES = [
  'kernel/compiler/bare-object.ts',
  'kernel/compiler/comments.ts',
  'kernel/compiler/hints.ts',
  'kernel/compiler/names.ts',
  'kernel/compiler/references.ts',
  'kernel/compiler/syntax-error.ts',
  'kernel/notebook/check-lines.json',
  'kernel/notebook/ignored-redefinitions.ts',
  'kernel/notebook/lost-names.ts',
  'kernel/notebook/missing-check.ts',
  'kernel/notebook/origin.ts',
  'kernel/notebook/provided-code.ts',
  'kernel/protocol/messages.ts',
  'kernel/protocol/output-limit.ts',
];

const COMMENT_LINE = /^\s*(\/?\*|\/\/).*/gm;
const IMPORT_IN_CODE = /(\bimport type\b[^']*)?(?:\bfrom|\bimport|\brequire\()\s*\(?'([^']+)'/g;
const IMPORT_IN_JSDOC = /(?:@import\b[^']*\bfrom\s*|\bimport\()'([^']+)'/g;

/** Returns a file's imports, including the types that an .mjs file imports in its JSDoc comments. */
function importsIn(file: string): { specifier: string; isTypeOnly: boolean }[] {
  const source = readFileSync(join('lib', file), 'utf8');
  const code = source.replace(COMMENT_LINE, '');
  const comments = (file.endsWith('.mjs') && source.match(COMMENT_LINE)) || [];
  const inCode = [...code.matchAll(IMPORT_IN_CODE)];
  const inComments = [...comments.join('\n').matchAll(IMPORT_IN_JSDOC)];
  return [
    ...inCode.map(([, importType, specifier]) => ({ specifier, isTypeOnly: !!importType })),
    ...inComments.map(([, specifier]) => ({ specifier, isTypeOnly: true })),
  ];
}

const files = readdirSync('lib', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\/.*\.(ts|mjs)$/.test(file) && !file.startsWith('dist/'))
  .filter((file) => !/\.test\.|\btest\/|\bbench\b/.test(file));
const imports = files.flatMap((file) =>
  importsIn(file).map((found) => ({ file, from: file.split('/')[0], ...found })),
);

/** The imports of our own files, each with the name that the imported file has on disk. */
const fileImports = imports
  .filter(({ specifier }) => specifier.startsWith('.'))
  .map((found) => {
    const path = join(found.file, '..', found.specifier);
    const names = [`${path}.ts`, path.replace(/\.js$/, '.d.ts')];
    return { ...found, target: names.find((name) => files.includes(name)) ?? path };
  });

/** Returns the directory of a part that contains a file, which is `.` for a file at the part's top. */
function layerOf(file: string, part: string): string {
  // JupyterLab's types are in the lowest layer, because every directory of the extension uses them.
  if (file === `${EXTENSION}/api.d.ts`) return 'common';
  return dirname(relative(part, file)).split('/')[0];
}

/** Returns the imports that are on a cycle or lead to a cycle, each as a pair of importer and imported. */
function cyclesIn(pairs: string[][]): string[][] {
  const importers = new Set(pairs.map(([importer]) => importer));
  const remaining = pairs.filter(([, imported]) => importers.has(imported));
  return remaining.length === pairs.length ? pairs : cyclesIn(remaining);
}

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

for (const [part, layers] of Object.entries(LAYERS)) {
  const inside = fileImports.filter(({ file, target }) =>
    [file, target].every((path) => path.startsWith(`${part}/`)),
  );

  test(`imports inside ${part} follow its layers, even if they import only types`, () => {
    const directories = files
      .filter((file) => file.startsWith(`${part}/`))
      .map((file) => layerOf(file, part));
    assert.deepEqual(new Set(directories), new Set(['.', ...Object.keys(layers)]));
    const wrong = inside.filter(({ file, target }) => {
      const [from, to] = [layerOf(file, part), layerOf(target, part)];
      return from !== '.' && from !== to && !layers[from].includes(to);
    });
    assert.ok(inside.some(({ isTypeOnly }) => isTypeOnly));
    assert.deepEqual(wrong, []);
  });

  test(`neither the layers nor the files of ${part} form a cycle`, () => {
    const permitted = Object.entries(layers).flatMap(([from, all]) => all.map((to) => [from, to]));
    assert.deepEqual(cyclesIn(permitted), []);
    assert.deepEqual(cyclesIn(inside.map(({ file, target }) => [file, target])), []);
  });
}

test('the pages import only the listed files of the kernel', () => {
  const ofPages = fileImports.filter(
    ({ from, target }) => from === 'site' && target.startsWith('kernel/'),
  );
  assert.ok(ofPages.length > 0);
  assert.deepEqual(
    ofPages.filter(({ target }) => !SHARED_WITH_PAGES.includes(target)),
    [],
  );
});

test("the kernel's files for the pages load no module of Node and no other file of the kernel", () => {
  const wrong = [
    ...imports.filter(({ specifier }) => specifier.startsWith('node:')),
    ...fileImports.filter(({ target }) => !SHARED_WITH_PAGES.includes(target)),
  ].filter(({ file, isTypeOnly }) => SHARED_WITH_PAGES.includes(file) && !isTypeOnly);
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
  // The updater never loads the types that its comments import, so those may come from a package.
  const ofUpdater = imports.filter(
    ({ file, isTypeOnly }) => file.startsWith('course/update/') && !isTypeOnly,
  );
  assert.ok(ofUpdater.length > 0);
  assert.deepEqual(
    ofUpdater.filter(({ specifier }) => !/^(node:|\.\/[\w-]+\.mjs$)/.test(specifier)),
    [],
  );
});
