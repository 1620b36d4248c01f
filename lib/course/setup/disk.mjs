// Recognises a full disk, which npm, pip and the compiler each report in their own way.
import { statfsSync } from 'node:fs';
import { resolve } from 'node:path';

/** With less space than this, saving a notebook or compiling lib may fail. */
const MIN_FREE_BYTES = 5_000_000;

export const HOW_TO_FREE_SPACE = `make room in ${resolve('.')}, your home directory and the temporary directory, because the set-up needs about 1 GB and keeps caches of its downloads`;

/** Returns whether the disk that holds the course has practically no space left. */
export function isDiskFull() {
  const { blocks, bavail, bsize } = statfsSync('.');
  // Some network and virtual disks report no size at all.
  return blocks > 0 && bavail * bsize < MIN_FREE_BYTES;
}
