// npm runs this before it packs the package, when it installs the package from a git URL, and after
// `npm install` in the course itself.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { command, setUp } from '../commands/command.mjs';
import { writeTemplate } from '../update/files.mjs';
import { markInstalled, PACKAGES } from '../update/installation.mjs';
import { compile, LIBRARY, linkTsc, TSC } from './compiler.mjs';
import { findPackageDamage } from './damage.mjs';
import { removeLinks } from './shared.mjs';

await command({
  help: 'npm runs this script by itself. It compiles lib, and adds the files for `lease-lab init`.',
  async run() {
    if (process.env.LEASE_LAB_SETTING_UP) return; // run.mjs compiles after it has run npm.
    // The compiler has to write to lib/dist, so a copy stops using a shared installation here.
    removeLinks();
    process.env.LEASE_LAB_OWN_INSTALL = '1';
    if ((!existsSync(TSC) || findPackageDamage()) && !(await setUp('--no-python'))) process.exit(1);
    linkTsc();
    await compile(LIBRARY, (program, args) =>
      execFileSync(program, args, { stdio: ['ignore', 2, 2] }),
    );
    writeTemplate('.');
    // The stamps keep the next command from installing the same packages again.
    if (['install', 'ci'].includes(process.env.npm_command ?? '') && hasLockedPackages()) {
      for (const packages of [PACKAGES.npm, PACKAGES.npmTools]) markInstalled(packages);
    }
  },
});

/**
 * Returns whether npm's own record of node_modules has every package of the lock file. An optional
 * package may be missing, because most of them are for other platforms.
 */
function hasLockedPackages() {
  const installed = packagesIn('node_modules/.package-lock.json');
  return Object.entries(packagesIn(PACKAGES.npm.list)).every(
    ([path, { version, optional }]) =>
      path === '' || (path in installed ? installed[path].version === version : optional),
  );
}

/** @param {string} lockFile @returns {Record<string, { version?: string, optional?: boolean }>} */
function packagesIn(lockFile) {
  return existsSync(lockFile) ? JSON.parse(readFileSync(lockFile, 'utf8')).packages : {};
}
