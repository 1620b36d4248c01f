import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/**
 * Calls `use` with a new temporary directory, and returns its result. The directory is deleted
 * afterwards, or when the process exits.
 */
export async function withScratch<T>(use: (scratch: string) => Promise<T>): Promise<T> {
  const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), 'lease-lab-grade-')));
  const remove = (): void => removeDirectory(scratch);
  process.on('exit', remove);
  try {
    return await use(scratch);
  } finally {
    process.off('exit', remove);
    remove();
  }
}

function removeDirectory(directory: string): void {
  try {
    rmSync(directory, { recursive: true, force: true });
  } catch {
    // After Ctrl-C, a pending write can add a file during the removal. Node's own retries don't list
    // the directory again, so a second call is needed.
    rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
  }
}
