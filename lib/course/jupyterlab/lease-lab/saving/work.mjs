// Says which parts of a notebook are the learner's work.
/** @import { Notebook } from './saving-ports.js' */

/** JupyterLab changes these fields when the reader opens a fold, or when a kernel starts. */
const INCIDENTAL_FIELDS = new Set([
  'collapsed',
  'display_name',
  'jp-MarkdownHeadingCollapsed',
  'jupyter',
  'language_info',
  'scrolled',
  'trusted',
]);
const CHART = 'application/vnd.vegalite.v5+json';

/** Returns a notebook's text without the parts that change while it is read. @param {Notebook} notebook */
export function workIn(notebook) {
  return JSON.stringify(notebook, (_, value) => {
    if (value?.constructor !== Object) return value;
    // When JupyterLab draws a chart, it adds a PNG to the output, and reorders its fields.
    const keys = Object.keys(value).filter(
      (key) => !INCIDENTAL_FIELDS.has(key) && !(key === 'image/png' && CHART in value),
    );
    return Object.fromEntries(keys.sort().map((key) => [key, value[key]]));
  });
}

/** Returns the cells' text, which no server alters, or `undefined` if the file is damaged. @param {Notebook | string} file */
export function typedIn(file) {
  try {
    const { cells } = typeof file === 'string' ? /** @type {Notebook} */ (JSON.parse(file)) : file;
    return JSON.stringify(cells.map(({ source }) => joined(source)));
  } catch {
    return undefined;
  }
}

/** Returns whether a notebook has a cell with this id and all of this text. @param {Notebook} notebook @param {Notebook['cells'][0]} cell */
export function hasTextOf({ cells }, { id, source }) {
  return cells.some((each) => each.id === id && joined(each.source).includes(joined(source)));
}

/** @param {string | string[]} source */
const joined = (source) => [source].flat().join('');

/** @param {string} text */
export const isNotebook = (text) => typedIn(text) !== undefined;
