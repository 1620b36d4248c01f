// PostgreSQL refuses to run as root, so root runs it as the user `nobody`, who needs access to its files.
import { realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

const OTHERS_MAY_ENTER = 0o001;

/** Returns whether this process runs as root and the user `nobody` can't enter the directory. */
export function isClosedToPostgres(directory: string): boolean {
  if (process.getuid?.() !== 0) return false;
  for (let path = realpathSync(directory); path !== dirname(path); path = dirname(path)) {
    if (!(statSync(path).mode & OTHERS_MAY_ENTER)) return true;
  }
  return false;
}
