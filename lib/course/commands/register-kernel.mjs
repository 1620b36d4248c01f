// `npm run register-kernel` adds the course's kernels to the user's own Jupyter.
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { command, setUp } from './command.mjs';
import { ignoreOtherPythons } from '../setup/environment.mjs';
import { KERNEL_NAMES, registerKernels, unregisterKernels } from '../setup/kernelspecs.mjs';
import { findSharedInstallation } from '../setup/shared.mjs';

const HELP = `npm run register-kernel               adds the course's kernels to your own Jupyter
npm run register-kernel -- --replace  also sets aside another kernel that is called tslab
npm run register-kernel -- --remove   removes them, and restores that other kernel

Run it again after moving the course.`;

await command({ help: HELP, options: { replace: 'boolean', remove: 'boolean' }, run });

/** @param {{ replace?: true, remove?: true }} values */
async function run(values) {
  ignoreOtherPythons();
  if (!(await setUp())) process.exit(1);
  // A terminal in the course's JupyterLab inherits the course's own data directory.
  if (process.env.JUPYTER_DATA_DIR === resolve('.venv/jupyter/data')) {
    delete process.env.JUPYTER_DATA_DIR;
  }
  const data = execFileSync('.venv/bin/python', ['-m', 'jupyter', '--data-dir']).toString().trim();
  const kernels = join(data, 'kernels');
  if (values.remove) {
    unregisterKernels(kernels);
    return console.log(`The course's kernels are removed from ${kernels}.`);
  }
  if (findSharedInstallation()) {
    return console.log('The shared installation has already added the kernels for all users.');
  }
  registerKernels(kernels, values);
  console.log(`${KERNEL_NAMES.join(' and ')} are registered in ${kernels}.`);
}
