// Installs the course's extensions in a JupyterLab that the course doesn't configure.
import * as fs from 'node:fs';
import { join } from 'node:path';

const JUPYTERLAB = 'lib/course/jupyterlab';
export const EXTENSIONS = ['lease-lab', 'lease-lab-shared'];

/**
 * JupyterLab serves the files in an extension's directory. That is how students get the game and
 * the course's style sheet without any change to the hub's configuration.
 *
 * @param {string} directory
 */
export function copyExtensions(directory) {
  for (const name of EXTENSIONS) {
    fs.rmSync(join(directory, name), { recursive: true, force: true });
    fs.cpSync(join(JUPYTERLAB, name), join(directory, name), { recursive: true });
  }
  const files = join(directory, 'lease-lab-shared');
  fs.cpSync(join(JUPYTERLAB, 'custom.css'), join(files, 'custom.css'));
  fs.cpSync('lib/dist/pages', join(files, 'pages'), { recursive: true });
}
