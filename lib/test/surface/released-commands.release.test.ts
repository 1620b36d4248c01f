// Checks the table in commands.ts against the release that it describes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { difference, mapValues } from 'lodash';
import { compileRelease, CURRENT_RELEASE, needsHistory } from '../release';
import { COMMANDS, flagsIn, runScript, testCommands } from './commands';

describe("the latest release's commands", needsHistory, () => {
  const release = compileRelease(CURRENT_RELEASE);
  const { scripts, bin } = JSON.parse(readFileSync(join(release, 'package.json'), 'utf8'));
  // The release borrows today's packages, so its programs are started without its own set-up.
  const table: Record<string, { argv: string[] }> = require(
    join(release, 'lib/course/commands/table.mjs'),
  ).COMMANDS;
  const direct: Record<string, string> = {
    ...mapValues(table, ({ argv }) => argv.join(' ')),
    'lease-lab': `node ${bin['lease-lab']}`,
  };
  testCommands(direct, release);

  /** A help text also mentions flags of npm, of JupyterLab and of the prototype. */
  const FOREIGN_FLAGS = ['--silent', '--help-all', '--no-browser', '--list'];

  test("the table has every command of the release, and every flag in a command's help", () => {
    assert.deepEqual(difference(Object.keys(scripts), Object.keys(COMMANDS)), ['prepare']);
    for (const name of Object.keys(COMMANDS)) {
      const known = flagsIn(
        JSON.stringify(COMMANDS[name === 'lessons' ? 'make' : name].flags ?? {}),
      );
      const topics = name === 'bench' ? ['kernel', 'grade', 'race', 'hub'] : [''];
      const help = topics.map(
        (topic) => runScript(direct[name], `${topic} --help`, release).stdout,
      );
      assert.deepEqual(difference(flagsIn(help.join()), known, FOREIGN_FLAGS), [], name);
    }
  });
});
