// Writes the kernelspecs, which tell Jupyter how to start the course's kernel and plain tslab.
import { join, resolve } from 'node:path';
import { isSame, readFile, writeFile } from '../update/files.mjs';
import { LIBRARY } from './compiler.mjs';

export const KERNELS = '.venv/share/jupyter/kernels';

/**
 * The shell script that starts a kernel. Its arguments are the kernelspec's directory, the course's
 * directory and Node's path as they were when it was written, and then the kernel's own arguments.
 */
const LAUNCH = `
# A kernelspec in .venv finds the course around it, even after a move. A copy uses the recorded path.
course=\${1%/${KERNELS}/*}
[ -f "$course/$4" ] || course=$2
program=$course/$4
[ -f "$program" ] || { echo "$program is gone. In the course, run: npm run register-kernel" >&2; exit 1; }
# Editors often lack the shell's PATH, so the recorded Node comes first.
node=$3
[ -x "$node" ] || node=node
# After a pull or an edit, lib has to be compiled again. If that fails, the kernel starts anyway.
(
  cd "$course" && [ -w ${LIBRARY.stamp} ] &&
    find lib package-lock.json -path lib/dist -prune -o -type f -cnewer ${LIBRARY.stamp} -print | grep -q . &&
    PATH=\${node%/*}:$PATH "$node" lib/course/run.mjs --no-python true
) </dev/null >&2
shift 4
exec "$node" "$program" "$@"`;

const SPECS = {
  tslab: {
    argv: ['lib/dist/kernel/main.js'],
    display_name: 'TypeScript (Lease Lab)',
    interrupt_mode: 'message',
  },
  'plain-tslab': {
    argv: ['node_modules/tslab/bin/tslab', 'kernel', '--config-path'],
    display_name: 'TypeScript (plain tslab)',
  },
};

export const KERNEL_NAMES = Object.keys(SPECS);

/** Writes both kernelspecs into a directory of Jupyter's kernels, unless they are up to date. */
export function writeKernelspecs(directory = KERNELS) {
  const launch = [
    '/bin/sh',
    '-c',
    LAUNCH,
    'kernel',
    '{resource_dir}',
    resolve('.'),
    process.execPath,
  ];
  for (const [name, { argv, ...fields }] of Object.entries(SPECS)) {
    const spec = {
      argv: [...launch, ...argv, '{connection_file}'],
      language: 'typescript',
      metadata: { lease_lab: true },
      ...fields,
    };
    const path = join(directory, name, 'kernel.json');
    const file = { content: Buffer.from(`${JSON.stringify(spec, null, 2)}\n`) };
    if (!isSame(file, readFile(path))) writeFile(path, file);
  }
}
