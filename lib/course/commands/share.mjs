// `npm run share` installs the course once, read-only, for every user of a machine such as a JupyterHub.
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, dirname, join, resolve } from 'node:path';
import { command, exitOnSignals, fromCaller, setUp } from './command.mjs';
import { copyExtensions, EXTENSIONS } from '../setup/extensions.mjs';
import { registerKernels, unregisterKernels } from '../setup/kernelspecs.mjs';
import { DEFAULT_PREFIX, describeRelease } from '../setup/shared.mjs';
import { isWritable, SHARED_RELEASE } from '../update/installation.mjs';

const HELP = `sudo npm run share        installs this copy of the course for all users of the machine

Put these options after "--", as in: sudo npm run share -- --remove

  --prefix DIR   adds the kernels only to the Jupyter that is installed in DIR (default: ${DEFAULT_PREFIX})
  --replace      sets aside another kernel that is called tslab
  --remove       removes the kernels and extensions, and restores that other kernel

Run it again after each "npm run update". lib/course/hub/README.md is the guide for teachers.`;

/** Students need to read these. The rest, such as git's credentials, keeps its permissions. */
const SHARED_PARTS = ['lib', 'data', 'node_modules', '.venv', 'package.json', 'package-lock.json'];
/** If the owner has used `npm start` here, this directory contains their JupyterLab's secrets. */
const PRIVATE_PART = '.venv/jupyter';
const OTHERS_MAY_EXECUTE = 0o001;

await command({
  help: HELP,
  options: { prefix: 'string', replace: 'boolean', remove: 'boolean' },
  async run({ prefix = DEFAULT_PREFIX, replace, remove }) {
    if (!prefix) throw new Error(`--prefix needs the name of a directory.\n\n${HELP}`);
    const data = join(fromCaller(prefix), 'share/jupyter');
    process.umask(0o022);
    requireWritable(data);
    if (remove) return unshare(data);
    requireOpen(data, 'Open that directory with "chmod o+rx", or use another --prefix');
    await install();
    registerKernels(join(data, 'kernels'), { replace, isShared: true });
    copyExtensions(join(data, 'labextensions'));
    console.log(`The course in ${resolve('.')} is shared through ${data}.`);
  },
});

/** Installs everything that a lesson may need, because students can't add anything later. */
async function install() {
  exitOnSignals(); // A server's installer is ended on 'exit'.
  requireOpen(resolve('..'), 'Move the course to a directory such as /opt/lease-lab', 'the course');
  requireOpen(process.execPath, 'Install Node for all users, and run this command with that Node');
  // The set-up uses the first Python on the PATH, which must not be one in the owner's home.
  const path = (process.env.PATH ?? '').split(delimiter);
  const open = path.filter((each) => fs.existsSync(each) && !closedPartOf(each));
  process.env.PATH = [dirname(process.execPath), ...open].join(delimiter);
  process.env.LEASE_LAB_OWN_INSTALL = '1';
  if (!(await setUp())) process.exit(1);
  requireOpen('.venv/bin/python', 'Install Python for all users, and delete .venv');

  // If the directory were still closed to other users, PostgreSQL would be installed outside it.
  makeReadOnlyForOthers();
  // A server that is unavailable doesn't stop the installation, because only some lessons need it.
  const load = createRequire(import.meta.url);
  const { downloadFailures, PROGRAM_NAMES, preparePrograms } = load(
    '../../dist/real/servers/programs.js',
  );
  for (const advice of await preparePrograms(PROGRAM_NAMES)) console.error(`Note: ${advice}`);
  const [failure] = downloadFailures.values();
  if (failure) console.error(`A download failed with this error: ${failure}.`);
  execFileSync(process.execPath, ['lib/dist/course/commands/site.js'], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  fs.writeFileSync(SHARED_RELEASE, `${JSON.stringify(describeRelease(), null, 2)}\n`);
  makeReadOnlyForOthers(); // The servers' packages come with permissions of their own.
}

/** The clone may have been made with any umask, so this both adds and removes permissions. */
function makeReadOnlyForOthers() {
  const mode = 'go+rX,go-w';
  execFileSync('chmod', [mode, '.']);
  const files = [...SHARED_PARTS, '-path', PRIVATE_PART, '-prune', '-o', '!', '-type', 'l'];
  execFileSync('find', [...files, '-exec', 'chmod', mode, '{}', '+']);
}

/** @param {string} data Jupyter's data directory */
function unshare(data) {
  unregisterKernels(join(data, 'kernels'));
  for (const name of EXTENSIONS) {
    fs.rmSync(join(data, 'labextensions', name), { recursive: true, force: true });
  }
  // SHARED_RELEASE stays, because the copies that are already linked recognise their links by it.
  console.log(`The course's kernels and extensions are removed from ${data}.`);
}

/** Creates a directory, and throws an error unless it and the course are writable. @param {string} directory */
function requireWritable(directory) {
  let existing = directory;
  while (!fs.existsSync(existing)) existing = dirname(existing);
  if (![existing, '.'].every(isWritable)) {
    throw new Error(
      `This command has to write to ${directory} and ${resolve('.')}, but can't. Run it with sudo.`,
    );
  }
  fs.mkdirSync(directory, { recursive: true });
}

/** Throws an error unless other users can reach a path. @param {string} path @param {string} advice */
function requireOpen(path, advice, what = fs.realpathSync(path)) {
  const closed = closedPartOf(path);
  if (!closed) return;
  throw new Error(
    `Students couldn't use ${what}, because ${closed} is closed to other users. ${advice}, and then try again.`,
  );
}

/** Returns the path or the directory above it that other users can't enter. @param {string} path */
function closedPartOf(path) {
  for (let part = fs.realpathSync(path); part !== dirname(part); part = dirname(part)) {
    if (!(fs.statSync(part).mode & OTHERS_MAY_EXECUTE)) return part;
  }
  return undefined;
}
