// Points out the result of the last move, on the screen and to a screen reader.
import { find, findAll } from '../site';
import type { Board } from './board';

/** Marks the last move's row, scrolls the diagram to that row, and announces it. */
export function showLastMove({ level, ordering }: Board): void {
  const status = find('.game [role=status]');
  status.textContent = '';
  if (!ordering) return;
  // A move can add several rows, as when the clients retry at the end of a game.
  const index = level.run(ordering.slice(0, -1)).rows.length;
  const added = level.run(ordering).rows.slice(index);
  if (added.length === 0) return;
  const { refused } = added[0];
  const sentences = added.map(({ who, says, aside = '' }) => `${who} ${says} ${aside}`.trim());
  status.textContent = `${refused ? 'Rejected: ' : ''}${sentences.join('. ')}.`;
  for (const table of findAll('.so-far table')) {
    // The table's first row holds the headings.
    const row = (table as HTMLTableElement).rows[index + 1];
    row.classList.add('last-move');
    row.classList.toggle('rejected', Boolean(refused));
    if (!row.offsetHeight) continue;
    find('.so-far').scrollTop = row.offsetTop - find('tr', table).offsetHeight;
  }
}
