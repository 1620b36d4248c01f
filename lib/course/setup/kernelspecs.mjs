// Puts the two kernels where the Jupyter of .venv finds them, whoever starts it.
import { join, resolve } from 'node:path';
import { isSame, readFile, writeFile } from '../update/files.mjs';

export const KERNELS = '.venv/share/jupyter/kernels';

// A kernelspec that is still in .venv finds the course around it, even after a move. A copy, and an
// editor that doesn't fill in {resource_dir}, use the recorded path. Editors often lack the shell's PATH.
const LAUNCH = `course=\${1%/${KERNELS}/*}
[ -f "$course/$4" ] || course=$2
program=$course/$4
[ -f "$program" ] || { echo "$program is gone. In the course, run: npm run register-kernel" >&2; exit 1; }
node=$3
[ -x "$node" ] || node=node
shift 4
exec "$node" "$program" "$@"`;

const SPECS = {
  tslab: {
    argv: ['lib/dist/kernel/main.js'],
    display_name: 'TypeScript (tslab)',
    interrupt_mode: 'message',
  },
  'plain-tslab': {
    argv: ['node_modules/tslab/bin/tslab', 'kernel', '--config-path'],
    display_name: 'TypeScript (plain tslab)',
  },
};

export const KERNEL_NAMES = Object.keys(SPECS);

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
