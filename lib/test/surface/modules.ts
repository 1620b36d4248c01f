// public-modules.json lists the modules of lib whose exports are public. Every other file is internal,
// even if it is a directory's index.ts. Once a module has been released as public, it has to stay listed.
import { git, released } from '../release';

const LIST = 'test/surface/public-modules.json';

/**
 * Returns the modules that a release made public. A release without the list promised browser.ts,
 * page.ts, and every index.ts outside the tests.
 */
export function publicModulesOf(commit: string): string[] {
  const files = git('ls-tree', '-r', '--name-only', `${commit}:lib`).split('\n');
  if (files.includes(LIST)) return JSON.parse(released(commit, `lib/${LIST}`));
  return files.filter(
    (file) => /^((.+\/)?index|browser|page)\.ts$/.test(file) && !file.includes('test/'),
  );
}

/** Returns the path of a module's compiled types, relative to the course. */
export function declarationsOf(module: string): string {
  return `lib/dist/${module.replace(/\.ts$/, '.d.ts')}`;
}
