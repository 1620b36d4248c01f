// Keeps the result of a move on the screen. On the game's own page, the buttons stick to the bottom
// of the window until the player has scrolled to their place, which `.below-turn` marks.
import { find, findAll } from '../site';

const isFramed = Boolean(window.frameElement);

/** Scrolls to the buttons or the ending, as far as that leaves the last move on the screen. */
export function revealTurn(behavior: ScrollBehavior = 'smooth'): void {
  if (!isFramed) return scrollUpTo(innerHeight, behavior);
  find('.turn').scrollIntoView({ block: 'nearest' });
  revealLastMove();
}

/** Scrolls the last move's row onto the screen. Buttons that stick to the window stay where they are. */
export function revealLastMove(): void {
  if (!isFramed) return scrollUpTo(find('.turn').getBoundingClientRect().bottom, 'smooth');
  for (const row of findAll('.last-move')) row.scrollIntoView({ block: 'nearest' });
}

/** Scrolls until the place of the buttons ends above a height in the window, or the last move is at the top. */
function scrollUpTo(bottom: number, behavior: ScrollBehavior): void {
  const distance = Math.max(0, find('.below-turn').getBoundingClientRect().top - bottom);
  const rows = findAll('.last-move').filter(({ offsetHeight }) => offsetHeight > 0);
  const top = Math.min(distance, ...rows.map((row) => row.getBoundingClientRect().top));
  const prefersInstant = matchMedia('(prefers-reduced-motion: reduce)').matches;
  scrollBy({ top, behavior: prefersInstant ? 'instant' : behavior });
}
