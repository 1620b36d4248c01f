import { spawnSync } from 'node:child_process';

/** Installs ruff and mypy, which the set-up leaves out since a learner never needs them. */
export function installLinters(): boolean {
  const args = [
    'pip',
    'install',
    '-q',
    '-p',
    '.venv',
    '-r',
    'lib/course/dev/requirements-lint.txt',
  ];
  if (process.env.LEASE_LAB_OFFLINE) args.push('--offline');
  return spawnSync('.venv/bin/uv', args, { stdio: ['ignore', 2, 2] }).status === 0;
}
