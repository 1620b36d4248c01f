import once from 'lodash/once';
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';

/** A file or directory, on disk or in a zip. */
export type Entry = FileEntry | Directory | Unreadable;

/** A file on disk or in a zip, whose content is read only on demand. */
export interface FileEntry {
  kind: 'file';
  name: string;
  size: number;
  parent(): Directory;
  read(): Promise<Buffer>;
  /** Calls `use` with a path at which the file's content is available until `use` has finished. */
  withPath(use: (file: string) => Promise<void>): Promise<void>;
}

export interface Directory {
  kind: 'directory';
  name: string;
  /** Returns the enclosing directory, or `undefined` at the top of a zip. */
  parent(): Directory | undefined;
  list(): Entry[];
}

interface Unreadable {
  kind: 'unreadable';
  name: string;
  reason: string;
}

/** Matches the files and directories that tools create in a clone, which the grader ignores. */
export const TOOL_FILES =
  /^(\.git|node_modules|\.venv|__pycache__|passed-answers|\.DS_Store|Thumbs\.db)$/;

/**
 * Returns the entry at a path. Instead of throwing, it returns an `unreadable` entry with the
 * reason.
 */
export function entryAt(location: string): Entry {
  const name = path.basename(location);
  try {
    const stats = statSync(location);
    if (stats.isDirectory()) return directoryAt(location);
    if (!stats.isFile()) return { kind: 'unreadable', name, reason: "it isn't a regular file" };
    return {
      kind: 'file',
      name,
      size: stats.size,
      parent: () => directoryAt(path.dirname(location)),
      read: () => readFile(location),
      withPath: (use) => use(location),
    };
  } catch (error) {
    return unreadable(name, error);
  }
}

function unreadable(name: string, error: unknown): Unreadable {
  const { code, message } = error as NodeJS.ErrnoException;
  return {
    kind: 'unreadable',
    name,
    reason: code === 'ENOENT' ? "it doesn't exist, or it is a broken link" : message,
  };
}

/** @param ancestors the real paths of the directories through which this one was reached */
function directoryAt(location: string, ancestors: string[] = []): Directory {
  const directory: Directory = {
    kind: 'directory',
    name: path.basename(location),
    parent: () => directoryAt(path.dirname(location)),
    list: once(() =>
      readdirSync(location)
        .filter((name) => !TOOL_FILES.test(name))
        .map(child),
    ),
  };

  function child(name: string): Entry {
    const entry = entryAt(path.join(location, name));
    if (entry.kind === 'file') return { ...entry, parent: () => directory };
    if (entry.kind === 'unreadable') return entry;
    try {
      const visited = [...ancestors, path.join(realpathSync(location), '/')];
      const target = path.join(realpathSync(path.join(location, name)), '/');
      if (visited.some((each) => each.startsWith(target))) {
        return { kind: 'unreadable', name, reason: 'it is a link to a directory that contains it' };
      }
      return directoryAt(path.join(location, name), visited);
    } catch (error) {
      // Another program may have removed this subdirectory since `entryAt` found it.
      return unreadable(name, error);
    }
  }

  return directory;
}
