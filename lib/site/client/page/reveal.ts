// Reveals what a page hides: a prediction's result when the reader asks, and everything in a printout.
import { findAll } from '../site';
import type { Cell } from './cell';
import type { Cover } from './cover';
import type { Session } from './session';

let isPrinting = false;

/** Shows a prediction's result and explanation when the reader answers it or asks to see them. */
export function revealPredictions(cells: Cell[], session: Session): void {
  for (const cell of cells) {
    const { explanation } = cell;
    if (!explanation) continue;
    for (const option of optionsAbove(cell.section)) {
      whenOpened(option, () => (explanation.open = true));
    }
    whenOpened(explanation, () => {
      // The style sheet shows a recorded result, which is already on the page.
      if (cell.isShown || cell.needs === 'server') return;
      const isEdited = cells.slice(0, cell.index + 1).some(affectsLaterCells);
      cell.isShown = true;
      cell.insertSavedResult();
      if (!isEdited) return;
      cell.markOutdated();
      if (cell.followsTyping) session.run(cell);
    });
  }
}

/** Uncovers the explanation of a prediction that has no code cell, when the reader opens any option. */
export function uncoverWhenAnswered(cover: Cover): void {
  for (const option of optionsAbove(cover.fold)) whenOpened(option, () => cover.remove());
}

/** The saved results may be wrong from the first edited cell onwards, but none depends on a task. */
const affectsLaterCells = ({ draft, isTask }: Cell) => draft.isEdited && !isTask;

function whenOpened(fold: HTMLDetailsElement, act: () => void): void {
  const notice = () => fold.open && !isPrinting && act();
  fold.addEventListener('toggle', notice);
  notice(); // The reader may have been quicker than this script.
}

/** Returns the options of the nearest question above a cell, unless a heading or a result lies between. */
function optionsAbove(section: Element): HTMLDetailsElement[] {
  const options: HTMLDetailsElement[] = [];
  for (let above = section.previousElementSibling; above; above = above.previousElementSibling) {
    if (above.matches('.option')) options.push(above as HTMLDetailsElement);
    else if (options.length > 0 || above.matches('h1, h2, h3, .cell:not(.declares)')) break;
  }
  return options;
}

/** Reveals all answers and saved results while the page is printed, and hides them afterwards. */
export function revealWhilePrinting(cells: Cell[]): void {
  addEventListener('beforeprint', () => {
    isPrinting = true;
    const filled = addSavedResults(cells);
    const folds = findAll('details:not([open], .result *), .puzzle details:not([open])');
    for (const fold of folds) fold.toggleAttribute('open', true);
    const hide = () => {
      for (const fold of folds) fold.toggleAttribute('open', false);
      for (const cell of filled) cell.part('result').replaceChildren();
      isPrinting = false;
    };
    addEventListener('afterprint', hide, { once: true });
  });
}

function addSavedResults(cells: Cell[]): Cell[] {
  const filled: Cell[] = [];
  for (const cell of cells) {
    if (affectsLaterCells(cell)) break;
    if (!cell.section.querySelector('template') || cell.isShown) continue;
    cell.insertSavedResult();
    filled.push(cell);
  }
  return filled;
}
