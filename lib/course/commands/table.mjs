// Every command of the course. `npm run NAME` calls run.mjs, which looks the name up here, installs
// what the command needs with the modules in setup/, and runs it. It compiles lib after a source has
// changed, and checks types only for the maintainers' commands. The .mjs files are plain JavaScript
// because they run before anything is installed. update/ needs only Node and git, so that it works in
// an old or broken course.
//
// To add a command, list it here, in package.json, and in the README of the directory above.

/**
 * @typedef {object} Command
 * @property {string[]} argv The program and its first arguments. The user's arguments follow them.
 * @property {'nothing' | 'library' | 'jupyter'} needs What has to be set up first. `library` is the
 *   npm packages and the compiled lib, and `jupyter` adds Python and JupyterLab. A command that needs
 *   `nothing` has to work even if the set-up is broken, so package.json calls it without run.mjs.
 * @property {boolean} [opensJupyterLab] It needs a Python with every module that JupyterLab uses.
 * @property {boolean} [needsTools] It also needs the maintainers' tools and the compiled tests.
 * @property {boolean} [skipsTests] It needs only the tools, so a type error in lib doesn't stop it.
 */

const SOURCE = 'lib/course';
const COMPILED = 'lib/dist/course';
const RUN_TESTS = ['node', `${COMPILED}/dev/run-tests.js`];
const LINT = ['node', `${COMPILED}/dev/lint.js`];
const MAKE = ['python', `${SOURCE}/make.py`];

/** @type {Record<string, Command>} */
export const COMMANDS = {
  // For learners

  /** Opens the course in JupyterLab. */
  start: {
    argv: ['node', `${SOURCE}/commands/start.mjs`],
    needs: 'jupyter',
    opensJupyterLab: true,
  },
  /** Grades saved notebooks. The flag stops V8's heap from growing with the size of a class. */
  grade: {
    argv: ['node', '--max-semi-space-size=1', `${COMPILED}/commands/grade.js`],
    needs: 'jupyter',
  },
  /** Restores a notebook, and keeps a copy of the learner's version. */
  reset: { argv: ['python', `${SOURCE}/reset.py`], needs: 'jupyter' },
  /** Brings in a newer version of the course. */
  update: { argv: ['node', `${SOURCE}/update/main.mjs`], needs: 'nothing' },
  /** Reports what is missing or broken. */
  doctor: { argv: ['node', `${SOURCE}/setup/doctor.mjs`], needs: 'nothing' },
  /** Downloads everything in advance, for working without a network. */
  offline: { argv: ['node', `${COMPILED}/commands/offline.js`], needs: 'jupyter' },
  /** Adds the course's kernels to the user's own Jupyter. */
  'register-kernel': { argv: ['node', `${SOURCE}/commands/register-kernel.mjs`], needs: 'nothing' },
  /** Runs a command of the prototype, for notebooks of format 1. */
  legacy: { argv: ['node', `${SOURCE}/commands/legacy.mjs`], needs: 'nothing' },

  // The lessons' experiments, in a terminal

  /** Prints the five scenarios. */
  demo: { argv: ['node', `${COMPILED}/commands/demo.js`], needs: 'library' },
  /** Counts the orderings that lose an update. */
  explore: { argv: ['node', `${COMPILED}/commands/explore.js`], needs: 'library' },
  /** Freezes a real importer while it holds a lock. */
  freeze: { argv: ['node', `${COMPILED}/commands/freeze.js`], needs: 'jupyter' },

  // For teachers and authors

  /** Runs the notebooks, saves their outputs, and generates the exercises from the solutions. */
  make: { argv: MAKE, needs: 'jupyter' },
  /** Does the same as `make`, but leaves the exercises and check-lines.json alone. */
  lessons: { argv: [...MAKE, '--lessons'], needs: 'jupyter' },
  /** Installs the course for all users of a machine. It runs the set-up itself, after its checks. */
  share: { argv: ['node', `${SOURCE}/commands/share.mjs`], needs: 'nothing' },
  /** Writes the course as static pages. */
  site: { argv: ['node', `${COMPILED}/commands/site.js`], needs: 'library' },

  // For maintainers

  /** Tests what a learner meets. */
  test: { argv: RUN_TESTS, needs: 'jupyter', needsTools: true },
  /** Runs the tests that need no Python, browser or server. */
  'test:unit': { argv: [...RUN_TESTS, '--unit'], needs: 'library', needsTools: true },
  /** Runs every test, including the slow ones. */
  'test:all': { argv: [...RUN_TESTS, '--all'], needs: 'jupyter', needsTools: true },
  /** Checks the style and the types. */
  lint: { argv: LINT, needs: 'jupyter', needsTools: true },
  /** Formats the code. */
  format: { argv: [...LINT, '--format'], needs: 'jupyter', needsTools: true },
  /** Runs a benchmark. */
  bench: { argv: ['node', `${COMPILED}/dev/bench.js`], needs: 'jupyter', needsTools: true },
};

/**
 * Returns the command that run.mjs's arguments ask for, with the user's arguments appended. Instead
 * of a command's name, they may name any program, optionally after `--no-python` or `--tools`.
 *
 * @param {string[]} args
 * @returns {Command}
 */
export function commandFor([name = '', ...args]) {
  if (name === '--no-python') return { argv: args, needs: 'library' };
  if (name === '--tools')
    return { argv: args, needs: 'jupyter', needsTools: true, skipsTests: true };
  const known = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (!known) return { argv: [name, ...args], needs: 'jupyter' };
  const needs = /^(-h|--help)$/.test(args[0]) ? needsOfHelp(known) : known.needs;
  return { ...known, needs, argv: [...known.argv, ...args] };
}

/** To print its help, a command only has to be able to load. @param {Command} command */
function needsOfHelp({ argv, needs }) {
  if (argv[0] !== 'node') return needs;
  return argv.at(-1)?.startsWith(COMPILED) ? 'library' : 'nothing';
}
