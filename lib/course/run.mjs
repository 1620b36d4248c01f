// Sets up whatever is missing, then runs the command it's given; the scripts in package.json call it.
// Each tool here does nothing when there's nothing to do, so running it again mends what was interrupted.
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, realpathSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';

const bin = resolve('.venv', process.platform === 'win32' ? 'Scripts' : 'bin');
const python = join(bin, 'python');
const uv = join(bin, 'uv');

check();
// Only now, since they may not load on an old Node or in the middle of an update.
const { exitOnSignals, handOver } = await import('./commands/command.mjs');
const { commandFor } = await import('./commands/table.mjs');
const { compile, EVERYTHING, LIBRARY, linkTsc } = await import('./setup/compiler.mjs');
const { adviseOnDisk, adviseOnLockFile, adviseOnOwner, findPackageDamage, findVenvDamage } =
  await import('./setup/damage.mjs');
const { HOW_TO_FREE_SPACE, isDiskFull } = await import('./setup/disk.mjs');
const { courseEnvironment, ignoreOtherPythons } = await import('./setup/environment.mjs');
const { writeKernelspecs } = await import('./setup/kernelspecs.mjs');
const { killTree } = await import('./setup/kill-tree.mjs');
const { acquireLock } = await import('./setup/lock.mjs');
const { clearVenv, findPython, hasLabModules, PYTHON_TO_INSTALL } =
  await import('./setup/python.mjs');
const sharing = await import('./setup/shared.mjs');
const { isInstalled, isWritable, markInstalled, PACKAGES, reportsFullDisk, SHARED_RELEASE } =
  await import('./update/installation.mjs');
const { keepOriginal } = await import('./update/original.mjs');

const restoreSignals = exitOnSignals();
ignoreOtherPythons();
let ranOutOfSpace = false;
const { argv, needs, needsTools, opensJupyterLab, skipsTests } = commandFor(process.argv.slice(2));
const needsPython = needs === 'jupyter';
const shared = sharing.findSharedInstallation();
// Any user may run a command in the shared installation itself, for example to grade a class.
const isReadOnly = existsSync(SHARED_RELEASE) && !shared && !isWritable('.');
if (!isReadOnly && needs !== 'nothing') {
  if (!isWritable('.'))
    stop("This folder can't be written: clone the course into one of your own.");
  try {
    await (shared ? useShared() : setUp());
  } catch (error) {
    stopIfDiskIsFull(error.message);
    stopIfOwnedByAnother(error.message);
    throw error;
  }
}

restoreSignals();
handOver(argv[0], argv.slice(1), { env: courseEnvironment(shared) });

function check() {
  // Some packages need `require()` of ES modules.
  if (!process.features.require_module) {
    stop(`This is Node ${process.version}: install 20.19, 22.12 or newer from https://nodejs.org.`);
  }
  if (existsSync('.lease-lab/updating')) {
    stop('An update was interrupted. Finish it with: npm run update');
  }
}

function useShared() {
  if (needsTools) {
    stop(
      `This copy of the course uses the shared installation in ${shared}, which doesn't have the maintainers' tools. To give this copy an installation of its own (about 1 GB), run the command again with LEASE_LAB_OWN_INSTALL=1 in front of it.`,
    );
  }
  try {
    sharing.linkTo(shared);
  } catch (error) {
    stop(error.message);
  }
  keepOriginal();
  const warning = sharing.warnIfOutdated(shared);
  if (warning) console.error(warning);
}

async function setUp() {
  sharing.removeLinks();
  const { program, problem } = needsPython && !hasPython() ? findPython() : {};
  if (problem && (opensJupyterLab || !program))
    stop(`The course can't be set up, because ${problem}. Install ${PYTHON_TO_INSTALL}.`);
  const restore = adviseOnLockFile();
  if (restore)
    stop(`The set-up needs package-lock.json, which is missing. To continue, ${restore}`);

  const release = await acquireLock('.lease-lab/set-up', () => {
    // With everything installed, the wait is too short to mention.
    if ([PACKAGES.npm, PACKAGES.python].every(isInstalled)) return;
    console.error('Waiting for another command that is setting up this course …');
  });
  const damage = findPackageDamage(needsTools);
  const advice = (damage || !isInstalled(PACKAGES.npm)) && adviseOnDisk();
  if (advice) {
    stopIfDiskIsFull('');
    stop(`The course can't be set up here. To continue, ${advice}.`);
  }
  keepOriginal();
  const steps = await Promise.allSettled([setUpNode(damage), needsPython && setUpPython()]);
  release();
  const failures = steps.flatMap(({ reason }) => reason?.message ?? []);
  if (failures.length === 0) return;
  stopIfDiskIsFull(failures.join('\n'));
  stopIfOwnedByAnother(failures.join('\n'));
  stop(`${failures.join('\n')}\nFix the problem, and try again.`);
}

function stopIfDiskIsFull(message) {
  if (ranOutOfSpace || reportsFullDisk(message) || isDiskFull()) {
    stop(`The disk is full, so the course can't be set up. To continue, ${HOW_TO_FREE_SPACE}.`);
  }
}

function stopIfOwnedByAnother(failure) {
  const advice = adviseOnOwner();
  const cause =
    'Another user owns files of this installation, probably because a command was run with sudo.';
  if (advice) stop(`${failure}\n${cause} To continue, ${advice}`);
}

/** @param {string | undefined} damage what node_modules has lost */
async function setUpNode(damage) {
  const options = ['--no-audit', '--no-fund', '--loglevel=error'];
  // With bin-links=false in an .npmrc, every new installation would count as damaged.
  options.push('--bin-links');
  options.push('--engine-strict=false'); // A package that only knip uses asks for Node 22.
  // NODE_ENV=production or an outer `npm pack --dry-run` would leave packages out.
  const everything = ['--include=dev', '--include=optional', '--dry-run=false'];
  const npm = async (...args) => {
    rmSync(PACKAGES.npm.stamp, { force: true });
    const variables = { LEASE_LAB_SETTING_UP: 'yes' };
    await run('npm', [...args, ...options, ...everything], variables).catch((error) => {
      throw new Error(
        `${error.message}\nIf a download failed, check registry, https-proxy and cafile in "npm config list".`,
      );
    });
    markInstalled(PACKAGES.npm);
  };
  if (damage || !isInstalled(PACKAGES.npm)) {
    if (damage) console.error(`${damage}.`);
    console.error('Installing the npm packages …');
    await npm('ci', '--workspaces=false'); // The only workspace holds the maintainers' tools.
  }
  if (needsTools && !isInstalled(PACKAGES.npmTools)) {
    console.error("Installing the maintainers' tools …");
    await npm('install', '--no-save'); // Unlike `npm ci`, this leaves a running kernel's packages alone.
    markInstalled(PACKAGES.npmTools);
  }
  linkTsc();
  await compile(needsTools && !skipsTests ? EVERYTHING : LIBRARY, run);
}

async function setUpPython() {
  const { installPackages, installUv } = await import('./setup/python-packages.mjs');
  const requirements = PACKAGES.python.list;
  if (!hasPython()) {
    const damage = findVenvDamage();
    if (damage) {
      console.error(`${damage}.`);
      // The servers have the same damage. A lesson installs its server again when it needs it.
      rmSync('.venv/conda', { recursive: true, force: true });
    }
    console.error('Installing JupyterLab …');
    clearVenv();
    await run(findPython().program, ['-m', 'venv', '.venv']);
    await installUv(requirements, run);
  }
  if (!isInstalled(PACKAGES.python)) {
    rmSync(PACKAGES.python.stamp, { force: true });
    rmSync(PACKAGES.pythonTools.stamp, { force: true });
    // So that .venv/bin/jupyter still runs when the course has moved.
    const inPlace = ['--allow-existing', '--no-project', '--python', realpathSync(python)];
    // The user's uv.toml may require another version of uv, and this step downloads nothing.
    await run(uv, ['venv', '--quiet', '--no-config', '--relocatable', ...inPlace, '.venv']);
    await installPackages('sync', requirements, run);
    markInstalled(PACKAGES.python);
    // Python compiles a module at its first import. It may as well do so while npm is still busy.
    const warmUp = ['-c', 'import jupyterlab.labapp'];
    if (!existsSync(PACKAGES.npm.stamp)) await run(python, warmUp, courseEnvironment());
  }
  if (needsTools && !isInstalled(PACKAGES.pythonTools)) {
    await installPackages('add', PACKAGES.pythonTools.list, run);
    markInstalled(PACKAGES.pythonTools);
  }
  writeKernelspecs();
}

function hasPython() {
  if (findVenvDamage()) return false;
  const runs = [python, uv].every((program) => spawnSync(program, ['--version']).status === 0);
  return runs && (!opensJupyterLab || hasLabModules(python));
}

async function run(command, args, variables, onErrorLine = console.error) {
  const tool = spawn(command, args, {
    stdio: ['inherit', 2, 'pipe'],
    env: { ...process.env, ...variables },
  });
  createInterface(tool.stderr).on('line', (line) => {
    // An installer may free the space again before it exits, so only its output shows the cause.
    ranOutOfSpace ||= reportsFullDisk(line);
    if (!ranOutOfSpace) onErrorLine(line);
  });
  const kill = () => killTree(tool.pid); // npm goes on after Ctrl-C, in the way of the next try
  process.on('exit', kill);
  const code = await new Promise((done) => tool.on('error', done).on('close', done));
  process.off('exit', kill);
  if (code === 0) return;
  stopIfDiskIsFull('');
  throw new Error(`This failed: ${command} ${args.join(' ')}`);
}

function stop(message) {
  console.error(message);
  process.exit(1);
}
