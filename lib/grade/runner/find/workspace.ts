import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { LIBRARY_ROOT } from '../../../root';
import type { Directory, Entry, FileEntry } from './entries';
import { enforce, LIMITS, megabytes } from '../limits';
import { decodeText } from '../read-notebook';
import { uploadIn } from './platform-names';

/**
 * Creates a minimal copy of the course for one notebook, with links to the grader's library and
 * copies of the learner's files that the code mentions. As a result, `./helper` is the learner's
 * file, but `../lib` is the grader's library, even if the learner has changed the library in their
 * clone.
 *
 * @returns the directory in which the notebook should run
 */
export async function createWorkspace(
  scratch: string,
  notebook: FileEntry,
  sources: string[],
): Promise<string> {
  const workspace = await mkdtemp(path.join(scratch, 'notebook-'));
  await mkdir(path.join(workspace, 'exercises'));
  for (const [destination, text] of await referencedFiles(notebook, sources)) {
    await mkdir(path.join(workspace, destination, '..'), { recursive: true });
    await writeFile(path.join(workspace, destination), text);
  }
  // The links are created last, so that no student's file can be written through one of them.
  for (const [name, target] of LINKS) await symlink(target, path.join(workspace, name));
  return path.join(workspace, 'exercises');
}

/**
 * Returns the source with every import of the library changed to `../lib`. A notebook that has been
 * moved may import it by another path, such as `./lib` or `/home/a/course/lib/index`. A path
 * stays as it is only if it leads to another module that the grader can find, because a missing
 * directory or package may be the learner's copy of the course.
 */
export function withCourseImport(source: string, notebook: FileEntry): string {
  const exists = (file: string): boolean =>
    isInstalled(file) || fileNamedIn(notebook, file) !== undefined;
  const isOtherModule = (specifier: string): boolean => {
    const lib = specifier.replace(/\/(index(\.[jt]s)?)?$/, '');
    if (lib === LIBRARY || exists(`${lib}/course/run.mjs`)) return false;
    const endings = ['.ts', '.js', '/index.ts', '/index.js', '/index.json'];
    return endings.some((ending) => exists(lib + ending));
  };
  return source.replace(PATH_TO_LIB, (specifier) =>
    isOtherModule(specifier) ? specifier : LIBRARY,
  );
}

/** Returns whether an absolute path, or a path into a package, leads to a file on the grader's machine. */
function isInstalled(file: string): boolean {
  if (path.isAbsolute(file) && existsSync(file)) return true;
  const [, inPackage] = /.*\bnode_modules\/(.*)/.exec(path.normalize(file)) ?? [];
  return inPackage !== undefined && existsSync(path.join(PACKAGES, inPackage));
}

/**
 * This path always means the grader's library, so it is never looked up among the submitted files.
 * Doing so would list the whole class's directory once for each student.
 */
const LIBRARY = '../lib';

const PATH_TO_LIB =
  /(?<=\bfrom\s?['"])[./][^'"\n]{0,300}(?<=\/)lib(\/|\/index(\.[jt]s)?)?(?=['"])/g;

const PACKAGES = path.join(require.resolve('lodash/package.json'), '../..');

const LINKS = new Map([
  ['lib', path.join(LIBRARY_ROOT, 'lib')],
  ['data', path.join(LIBRARY_ROOT, 'data')],
  ['package.json', path.join(LIBRARY_ROOT, 'package.json')], // This resolves 'lease-lab'.
  ['node_modules', PACKAGES],
]);

/**
 * Matches the content of a string that looks like a relative path, such as `'./helper'` or
 * `'query.sql'`.
 */
const RELATIVE_PATH = /(?<=['"`])(?:\.\.?\/[^'"`\n]{1,200}|[\w/-]{1,200}\.[a-z]{2,4})(?=['"`])/g;

/** Canvas adds a number to the name of a file that is uploaded again, and eventually a UUID. */
const REPEAT_SUFFIX = /-(\d+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})(?=\.\w+$)/;

/**
 * Returns the text of each file that the sources mention, directly or through another file, by its
 * path in the workspace.
 */
async function referencedFiles(
  notebook: FileEntry,
  sources: string[],
): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  const queue = sources.map((source) => ({ source, from: notebook, directory: 'exercises' }));
  let bytes = 0;
  for (const { source, from, directory } of queue) {
    for (const candidate of [...new Set(source.match(RELATIVE_PATH))].flatMap(candidatesFor)) {
      const destination = path.join(directory, candidate);
      const [top] = destination.split(path.sep);
      if (top === '..' || LINKS.has(top) || files.has(destination)) continue;
      const file = fileNamedIn(from, candidate);
      if (file?.kind !== 'file') continue;
      bytes += file.size;
      enforce('the size of the files that it imports', bytes, LIMITS.fileBytes, megabytes);
      const text = decodeText(await file.read());
      files.set(destination, text);
      if (/\.[cm]?[jt]s$/.test(destination))
        queue.push({ source: text, from: file, directory: path.dirname(destination) });
    }
  }
  return files;
}

function candidatesFor(specifier: string): string[] {
  if (specifier === LIBRARY) return [];
  const stem = specifier.replace(/\.js$/, '');
  const endings = ['.ts', '.js', '.json', '/index.ts', '/index.js'];
  return [specifier, ...endings.map((ending) => stem + ending)];
}

function fileNamedIn(from: FileEntry, relativePath: string): Entry | undefined {
  return resolve(from, relativePath) ?? uploadedWith(from, path.normalize(relativePath));
}

function resolve(from: FileEntry, relativePath: string): Entry | undefined {
  let entry: Entry | undefined = from.parent();
  for (const part of path.normalize(relativePath).split(path.sep)) {
    if (entry?.kind !== 'directory') return undefined;
    entry = part === '..' ? entry.parent() : childOf(entry, part);
  }
  return entry;
}

function childOf(directory: Directory, name: string): Entry | undefined {
  return directory.list().find((entry) => entry.name.normalize() === name.normalize());
}

/**
 * Finds the file that the same student uploaded as `name`. A second upload of `helper.ts` may have
 * been renamed to `helper-1.ts`.
 */
function uploadedWith(file: FileEntry, name: string): Entry | undefined {
  const { owner = '', file: ownName } = uploadIn(file.name) ?? {};
  if (!ownName) return undefined;
  const nameOf = (entry: Entry): string => uploadIn(entry.name)?.file ?? '';
  const uploads = file
    .parent()
    .list()
    .filter((entry) => entry.name.startsWith(owner) && uploadIn(entry.name)?.owner === owner);
  // A student may have made several attempts, so a file with exactly the same prefix is preferred.
  const inSameAttempt = file.name.slice(0, -ownName.length) + name;
  return (
    uploads.find((entry) => entry.name === inSameAttempt) ??
    uploads.find((entry) => nameOf(entry) === name) ??
    uploads.find((entry) => nameOf(entry).replace(REPEAT_SUFFIX, '') === name)
  );
}
