// `npm run lint` and `npm run format`. The set-up has already type-checked the TypeScript. The
// linter is oxlint, because typescript-eslint needs an API that TypeScript 7 lacks.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { command } from '../commands/command.mjs';
import { closingLine } from './test-plan';

const HELP = `npm run lint     checks the style and the types of TypeScript, scripts and Python
npm run format   formats them`;

/** These are older than ruff, mypy and the type check of scripts. Every other file is checked. */
const EXEMPT = [
  'lib/course/exercise.py',
  'lib/course/jupyterlab/config.py',
  'lib/course/make.py',
  'lib/course/notebooks.py',
  'lib/course/reset.py',
  'lib/course/run.mjs',
  'lib/course/dev/bench.py',
  'lib/kernel/test/kernel.py',
  'lib/kernel/test/protocol.py',
  'lib/kernel/test/start.py',
];
const CONFIG = 'lib/course/dev/pyproject.toml';

function lint({ format }: { format?: true }): void {
  const results = (format ? formatters() : checks()).map(succeeds);
  const failed = results.filter((passed) => !passed).length;
  console.log(closingLine({ passed: results.length - failed, failed, skipped: 0 }));
  process.exitCode = failed > 0 ? 1 : 0;
}

function formatters(): string[][] {
  return [
    ['prettier', '--write', '--log-level=warn', '.'],
    ...forFiles('.py', ['ruff', 'format', '--config', CONFIG]),
  ];
}

function checks(): string[][] {
  const tsc = [process.execPath, 'node_modules/typescript/bin/tsc', '--ignoreConfig', '--noEmit'];
  const forNode = ['--module', 'nodenext', '--types', 'node', '--skipLibCheck'];
  return [
    ['oxlint', '--deny-warnings'],
    ['knip', '--config', 'lib/course/dev/knip.json'],
    ['prettier', '--check', '.'],
    ...forFiles('.mjs', [...tsc, ...forNode, '--checkJs', '--strict']),
    ...forFiles('.py', ['ruff', 'check', '--config', CONFIG]),
    ...forFiles('.py', ['ruff', 'format', '--check', '--config', CONFIG]),
    ...forFiles('.py', ['mypy', '--config-file', CONFIG]),
  ];
}

/** Returns the command with the files of that kind, if there are any. Tests need no types. */
function forFiles(extension: string, argv: string[]): string[][] {
  const files = readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(extension) && !file.startsWith('dist/'))
    .map((file) => `lib/${file}`)
    .filter((file) => !EXEMPT.includes(file) && !file.endsWith('.test.mjs'));
  return files.length > 0 ? [[...argv, ...files]] : [];
}

function succeeds([program, ...args]: string[]): boolean {
  const { status, error } = spawnSync(program, args, { stdio: 'inherit' });
  if (status !== 0) console.log(`✗ ${error?.message ?? [program, ...args].join(' ')}`);
  return status === 0;
}

void command({ help: HELP, options: { format: 'boolean' }, run: lint });
