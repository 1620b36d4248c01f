// An empty project into which the recipes have been copied, as a reader would copy them.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

export const RECIPES = ['postgres-lock', 'redis-lock'] as const;
export type RecipeName = (typeof RECIPES)[number];

export const textOf = (name: RecipeName) => readFileSync(`lib/recipes/${name}.ts`, 'utf8');

/** Returns the indented lines of a recipe's opening comment that follow the given words. */
export function indentedAfter(name: RecipeName, words: string): string[] {
  const rest = textOf(name).slice(textOf(name).indexOf(words));
  const [block] = /(^\/\/ {3,}\S.*\n)+/m.exec(rest)!;
  return block
    .trim()
    .split('\n')
    .map((line) => line.slice(2).trim());
}

const STRICTEST = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  noImplicitOverride: true,
  noImplicitReturns: true,
  noUnusedLocals: true,
  noUnusedParameters: true,
  erasableSyntaxOnly: true,
  isolatedModules: true,
  module: 'nodenext',
  types: [],
  skipLibCheck: true,
};

/** Compiles a recipe, with any other files, in a directory that has only the packages that it names. */
export function createProject(
  name: RecipeName,
  type: 'module' | 'commonjs',
  files: Record<string, string> = {},
): string {
  const folder = mkdtempSync(join(tmpdir(), 'lease-lab-recipe-'));
  process.once('exit', () => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'node_modules/@types'), { recursive: true });
  for (const each of /`npm install (.*?)`/.exec(textOf(name))![1].split(' ')) {
    symlinkSync(resolve('node_modules', each), join(folder, 'node_modules', each));
  }
  cpSync(`lib/recipes/${name}.ts`, join(folder, `${name}.ts`));
  const target = /target of (ES\d+)/.exec(textOf(name))![1];
  const compilerOptions = { ...STRICTEST, target, verbatimModuleSyntax: type === 'module' };
  const all = {
    'package.json': JSON.stringify({ type }),
    'tsconfig.json': JSON.stringify({ compilerOptions }),
    ...files,
  };
  for (const [file, text] of Object.entries(all)) writeFileSync(join(folder, file), text);
  execFileSync(process.execPath, [resolve('node_modules/typescript/bin/tsc'), '-p', folder], {
    stdio: 'inherit',
  });
  return folder;
}

interface Exports {
  'postgres-lock': typeof import('../postgres-lock');
  'redis-lock': typeof import('../redis-lock');
}

/** Returns the exports of a copied recipe, and the path of its compiled file. */
export function copyRecipe<Name extends RecipeName>(name: Name): Exports[Name] & { file: string } {
  const file = join(createProject(name, 'commonjs'), `${name}.js`);
  return { ...createRequire(file)(file), file };
}
