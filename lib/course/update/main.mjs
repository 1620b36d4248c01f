// Updates the course in the current directory. Everything in this directory needs only Node and git,
// since it has to run in a course that is older, half updated, or full of conflict marks.
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

// An interrupted update may have replaced only some of the files in this directory. In that case it has
// left a complete copy of the updater behind, which finishes the job.
const copy = '.lease-lab/updating/update.mjs';
try {
  const { update } = await import(existsSync(copy) ? pathToFileURL(copy).href : './update.mjs');
  update(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
