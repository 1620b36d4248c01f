// The commands of the latest release, with their flags and exit codes. commands.long.test.ts holds today's
// commands to this table, and released-commands.release.test.ts holds the table to the release itself.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

/** The exit code for some arguments, all of which are quick and change nothing. */
type Exits = Record<string, number>;

interface Command {
  /**
   * Cases that together use every flag, and whose exit code changes if one of their flags is unknown.
   * Most commands reject an unknown flag even beside `--help`. The others get a mistake that they can
   * notice only if they know the flag, such as a missing value.
   */
  flags?: Exits;
  exits?: Exits;
}

export const COMMANDS: Record<string, Command> = {
  start: {
    flags: { '--port --help': 1, '--folder --help': 1 },
    exits: { '-h': 0, '--folder': 1, '--folder missing': 1, '--no-browser --version': 0 },
  },
  grade: {
    flags: {
      '--json --jobs 1 --fail-under 50 --help': 0,
      '--csv --help': 0,
      '--gradebook --exercises 1 --help': 0,
      '--gradescope --help': 0,
    },
    exits: { '-h': 0, '--unknown': 2, '--json --csv': 2, '--jobs 0': 2, missing: 2, data: 2 },
  },
  reset: { exits: { '-h': 0, '': 2, '77': 1 } },
  update: { flags: { '--rescue --help': 0 }, exits: { '-h': 0, '--unknown': 1, 'one two': 1 } },
  doctor: { flags: { '--json --help': 0 }, exits: { '-h': 0, '--unknown': 1 } },
  offline: { flags: { '--json --help': 0 }, exits: { '-h': 0, '--unknown': 1, unknown: 1 } },
  'register-kernel': {
    flags: { '--replace --remove --help': 0 },
    exits: { '-h': 0, '--unknown': 1 },
  },
  share: {
    flags: { '--prefix x --replace --remove --help': 0 },
    exits: { '-h': 0, '--unknown': 1 },
  },
  demo: { exits: { '-h': 0, '': 0, extra: 1 } },
  explore: {
    flags: {
      '--clients 2 --pauses 1 --storage NONE --convention continue --replay AB --json --help': 0,
      '--world account --variant x --list --sample 1 --seed 1 --help': 0,
    },
    exits: { '-h': 0, '--world account --json': 0, '--pauses -1': 1, '--list': 1, '--unknown': 1 },
  },
  freeze: {
    flags: { '--pause-at in-transaction --fence off --json --help': 0 },
    exits: { '-h': 0, '--unknown': 1, '--fence maybe': 1 },
  },
  legacy: { flags: { '--from --help': 1 }, exits: { '-h': 0, '': 0 } },
  make: {
    flags: { '--check --lessons 77': 1, '--to x 77': 1, '--solved x 77': 1 },
    exits: { '-h': 0, '--unknown': 2, 77: 1 },
  },
  lessons: { flags: { '--check 77': 1 }, exits: { '-h': 0 } },
  site: { flags: { '--game --help': 0 }, exits: { '-h': 0, '--unknown': 1, data: 1 } },
  test: {
    flags: { '--no-skips --unit --long --all --help': 0 },
    exits: { '--unknown': 2, 'no-such-file': 2 },
  },
  'test:unit': { flags: { '--no-skips --long --help': 0 } },
  'test:all': { flags: { '--no-skips --long --help': 0 } },
  lint: { flags: { '--format --help': 0 } },
  format: { exits: { '-h': 0 } },
  bench: {
    flags: {
      'kernel --rounds many --help': 2,
      'grade --rounds 1 --notebooks 2 --only time --help': 0,
      'race --rounds 1 --memory 10 --merge 1 --help': 0,
      'hub --rounds 1 --help': 0,
    },
    exits: { '-h': 0, unknown: 2, '--long': 2 },
  },
  'lease-lab': {
    flags: { '--version': 0 },
    exits: {
      '': 0,
      demo: 0,
      'explore --pauses 0': 0,
      init: 1,
      'init --help': 0,
      'init data': 1,
      unknown: 1,
    },
  },
};

const { scripts: npmScripts, bin } = JSON.parse(readFileSync('package.json', 'utf8'));
/** Today's commands. */
export const SCRIPTS = { ...npmScripts, 'lease-lab': `node ${bin['lease-lab']}` };

/** Returns the flags that a text mentions, apart from `--help`. */
export const flagsIn = (text: string): string[] =>
  (text.match(/(?<![\w-])--[a-z][\w-]*/g) ?? []).filter((flag) => flag !== '--help');

/** Runs a script of package.json as npm does, but without npm's own start-up time. */
export function runScript(script: string, args: string, cwd: string) {
  return spawnSync('sh', ['-c', `${script} ${args}`], { cwd, encoding: 'utf8' });
}

/** Adds a test for each command of the table. */
export function testCommands(scripts: Record<string, string>, cwd: string): void {
  for (const [name, { flags, exits }] of Object.entries(COMMANDS)) {
    test(`${name} has its released flags and exit codes`, () => {
      assert.ok(scripts[name], `package.json has no script ${name}.`);
      for (const [args, code] of Object.entries({ ...flags, ...exits })) {
        const { status, stdout, stderr } = runScript(scripts[name], args, cwd);
        assert.equal(status, code, `${name} ${args}\n${stdout}${stderr}`);
      }
    });
  }
}
