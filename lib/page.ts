/**
 * @deprecated Import browser.ts instead, which has the same exports. This module is kept because
 *   browser.ts was first released under this name.
 */
export * from './browser';
