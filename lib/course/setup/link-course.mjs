// The kernelspecs of a shared installation run this before they start a kernel, in the notebook's
// directory. It links the student's course to the installation, so that `import '../lib'` works
// without any set-up. Whatever it prints is shown under the first cell that the student runs.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setUp } from '../commands/command.mjs';
import { isCompiled, LIBRARY } from './compiler.mjs';
import { linkTo, ownParts, warnIfOutdated } from './shared.mjs';

const SHARED = resolve(import.meta.dirname, '../../..');
const COPY_IS_TOO_OLD =
  'Your notebooks run, but your copy of the course is too old to use commands such as "npm run grade" with the shared installation. To fix that, run "npm run update" in a terminal in the course\'s directory.';

/** @returns {Promise<string | undefined>} a notice for the student */
async function linkCourse() {
  const course = ['.', '..'].find((each) => existsSync(join(each, 'lib/course/run.mjs')));
  if (!course) return undefined;
  process.chdir(course);
  const own = ownParts();
  if (own.length === 0) {
    linkTo(SHARED);
    return existsSync('lib/course/setup/shared.mjs') ? warnIfOutdated(SHARED) : COPY_IS_TOO_OLD;
  }
  if (['lib/dist/index.js', 'node_modules'].every((path) => existsSync(path))) {
    // The copy's own kernel would compile its library after a pull or an edit, so this one does too.
    if (existsSync(LIBRARY.stamp) && !isCompiled(LIBRARY)) await setUp('--no-python');
    return undefined;
  }
  return `This copy of the course can't use the shared library, because it has an incomplete installation of its own. Delete ${own.join(' and ')} from ${resolve('.')}, and then restart the kernel.`;
}

try {
  process.stdout.write((await linkCourse()) ?? '');
} catch (error) {
  process.stdout.write(/** @type {Error} */ (error).message);
}
