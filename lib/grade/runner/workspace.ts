import { mkdir, mkdtemp, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { LIBRARY_ROOT } from '../../root';
import type { Directory, Entry, FileEntry } from './entries';
import { enforce, LIMITS, megabytes } from './limits';
import { decodeText } from './read-notebook';

/** The directory of the course. */

/**
 * Lays out a small course: this library, and the learner's own files that the code names. So
 * `./helper` is the learner's, and `../lib` is ours, even where a clone has changed its own.
 *
 * @returns the directory that stands for the notebook's
 */
export async function createWorkspace(
  scratch: string,
  notebook: FileEntry,
  sources: string[],
): Promise<string> {
  const workspace = await mkdtemp(path.join(scratch, 'notebook-'));
  await mkdir(path.join(workspace, 'exercises'));
  for (const [place, text] of await ownFiles(notebook, sources)) {
    await mkdir(path.join(workspace, place, '..'), { recursive: true });
    await writeFile(path.join(workspace, place), text);
  }
  // Last, so that nothing is ever written through a link.
  for (const [name, target] of LINKS) await symlink(target, path.join(workspace, name));
  return path.join(workspace, 'exercises');
}

/** A notebook that was moved imports the library by another path, such as `./lib` or `/home/a/course/lib`. */
export function withCourseImport(source: string, notebook: FileEntry): string {
  const isOwnFile = (specifier: string): boolean =>
    specifier !== LIBRARY &&
    ['.ts', '.js'].some((ending) => fileNamedIn(notebook, specifier + ending));
  return source.replace(PATH_TO_LIB, (specifier) => (isOwnFile(specifier) ? specifier : LIBRARY));
}

/** Always ours. Looking for it would list the whole class once for each student. */
const LIBRARY = '../lib';

const PATH_TO_LIB = /(?<=\bfrom\s?['"])[./][^'"\n]{0,300}(?<=\/)lib\/?(?=['"])/g;

const LINKS = new Map([
  ['lib', path.join(LIBRARY_ROOT, 'lib')],
  ['data', path.join(LIBRARY_ROOT, 'data')],
  ['package.json', path.join(LIBRARY_ROOT, 'package.json')], // for imports from 'lease-lab'
  ['node_modules', path.join(require.resolve('lodash/package.json'), '../..')],
]);

/** A string such as `'./helper'` or `'query.sql'`. */
const RELATIVE_PATH = /(?<=['"`])(?:\.\.?\/[^'"`\n]{1,200}|[\w/-]{1,200}\.[a-z]{2,4})(?=['"`])/g;

/** What Moodle and Canvas put before a file's name. The group identifies the student. */
const UPLOAD_PREFIXES = [/^(.+_assignsubmission_file)_/, /^(.*?(?:anon_[^_]+|_\d+))_\d+_/];

/** The files that the sources name, and those that these name, by their place in the workspace. */
async function ownFiles(notebook: FileEntry, sources: string[]): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  const queue = sources.map((source) => ({ source, from: notebook, directory: 'exercises' }));
  let bytes = 0;
  for (const { source, from, directory } of queue) {
    for (const candidate of [...new Set(source.match(RELATIVE_PATH))].flatMap(candidatesFor)) {
      const place = path.join(directory, candidate);
      const [top] = place.split(path.sep);
      if (top === '..' || LINKS.has(top) || files.has(place)) continue;
      const file = fileNamedIn(from, candidate);
      if (file?.kind !== 'file') continue;
      bytes += file.size;
      enforce('the size of the files that it imports', bytes, LIMITS.fileBytes, megabytes);
      const text = decodeText(await file.read());
      files.set(place, text);
      if (/\.[cm]?[jt]s$/.test(place))
        queue.push({ source: text, from: file, directory: path.dirname(place) });
    }
  }
  return files;
}

function candidatesFor(specifier: string): string[] {
  if (specifier === LIBRARY) return [];
  const stem = specifier.replace(/\.js$/, '');
  return [specifier, ...['.ts', '.js', '.json', '/index.js'].map((ending) => stem + ending)];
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

/** The same student's upload of that name. A second upload of `helper.ts` may be `helper-1.ts`. */
function uploadedWith(file: FileEntry, name: string): Entry | undefined {
  const prefix = UPLOAD_PREFIXES.find((each) => each.test(file.name));
  if (!prefix) return undefined;
  const studentOf = (entry: Entry): string | undefined => prefix.exec(entry.name)?.[1];
  const nameOf = (entry: Entry): string => entry.name.replace(prefix, '');
  const uploads = file
    .parent()
    .list()
    .filter((entry) => studentOf(entry) === studentOf(file));
  return (
    uploads.find((entry) => nameOf(entry) === name) ??
    uploads.find((entry) => nameOf(entry).replace(/-\d+(?=\.\w+$)/, '') === name)
  );
}
