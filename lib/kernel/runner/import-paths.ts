// Decides what an import's path means. The type check accepts more paths than Node can load, so each
// of those has to lead either to a TypeScript file or to advice on what to write instead.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

/** What the type check may add to a path, once it has removed the path's own extension. */
const TYPESCRIPT_ENDINGS = ['.ts', '.mts', '.cts', '.d.ts', '/index.ts', '/index.d.ts'];

/**
 * Shortens `'../lib/index'` to `'../lib'`, so that both give the compiled library. A second copy from
 * the sources would have its own classes and servers.
 *
 * @param from absolute path of the importing file
 */
export function withoutLibraryIndex(name: string, from: string): string {
  const directory = name.replace(/\/index(\.[jt]s)?$/, '');
  if (!isPath(directory)) return name;
  const target = path.resolve(from, '..', directory);
  return target === libraryAround(target) ? directory : name;
}

/** Returns the TypeScript file that an import means, or `undefined` if Node has to load the module. */
export function sourceFileOf(name: string, from: string): string | undefined {
  if (!name.startsWith('.')) return undefined;
  const file = path.resolve(from, '..', name.replace(/(\.[jt]s)?$/, '.ts'));
  if (existsSync(file)) return file;
  const index = path.resolve(from, '..', name, 'index.ts');
  // The indexes of the library's directories would load most of the library a second time.
  const isOwnIndex = existsSync(index) && !libraryAround(index);
  return isOwnIndex && !canNodeFind(name, from) ? index : undefined;
}

/** Returns what to write instead of an import that has failed, if its path may be the cause. */
export function adviceOnImport(name: string, from: string): string | undefined {
  if (!isPath(name) || libraryAround(from)) return undefined;
  const target = path.resolve(from, '..', name);
  const library = libraryAround(target);
  if (library) {
    if (target === library) return undefined;
    const relative = path.relative(path.dirname(from), library).replace(/^(?!\.)/, './');
    return `Import from '${relative}' instead of '${name}', because most of the library's parts can't be loaded separately.`;
  }
  // A learner may copy the notebook's import into a file such as helpers/index.ts.
  if (
    name === '../lib' &&
    !existsSync(target) &&
    libraryAround(path.resolve(target, '../../lib'))
  ) {
    return `${from} is in a subdirectory, so '../lib' doesn't lead to the library. Write '../../lib' there instead.`;
  }
  const isJavaScript = canNodeFind(name, from) && !/\.[cm]?ts$/.test(name);
  if (isJavaScript || sourceFileOf(name, from)) return undefined;
  const stem = target.replace(/\.[cm]?[jt]sx?$/, '');
  if (!TYPESCRIPT_ENDINGS.some((ending) => existsSync(stem + ending))) return undefined;
  return `'${name}' can't be loaded. Put the code into a file such as helper.ts, and import it by a relative path such as './helper'. If you need only types, write \`import type\` instead.`;
}

function isPath(name: string): boolean {
  return name.startsWith('.') || path.isAbsolute(name);
}

/**
 * Returns the course's `lib` if that directory is or contains the path. It is recognised by its
 * content, because on a hub each student has their own sources, and shares only the compiled files.
 */
function libraryAround(target: string): string | undefined {
  const [directory] = /^.*\/lib(?=\/|$)/.exec(target) ?? [];
  return directory && existsSync(path.join(directory, 'course/run.mjs')) ? directory : undefined;
}

function canNodeFind(name: string, from: string): boolean {
  try {
    createRequire(from).resolve(name);
    return true;
  } catch {
    return false;
  }
}
