// Checks everything that the course needs. It installs nothing, so it also runs if the set-up fails.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { command } from '../commands/command.mjs';
import { findBrowser, HOW_TO_GET_A_BROWSER } from './browser.mjs';
import { isCompiled, LIBRARY, TSC } from './compiler.mjs';
import {
  adviseOnDisk,
  adviseOnLockFile,
  adviseOnOwner,
  findPackageDamage,
  findVenvDamage,
} from './damage.mjs';
import { HOW_TO_FREE_SPACE, isDiskFull } from './disk.mjs';
import { findLibraryEdits, isUpdateUnfinished } from './edits.mjs';
import { ignoreOtherPythons } from './environment.mjs';
import { KERNEL_NAMES, KERNELS } from './kernelspecs.mjs';
import { findPython, PYTHON_TO_INSTALL } from './python.mjs';
import { findSharedInstallation, warnIfOutdated } from './shared.mjs';
import { loadServerModule, tryJupyterLab, tryKernel, tryServer } from './trials.mjs';
import { readFile } from '../update/files.mjs';
import { isInstalled, otherPlatformOf, PACKAGES } from '../update/installation.mjs';
import { findLineMerges } from '../update/line-merges.mjs';
import { parseNotebook } from '../update/notebook.mjs';

/**
 * @typedef {object} Finding The result of one check. `--json` prints these fields, so they keep their names.
 * @property {string} name
 * @property {boolean} ok
 * @property {boolean} stops whether it keeps the course from running
 * @property {string} found
 * @property {string} [mend] how to fix it
 * @property {string[]} [blocks] the numbers of the notebooks that can't run until it is fixed
 * @property {string[]} [awaitingDownload] the numbers of the notebooks that first have to download it
 */
/** @typedef {{ number: string, kind: string, file: string, programs?: string[], simulatesRedisTime?: boolean }} Entry */

const HELP = `npm run doctor             checks what the course needs, and says how to fix each fault
npm run doctor -- --json   the same as JSON`;

await command({
  help: HELP,
  options: { json: 'boolean' },
  async run({ json }) {
    ignoreOtherPythons();
    const shared = findSharedInstallation();
    // With a shared installation, lessons and checks don't use this copy's lib.
    const edits = shared ? undefined : findLibraryEdits();
    const installed = shared ? sharedInstallation(shared) : installation(edits?.advice);
    const basics = [...tools(shared), disk(), updateState(), ...installed];
    // A shared library that is older than the notebooks still runs, but an outdated lib may not.
    const isTried = basics.every(({ ok, name }) => ok || name === 'shared library');
    const checks = [
      ...basics,
      ...(edits
        ? [{ ...finding('edited lib', false, edits.advice, edits.description), stops: false }]
        : []),
      ...(isTried ? await starts(shared) : []),
      lineMerges(),
      ...notebooks(),
      ...(isTried ? await optional(shared) : []),
    ];
    const ok = !checks.some(({ stops }) => stops);
    const takeBack = !ok && adviseOnOwner();
    const owned = 'another user owns files of this installation, probably because of sudo';
    if (takeBack) checks.unshift(finding('owner', false, takeBack, owned));
    process.exitCode = ok ? 0 : 1;
    if (json) return console.log(JSON.stringify({ ok, checks }, null, 2));
    for (const check of checks) console.log(lineFor(check));
    console.log(`\n${conclusion(checks, isTried)}`);
  },
});

/** @param {Finding[]} checks @param {boolean} isTried */
function conclusion(checks, isTried) {
  if (checks.some(({ stops }) => stops)) {
    return "The course can't run yet. Fix the faults above, starting with the first.";
  }
  if (!isTried) {
    return "JupyterLab and the kernel weren't tested, because lib has to be compiled first. Run npm start, and then run this command again.";
  }
  const blocked = checks.flatMap(({ blocks = [] }) => blocks);
  const waiting = checks.flatMap(({ awaitingDownload = [] }) => awaitingDownload);
  if (blocked.length === 0 && waiting.length > 0) {
    return `JupyterLab and the kernel work, but ${namesOf(waiting)} can run only if a server's download succeeds. To try it now, run npm run offline.`;
  }
  if (blocked.length === 0) return 'The course can run.';
  return `JupyterLab and the kernel work, but ${namesOf(blocked)} can't run yet. The notes above say why.`;
}

/** @param {string} installed the directory of the installation */
function tools(installed = '.') {
  const { version, problem } = findPython(`${installed}/.venv/bin/python`);
  const node = process.features.require_module && process.version;
  return [
    finding('Node', node, 'install 20.19, 22.12 or newer from https://nodejs.org'),
    finding('Python', version, `install ${PYTHON_TO_INSTALL}`, problem),
  ];
}

function disk() {
  return finding('disk', !isDiskFull() && 'has free space', HOW_TO_FREE_SPACE, 'full');
}

function updateState() {
  return finding(
    'update',
    !isUpdateUnfinished() && 'none under way',
    'npm run update',
    'unfinished',
  );
}

/** This comes before the notebooks, because `update` recovers answers that `reset` would leave behind. */
function lineMerges() {
  const paths = findLineMerges('.').map(({ path }) => path);
  const found = paths.length === 0 && 'no notebook was damaged by a pull';
  const fault = `git merged these notebooks line by line: ${paths.join(', ')}. An update redoes the merge by cell, and keeps your later edits.`;
  return { ...finding('merges', found, 'npm run update', fault), stops: false };
}

/** A student can't repair a shared installation, so its fix is a request. @param {string} shared */
function askAdministrator(shared) {
  return `ask your teacher or the administrator to run "npm run update" and "npm run share" in ${shared}`;
}

/** @param {string} shared */
function sharedInstallation(shared) {
  const ask = askAdministrator(shared);
  const loads = outputOf(
    process.execPath,
    '-p',
    "require(process.argv[1]) && 'loads'",
    `${shared}/lib`,
  );
  const fits = !warnIfOutdated(shared) && 'new enough for your notebooks';
  return [
    finding('shared install', loads && shared, ask),
    { ...finding('shared library', fits, ask, 'older than your notebooks'), stops: false },
  ];
}

/** @param {string} [undoEdits] how to restore lib, if it has been edited */
function installation(undoEdits) {
  const [hasPackages, hasVenv] = [PACKAGES.npm, PACKAGES.python].map(isInstalled);
  const library = outputOf(process.execPath, '-p', "require('./lib') && 'loads'");
  const jupyterLab = hasVenv && outputOf('.venv/bin/python', '-m', 'jupyterlab', '--version');
  const hasKernels = KERNEL_NAMES.every((name) => existsSync(`${KERNELS}/${name}/kernel.json`));
  // The set-up trusts its stamps, so whatever has broken since then has to be removed first.
  const fix = (/** @type {boolean} */ isStamped, /** @type {string} */ directories) =>
    isStamped ? `rm -rf ${directories} && npm start` : 'npm start';
  const isOutdated = existsSync('lib/dist') && !isCompiled(LIBRARY);
  const outdated = {
    ...finding('compiled lib', false, 'npm start', 'older than its sources'),
    stops: !library,
  };
  const platform = otherPlatformOf(PACKAGES.npm);
  const forOtherNode = platform && `installed for ${platform}, which isn't this Node's platform`;
  const [packageDamage, venvDamage] = [findPackageDamage(), findVenvDamage()];
  const isUsable = hasPackages && !packageDamage;
  const install = (!isUsable && adviseOnDisk()) || 'npm start';
  const restore = adviseOnLockFile();
  const compiled = isOutdated
    ? outdated
    : finding('compiled lib', library, fix(hasPackages, 'lib/dist node_modules'));
  const failure = undoEdits && isUsable && failureOfLibrary(Boolean(library));
  return [
    finding(
      'npm packages',
      isUsable && 'as the lock file says',
      restore ?? install,
      restore ? 'package-lock.json is missing' : forOtherNode || packageDamage,
    ),
    failure
      ? finding('compiled lib', false, `correct the mistake in lib, or ${undoEdits}`, failure)
      : compiled,
    venvDamage
      ? finding('.venv', false, install, venvDamage)
      : finding('.venv', jupyterLab && `JupyterLab ${jupyterLab}`, fix(hasVenv, '.venv/bin')),
    finding('kernel', hasKernels && KERNEL_NAMES.join(', '), 'npm start'),
  ];
}

/** Returns how lib's present sources fail, if they do. @param {boolean} loads whether lib/dist loads */
function failureOfLibrary(loads) {
  if (isCompiled(LIBRARY)) return loads ? undefined : "doesn't load";
  const { status } = spawnSync(process.execPath, [TSC, ...LIBRARY.args, '--noEmit']);
  return status === 0 ? undefined : "doesn't compile";
}

function notebooks() {
  return ['lesson', 'exercise'].map((kind) => {
    const blocks = numbersOf(
      (entry) => entry.kind === kind && !parseNotebook(readFile(entry.file)),
    );
    const damaged = blocks.join(' ');
    const [fix, fault] = [`npm run reset -- ${damaged}`, `missing or damaged: ${damaged}`];
    return { ...finding(`${kind}s`, !damaged && 'all readable', fix, fault), stops: false, blocks };
  });
}

/** @param {string} [shared] */
async function starts(shared) {
  const [lab, kernel] = await Promise.all([tryJupyterLab(shared), tryKernel(shared)]);
  const fix = (/** @type {string} */ directories) =>
    shared ? askAdministrator(shared) : `rm -rf ${directories} && npm start`;
  return [
    finding('JupyterLab', !lab && 'starts', fix('.venv/bin'), `doesn't start: ${lab}`),
    finding('first cell', !kernel && 'runs', fix('.venv/bin node_modules'), `fails: ${kernel}`),
  ];
}

/** @param {string} [shared] */
async function optional(shared) {
  const { NEVER_DOWNLOADED, PROGRAM_NAMES } = loadServerModule('programs', shared);
  // This has to be asked first, because trying a server turns downloads off.
  const mayDownload = !shared && !loadServerModule('conda').obstacleToInstalling();
  const servers = await Promise.all(
    PROGRAM_NAMES.map((/** @type {string} */ name) =>
      server(name, mayDownload && !NEVER_DOWNLOADED.includes(name), shared),
    ),
  );
  const advice = `only npm test needs one: ${HOW_TO_GET_A_BROWSER}`;
  const browser = finding('browser', findBrowser() && 'found', advice, 'not installed');
  return [...servers, browser].map((each) => ({ ...each, stops: false }));
}

/** @param {string} name @param {boolean} isDownloadable @param {string} [shared] @returns {Promise<Finding>} */
async function server(name, isDownloadable, shared) {
  const { howToGet, locateProgram, whyRedisIsTooOld } = loadServerModule('programs', shared);
  const users = numbersOf(({ programs = [] }) => programs.includes(name));
  const { path, source } = locateProgram(name) ?? {};
  const willDownload = isDownloadable && source !== 'conda-forge';
  const download = willDownload && `the course will download it for ${namesOf(users)}`;
  // Only the cells that need one of the other programs have a recorded result to fall back on.
  if (name !== 'redis' && name !== 'postgres') {
    const recorded = `some cells of ${namesOf(users)} show a recorded result`;
    return finding(name, path, howToGet(name), `not installed, so ${download || recorded}`);
  }
  const blocking = (/** @type {string} */ fault, /** @type {string} */ fix, blocks = users) => ({
    ...finding(name, false, fix, `${fault}, so ${download || `${namesOf(blocks)} can't run`}`),
    blocks: download ? [] : blocks,
    ...(download && { awaitingDownload: blocks }),
  });
  if (!path) return blocking('not installed', howToGet(name));
  const failure = await tryServer(name, shared);
  if (failure) {
    const reinstall = `${source === 'system' ? '' : 'rm -rf .venv/conda && '}npm run offline`;
    const fix = shared ? askAdministrator(shared) : reinstall;
    return blocking(`${path} doesn't start (${failure})`, fix);
  }
  // A shared installation may come from a release that lacks this function.
  const tooOld = name === 'redis' && whyRedisIsTooOld?.();
  const simulating = numbersOf(({ simulatesRedisTime = false }) => simulatesRedisTime);
  return tooOld ? blocking(`${path} is too old`, tooOld, simulating) : finding(name, path, '');
}

/** Returns the numbers of the notebooks that match. @param {(entry: Entry) => boolean} matches */
function numbersOf(matches) {
  /** @type {Entry[]} */
  const entries = JSON.parse(readFileSync('lib/manifest.json', 'utf8')).notebooks;
  return entries.filter(matches).map(({ number }) => number);
}

/** Returns a phrase such as "lessons 05 and 14 and exercise 4". @param {string[]} numbers */
function namesOf(numbers) {
  const phrases = ['lesson', 'exercise'].flatMap((kind) => {
    const own = numbersOf((entry) => entry.kind === kind && numbers.includes(entry.number)).sort();
    const list = new Intl.ListFormat('en-GB').format(own);
    return own.length === 0 ? [] : `${kind}${own.length > 1 ? 's' : ''} ${list}`;
  });
  return phrases.join(' and ');
}

/**
 * Returns a finding that is fine if something was found, and otherwise stops the course.
 *
 * @param {string} name @param {string | false | undefined} found @param {string} mend @returns {Finding}
 */
function finding(name, found, mend, fault = 'missing, outdated or broken') {
  if (found) return { name, ok: true, stops: false, found };
  return { name, ok: false, stops: true, found: fault, mend };
}

/** @param {string} program @param {string[]} args */
function outputOf(program, ...args) {
  const { status, stdout } = spawnSync(program, args, { encoding: 'utf8' });
  return status === 0 && stdout.trim();
}

/** @param {Finding} finding */
function lineFor({ name, ok, stops, found, mend }) {
  const mark = ok ? 'ok' : stops ? 'FAULT' : 'note';
  const line = `${mark.padEnd(7)}${name.padEnd(15)}${found}`;
  return mend ? `${line}\n${' '.repeat(22)}fix: ${mend}` : line;
}
