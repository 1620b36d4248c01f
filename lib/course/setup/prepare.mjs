// npm runs this before it packs the package, also when it installs it from a git URL.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { runCommand, setUp } from '../commands/command.mjs';
import { removeStaleOutput, TSC } from './compiler.mjs';
import { writeTemplate } from '../update/files.mjs';

await runCommand(() => {
  if (process.env.LEASE_LAB_SETTING_UP) return; // run.mjs compiles after its `npm ci`
  if (!existsSync(TSC)) setUp('--no-python');
  removeStaleOutput();
  execFileSync(process.execPath, [TSC, '-p', '.'], { stdio: ['ignore', 2, 2] });
  writeTemplate('.');
});
