// `npm run register-kernel` adds the course's kernels to the user's own Jupyter.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { command, setUp } from './command.mjs';
import { KERNEL_NAMES, writeKernelspecs } from '../setup/kernelspecs.mjs';

const HELP = `npm run register-kernel               adds the course's kernels to your own Jupyter
npm run register-kernel -- --replace  also sets aside another kernel that is called tslab
npm run register-kernel -- --remove   removes them, and restores that other kernel

Run it again after moving the course.`;

await command({ help: HELP, options: { replace: 'boolean', remove: 'boolean' }, run });

/** @param {{ replace?: true, remove?: true }} values */
function run(values) {
  if (!setUp()) process.exit(1);
  // A terminal in the course's JupyterLab inherits the course's own data directory.
  if (process.env.JUPYTER_DATA_DIR === resolve('.venv/jupyter/data')) {
    delete process.env.JUPYTER_DATA_DIR;
  }
  const data = execFileSync('.venv/bin/python', ['-m', 'jupyter', '--data-dir']).toString().trim();
  const kernels = join(data, 'kernels');
  const specs = KERNEL_NAMES.map((name) => join(kernels, name, 'kernel.json'));
  const foreign = specs.filter(
    (spec) => existsSync(spec) && !readFileSync(spec, 'utf8').includes('"lease_lab"'),
  );
  if (values.remove) {
    for (const spec of specs.filter((each) => !foreign.includes(each))) {
      rmSync(spec, { force: true });
      if (existsSync(`${spec}.kept`)) renameSync(`${spec}.kept`, spec);
    }
    return console.log(`The course's kernels are removed from ${kernels}.`);
  }
  if (foreign.length > 0 && !values.replace) {
    throw new Error(`${foreign[0]} belongs to another kernel.\n\n${HELP}`);
  }
  for (const spec of foreign) renameSync(spec, `${spec}.kept`);
  writeKernelspecs(kernels);
  console.log(`${KERNEL_NAMES.join(' and ')} are registered in ${kernels}.`);
}
