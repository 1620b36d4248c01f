// Every later release has to be able to read these keys:
//
// - `draft:NOTEBOOK:CELL` has the text, a hash of the course's text that it began as, and earlier versions.
// - `mark:QUESTION` has the verdict, a hash of the cells that earned it, and a hash of the checks' code.
// - `task:NOTEBOOK:CELL` has the same for a task, a challenge or a design that passed.
// - `read:NOTEBOOK` marks a page that was read to its end, and `bookmark` has the last heading.
// - `game` has the game's position, and `game:RULES` the orderings played in one deposit game.
// - `puzzle:NAME` has the ordering that won a puzzle.
// - `NOTEBOOK.html` has the drafts of release 0.1.0. They are migrated with released-cells.json, which
//   must never change.
import { root } from '../site';
import { Store } from './store';

/** Holds the reader's drafts, verdicts and progress for this site. */
export const store = new Store(() => localStorage, `lease-lab ${root.pathname}`);

addEventListener('storage', () => store.notify());
// A page that comes back from the browser's back-forward cache has missed those events.
addEventListener('pageshow', () => store.notify());
