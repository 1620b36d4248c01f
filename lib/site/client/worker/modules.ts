import * as library from './library';
import { tslab } from './output';
import { promiseTimers } from './timers';

/** The library's exports that don't work on a page. The bundler defines this constant. */
declare const SERVER_ONLY_NAMES: string[];

const HOW = 'Run this cell in JupyterLab instead, which you can open with `npm start`.';

/** What a cell can import on a page. */
const MODULES: Record<string, () => object | Promise<object>> = {
  '../lib': () => ({ ...library, ...Object.fromEntries(SERVER_ONLY_NAMES.map(refusing)) }),
  tslab: () => tslab,
  lodash: async () => (await import('lodash')).default,
  assert: async () => (await import('assert')).default,
  'assert/strict': async () => (await import('assert')).default.strict,
  'timers/promises': () => promiseTimers,
};

/** Returns whether a cell can import this module on a page. */
export const hasModule = (name: string): boolean => Object.hasOwn(MODULES, bare(name));

/** Returns a module's exports, or throws an error that points to JupyterLab if a page lacks it. */
export async function importModule(name: string): Promise<object> {
  if (!hasModule(name)) throw new Error(`A page can't load '${name}'. ${HOW}`);
  const module = await MODULES[bare(name)]();
  return { ...module, default: module };
}

/** Returns the name under which `MODULES` lists a module that has several names. */
const bare = (name: string): string =>
  name.replace(/^node:/, '').replace(/(?<=^\.\.\/lib)\/(index(\.[jt]s)?)?$/, '');

function refusing(name: string): [string, () => never] {
  const refuse = () => {
    throw new Error(`${name} doesn't work on a page. ${HOW}`);
  };
  return [name, refuse];
}
