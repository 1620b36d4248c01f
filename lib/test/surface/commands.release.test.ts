import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COMMANDS, flagsIn, runScript, SCRIPTS } from './commands';

test('the cases of the table would notice that any one of their flags was renamed', () => {
  for (const [name, { flags = {} }] of Object.entries(COMMANDS)) {
    for (const [args, code] of Object.entries(flags)) {
      for (const flag of flagsIn(args)) {
        const unknown = args.replace(flag, '--unknown');
        assert.notEqual(runScript(SCRIPTS[name], unknown, '.').status, code, `${name} ${unknown}`);
      }
    }
  }
});
