// Builds the worker that runs cells and the worker that checks types, with the files that they
// load.
// Undocumented: This file relies on the names of the files in the packages PGlite and assert.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'esbuild';
import type { PGliteFiles } from '../client/postgres/postgres';
import { bundle, CLIENT, LIB } from './bundle';
import { SERVER_ONLY_NAMES } from './needs';
import type { OutputDirectory } from './output-directory';

/** Returns the paths of the SQL and the price files that the importer reads. */
export const importerFiles = (): string[] =>
  ['lib/real/importer.sql', 'data/monday.csv', 'data/tuesday.csv'].filter(existsSync);

/** Writes the scripts of both workers, and the type declarations that the editor uses. */
export async function writeWorkers(out: OutputDirectory, pglite: PGliteFiles): Promise<void> {
  const files = importerFiles().map((file) => [file, readFileSync(file, 'base64')]);
  out.write('types.json', JSON.stringify(declarations(out)));
  await bundle(out, ['entries/cell-worker.ts', 'entries/type-worker.ts'], {
    keepNames: true, // learners see the names of classes
    plugins: [postgresInPage, assertInPage],
    alias: { 'csv-parse/sync': 'csv-parse/browser/esm/sync' },
    external: ['node:module'], // PGlite asks for it only in Node
    absWorkingDir: LIB,
    define: {
      SERVER_ONLY_NAMES: JSON.stringify(SERVER_ONLY_NAMES),
      IMPORTER_FILES: JSON.stringify(Object.fromEntries(files)),
      PGLITE_FILES: JSON.stringify(pglite),
    },
  });
}

/**
 * Writes PGlite's files, and returns their directory and size. We compress them ourselves, so that
 * the size which a page announces is right on any host. They aren't named `.gz`, because some hosts
 * would then decompress them.
 */
export function writePGlite(out: OutputDirectory): PGliteFiles {
  const dist = dirname(require.resolve('@electric-sql/pglite'));
  const { version } = JSON.parse(readFileSync(join(dist, '../package.json'), 'utf8'));
  const directory = `pglite-${version}`;
  let bytes = 0;
  for (const name of ['pglite.wasm', 'initdb.wasm', 'pglite.data']) {
    const file = `${directory}/${name}.bin`;
    const compressed = out.read(file) ?? gzipSync(readFileSync(join(dist, name)));
    out.write(file, compressed);
    out.sources.add(join(dist, name));
    bytes += compressed.length;
  }
  return { directory, bytes };
}

const REPLACEMENTS = new Map([
  [join(LIB, 'real/servers/postgres'), join(CLIENT, 'postgres/postgres.ts')],
  [join(LIB, 'real/importer/host'), join(CLIENT, 'postgres/host.ts')],
]);

const postgresInPage: Plugin = {
  name: 'postgres-in-page',
  setup({ onResolve }) {
    onResolve({ filter: /\/(postgres|host)$/ }, ({ resolveDir, path }) => ({
      path: REPLACEMENTS.get(join(resolveDir, path)),
    }));
  },
};

/**
 * npm's `assert` and its `util` expect a `process`. A global one would make other code believe that
 * it runs in Node. And their `inspect` prints a BigInt, such as a token, as `{}`.
 */
const assertInPage: Plugin = {
  name: 'assert-in-page',
  setup({ onLoad }) {
    onLoad({ filter: /node_modules.(assert.build.*|util.util)\.js$/ }, ({ path }) => {
      const inspect = path.endsWith('util.js')
        ? "exports.inspect = require('node-inspect-extracted').inspect;"
        : '';
      return {
        contents: `'use strict'; var process = { env: {} };\n${readFileSync(path, 'utf8')}\n${inspect}`,
      };
    });
  },
};

/**
 * Node's own declarations would be larger than all the others together, so we only declare this.
 */
const NODE = `declare module 'node:timers/promises' {
  function setTimeout<T = void>(ms?: number, value?: T, options?: { signal?: AbortSignal }): Promise<T>;
  function setImmediate<T = void>(value?: T, options?: { signal?: AbortSignal }): Promise<T>;
  const scheduler: { yield(): Promise<void> };
}
declare const setImmediate: {
  <Values extends any[]>(callback: (...values: Values) => void, ...values: Values): number;
  (callback: (value: void) => void): number;
};
declare const clearImmediate: (id?: number) => void;`;

/** Returns the declaration files for the language, the library and a page's modules, by path. */
export function declarations(out: Pick<OutputDirectory, 'sources'>): Record<string, string> {
  const read = (directory: string, names: RegExp, to: string) =>
    readdirSync(directory, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.d.ts') && names.test(name))
      .map((name) => {
        out.sources.add(join(directory, name));
        return [`${to}/${name}`, readFileSync(join(directory, name), 'utf8')];
      });
  const typesOf = (name: string) => dirname(require.resolve(`@types/${name}/package.json`));
  return Object.fromEntries([
    ...read(dirname(require.resolve('typescript-6')), /^lib\.(es|dec|webworker\.d)/, ''),
    ...read(
      join(LIB, 'dist'),
      /^(index|browser|explore|sim|show|grade|race|real)\b(?!.*[./]test[./])/,
      '/lib',
    ),
    ...read(typesOf('lodash'), /^(index\.|common)/, '/node_modules/@types/lodash'),
    ...read(typesOf('node'), /^assert/, '/node'),
    ['/node/timers.d.ts', NODE],
  ]);
}
