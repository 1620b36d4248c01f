// The game: the reader decides whose step comes next, and tries to make a design fail.
import isEmpty from 'lodash/isEmpty';
import { type Board, drawBoard } from '../game/board';
import { drawBriefing, markNextSteps } from '../game/briefing';
import { fitIntoNotebook } from '../game/fit';
import { showLastMove } from '../game/last-move';
import { lettersOf } from '../game/letters';
import type { ListedLevel } from '../game/level';
import { drawLevelList } from '../game/level-list';
import { openLink, openModel } from '../game/open-level';
import { lastPosition, rememberPosition } from '../game/progress';
import { revealLastMove, revealTurn } from '../game/scroll';
import { find } from '../site';

/** The iframe that contains the game, if it is embedded in a notebook or in a lesson's page. */
const frame = window.frameElement as HTMLElement | null;
/** The graph of moves that `findTheRace` has put on the frame, as JSON. */
const model = frame?.dataset.moves;
/** On a JupyterHub, the game is embedded as text, so it has no address to hold its position. */
const hasAddress = location.protocol !== 'about:';
const position = hasAddress ? location.hash : frame?.dataset.position;
const levels: ListedLevel[] = JSON.parse(find('#levels').textContent!);
const sheet = find('.game');
const board: Board = {
  ...(model ? openModel(JSON.parse(model), levels) : openLink(position || lastPosition(), levels)),
  showsOdds: false,
  isInLesson: Boolean(frame),
};
let lastClicked = '';

sheet.onclick = (event) => {
  const action = (event.target as Element).closest('button, input')?.id ?? '';
  // The second half of a double click counts only if it hits the same button as the first half.
  if (event.detail > 1 && (!action || action !== lastClicked)) return event.preventDefault();
  lastClicked = action;
  act(action);
};
sheet.onkeydown = (event) => {
  const { key, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || altKey) return;
  const moves = board.level.moves(board.ordering);
  const letter = lettersOf(event).find((each) => each in moves);
  const action = key === 'Backspace' ? 'undo' : letter;
  if (action === undefined) return;
  event.preventDefault();
  act(action);
  revealTurn();
};
// The buttons that stick to the window may cover a control that Tab has reached.
sheet.addEventListener('focusin', ({ target }) => {
  if (!frame && (target as Element).matches(':is(.so-far, .word *):focus-visible')) revealTurn();
});
onhashchange = () => {
  Object.assign(board, openLink(location.hash, levels));
  openLevel();
};
if (frame) fitInto(frame);
// The board is always scrolled into view, and the browser mustn't undo that after a reload.
else history.scrollRestoration = 'manual';
openLevel();

function openLevel(): void {
  find('.briefing').innerHTML = drawBriefing(board.level, levels, board.isInLesson);
  draw();
  // An embedded game neither scrolls nor takes the focus, because the reader may be elsewhere.
  if (frame) return;
  sheet.scrollIntoView({ block: 'start' });
  sheet.focus({ preventScroll: true });
  if (board.ordering) revealTurn('instant');
}

function draw(): void {
  const { level, ordering } = board;
  find('.board').innerHTML = drawBoard(board, levels);
  markNextSteps(level, ordering);
  showLastMove(board);
  if (!frame) find('.level-list').innerHTML = drawLevelList(levels, level.listed);
  if (hasAddress && !model) history.replaceState(null, '', level.link(ordering));
}

function act(action: string): void {
  const { level } = board;
  const next = positionAfter(action, board);
  if (next) {
    Object.assign(board, next);
    board.level.remember(board.ordering);
    if (!model) rememberPosition(board.level.link(board.ordering));
  } else if (action === 'odds') board.showsOdds = !board.showsOdds;
  else return;
  const focused = document.activeElement?.id;
  if (board.level === level) draw();
  else openLevel();
  // The button that had the focus may now be gone or disabled. Keys must keep working, and Tab
  // should lead to the next moves.
  find('.next').focus({ preventScroll: true });
  document.getElementById(focused ?? '')?.focus({ preventScroll: true });
  if (action in level.labels) {
    // While there are moves left, scrolling to the buttons could move them away from the pointer.
    if (!frame && isEmpty(level.moves(board.ordering))) revealTurn();
    else revealLastMove();
  }
  // The ending that held the button may have been taller than what replaces it.
  if (action === 'again') find('.so-far').scrollIntoView({ block: 'nearest' });
}

function positionAfter(action: string, { level, ordering }: Board): Partial<Board> | undefined {
  if (action in level.moves(ordering)) return { ordering: ordering + action };
  if (action === 'undo') return { ordering: ordering.slice(0, -1) };
  if (action === 'restart' || action === 'again') return { ordering: '' };
  const variant = level.variants?.find(({ id }) => id === action);
  return variant && openLink(variant.link, levels);
}

function fitInto(element: HTMLElement): void {
  document.body.className = 'framed';
  sheet.classList.toggle('has-model', Boolean(model));
  let isFitted = false;
  new ResizeObserver(() => {
    // The game has no size until its frame is shown.
    if (!isFitted && document.body.offsetHeight > 0) {
      isFitted = true;
      fitIntoNotebook(element);
      showLastMove(board);
    }
    element.style.height = `${document.body.offsetHeight}px`;
  }).observe(document.body);
  const { body } = parent.document;
  const followTheme = () => {
    // JupyterLab's theme is independent of the system's colour scheme.
    const isLight = body.dataset.jpThemeLight;
    if (isLight) document.documentElement.style.colorScheme = isLight === 'true' ? 'light' : 'dark';
  };
  new MutationObserver(followTheme).observe(body, { attributeFilter: ['data-jp-theme-light'] });
  followTheme();
}
