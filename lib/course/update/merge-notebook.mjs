// A three-way merge of notebooks, which matches cells by id and never merges within a cell. "Base" is
// the release that the learner started from, "mine" is the learner's version, and "theirs" is the
// newer course's. We don't use nbdime, because it merges within a cell.
import { isDeepStrictEqual, stripVTControlCharacters } from 'node:util';
import { shortHash, sourceOf } from './notebook.mjs';

/** @import { Cell as SavedCell, Fields, Notebook } from './notebook.mjs' */
/** @typedef {SavedCell & { id: string }} Cell A cell that is certain to have an id. */
/** @typedef {Map<string, Cell>} Cells A notebook's cells by id, in their order. */

/** @typedef {(typeof ORDER_IN_GAP)[number]} Origin */

/**
 * Both sides can have cells of their own in the gap between two cells that they share. This is the
 * order in which those cells are merged.
 */
const ORDER_IN_GAP = /** @type {const} */ ([
  // Cutting and pasting an answer gives it a new id, so its stub looks deleted. If the stub is restored,
  // it has to run before the answer, or it would replace the answer.
  'deleted by the learner',
  "only in the learner's notebook",
  'added by the course',
  // A notice describes the cell that follows it, so nothing may be inserted after it.
  'notice from an update',
]);

/** The ids of the cells that an update adds to explain a conflict begin with this. */
const NOTICE_ID_PREFIX = 'update-';

const ONLY_IMPORTS = /^(\s*import\b[^;]*;)+\s*$/;

/**
 * Returns the merged notebook, and a note for the learner about each conflict.
 *
 * @param {Notebook | undefined} base If it's unknown, every difference counts as a conflict.
 * @param {Notebook} mine
 * @param {Notebook} theirs
 * @returns {{ notebook: Notebook, notes: string[] }}
 */
export function mergeNotebook(base, mine, theirs) {
  const baseCells = byId(base?.cells ?? []);
  const theirCells = byId(theirs.cells);
  const myCells = byId(mine.cells, [...baseCells.values(), ...theirCells.values()]);
  /** @type {Cell[]} */
  const cells = [];
  const notes = [];
  for (const id of mergeOrder(baseCells, myCells, theirCells)) {
    const { kept, note } = mergeCell(baseCells.get(id), myCells.get(id), theirCells.get(id));
    // An interrupted update may have added the course's version already.
    cells.push(...kept.filter((cell) => cell.id === id || !myCells.has(cell.id)));
    if (note) notes.push(`cell ${cells.length} (${firstLine(cells[cells.length - 1])}): ${note}`);
  }
  const metadata = mergeFields(base?.metadata, mine.metadata, theirs.metadata);
  return { notebook: { ...theirs, cells, metadata }, notes };
}

/**
 * Returns the cells that take one cell's place in the merged notebook, and a note if there's a
 * conflict.
 *
 * @param {Cell} [base]
 * @param {Cell} [mine]
 * @param {Cell} [theirs]
 * @returns {{ kept: Cell[], note?: string }}
 */
function mergeCell(base, mine, theirs) {
  if (!mine) {
    if (!theirs || hasSameText(base, theirs)) return { kept: [] };
    return {
      kept: [theirs],
      note: base && 'you deleted this cell, but the course has changed it, so it is restored.',
    };
  }
  if (!theirs) {
    if (hasSameText(base, mine)) return { kept: [] };
    if (!base) return { kept: [mine] };
    return {
      kept: [removalNotice(mine), mine],
      note: 'the course removed this cell, but you had edited it, so your version is kept.',
    };
  }
  if (isDeepStrictEqual(base, theirs)) return { kept: [mine] };
  const metadata = mergeFields(base?.metadata, mine.metadata, theirs.metadata);
  if (hasSameText(base, mine) || hasSameText(mine, theirs)) {
    return { kept: [{ ...theirs, metadata }] };
  }
  if (hasSameText(base, theirs)) return { kept: [{ ...mine, metadata }] };
  return {
    kept: [courseVersion(theirs), { ...mine, metadata }],
    note: "you and the course both changed this cell. Both are kept, with the course's version above yours.",
  };
}

/**
 * Returns a cell that shows the course's side of a conflict. It's Markdown, because a stub that ran
 * could replace the learner's answer. However, a cell of imports stays code, because the course's
 * new cells need the names that it imports.
 *
 * @param {Cell} cell
 * @returns {Cell}
 */
function courseVersion(cell) {
  const source = sourceOf(cell);
  const id = NOTICE_ID_PREFIX + shortHash(cell.id + source);
  const heading =
    "An update changed the next cell, which you had edited. This is the course's new version:";
  if (cell.cell_type === 'code' && ONLY_IMPORTS.test(source)) {
    return { ...cell, id, source: lines(`// ${heading}\n${source}`) };
  }
  let fence = '```';
  while (source.includes(fence)) fence += '`';
  const advice =
    'The surrounding text describes this new version, but only your version runs. ' +
    'If your cell or a later one fails, copy the code that it needs from here into your cell. ' +
    'You can also get a fresh notebook with `npm run reset`, which keeps a copy of yours.';
  const quoted =
    cell.cell_type === 'markdown' ? source : `${fence}ts\n${source}\n${fence}\n\n${advice}`;
  return { cell_type: 'markdown', id, metadata: {}, source: lines(`**${heading}**\n\n${quoted}`) };
}

/**
 * Explains why a cell that the learner edited is still there, although the text no longer mentions it.
 *
 * @param {Cell} cell @returns {Cell}
 */
function removalNotice(cell) {
  const text =
    '**An update removed the next cell from the course.** It was kept because you had edited it. ' +
    'It may depend on other cells that have changed, so delete it if you no longer need it.';
  const id = NOTICE_ID_PREFIX + shortHash(`removed ${cell.id}`);
  return { cell_type: 'markdown', id, metadata: {}, source: lines(text) };
}

/** @param {string} text */
function lines(text) {
  return text.split(/(?<=\n)/);
}

/**
 * Returns the ids of both sides' cells in their merged order. That is the learner's order, unless the
 * course has moved cells. A cell that only the other side has is inserted after the cell that it
 * follows on that side.
 *
 * @param {Cells} base @param {Cells} mine @param {Cells} theirs
 * @returns {string[]}
 */
export function mergeOrder(base, mine, theirs) {
  const [leading, other] = haveSameOrder(base, theirs) ? [mine, theirs] : [theirs, mine];
  const placeInGap = (/** @type {string} */ id) => ORDER_IN_GAP.indexOf(originOf(id, base, mine));
  const order = [...leading.keys()];
  let position = 0;
  for (const id of other.keys()) {
    if (!leading.has(id)) {
      // The gap ends at the next cell that both sides have.
      const endsSearch = (/** @type {string} */ next) =>
        other.has(next) || placeInGap(next) >= placeInGap(id);
      while (position < order.length && !endsSearch(order[position])) position++;
      order.splice(position, 0, id);
    }
    position = order.indexOf(id) + 1;
  }
  return order;
}

/**
 * Returns whether the cells that two notebooks share are in the same order in both.
 *
 * @param {Cells} one @param {Cells} other
 * @returns {boolean}
 */
export function haveSameOrder(one, other) {
  return isDeepStrictEqual(
    [...one.keys()].filter((id) => other.has(id)),
    [...other.keys()].filter((id) => one.has(id)),
  );
}

/**
 * Returns whether a cell is one that an update adds to explain the cell below it.
 *
 * @param {string} id
 * @returns {boolean}
 */
export function isNotice(id) {
  return id.startsWith(NOTICE_ID_PREFIX);
}

/**
 * Returns why only one side has this cell.
 *
 * @param {string} id @param {Cells} base @param {Cells} mine
 * @returns {Origin}
 */
function originOf(id, base, mine) {
  if (isNotice(id)) return 'notice from an update';
  if (mine.has(id)) return "only in the learner's notebook";
  return base.has(id) ? 'deleted by the learner' : 'added by the course';
}

/**
 * Returns the cells by id, after giving each a unique one. Some editors drop, repeat or replace ids,
 * so a cell with an unknown id gets the id of a shipped cell that is missing and has the same text.
 *
 * @param {SavedCell[]} cells
 * @param {Cell[]} shipped
 * @returns {Cells}
 */
export function byId(cells, shipped = []) {
  /** @type {Cells} */
  const found = new Map();
  const missing = shipped.filter(({ id }) => !cells.some((cell) => cell.id === id));
  for (const cell of cells) {
    const isKnown = shipped.some(({ id }) => id === cell.id);
    const original = missing.find((each) => !found.has(each.id) && hasSameText(each, cell));
    let id = original && !isKnown ? original.id : cell.id;
    while (typeof id !== 'string' || !id || found.has(id)) id = shortHash(id + sourceOf(cell));
    found.set(id, { ...cell, id });
  }
  return found;
}

/**
 * Merges metadata. Each field keeps the learner's value, unless the course has changed that field.
 *
 * @template {Fields} T
 * @param {T} [base] @param {T} [mine] @param {T} [theirs]
 * @returns {T}
 */
export function mergeFields(base, mine, theirs) {
  const merged = Object.keys({ ...mine, ...theirs })
    .sort()
    .map((key) => [
      key,
      isDeepStrictEqual(base?.[key], theirs?.[key]) ? mine?.[key] : theirs?.[key],
    ]);
  return Object.fromEntries(merged.filter(([, value]) => value !== undefined));
}

/**
 * Returns whether two cells have the same type and text, or are both missing.
 *
 * @param {SavedCell | undefined} one @param {SavedCell | undefined} other
 * @returns {boolean}
 */
export function hasSameText(one, other) {
  if (!one || !other) return one === other;
  return one.cell_type === other.cell_type && sourceOf(one) === sourceOf(other);
}

/** @param {Cell} cell */
function firstLine(cell) {
  const [line] = stripVTControlCharacters(sourceOf(cell)).trim().split('\n');
  return JSON.stringify(line.length > 40 ? `${line.slice(0, 40)}…` : line);
}
