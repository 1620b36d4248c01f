import { cpSync, existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';

/** Fills a directory by calling `build`. The other test files of the same run get a copy of its result. */
export function buildOnce(
  name: string,
  directory: string,
  build: (directory: string) => void,
): void {
  const shared = process.env.LEASE_LAB_FIXTURES && join(process.env.LEASE_LAB_FIXTURES, name);
  if (shared && existsSync(shared)) return cpSync(shared, directory, { recursive: true });
  build(directory);
  if (!shared) return;
  // The copy is renamed when it is complete, so that another test file can't see half of it.
  const copy = `${shared}-${process.pid}`;
  cpSync(directory, copy, { recursive: true });
  try {
    renameSync(copy, shared);
  } catch (error) {
    if (!existsSync(shared)) throw error; // Otherwise, another test file was faster.
  }
}
