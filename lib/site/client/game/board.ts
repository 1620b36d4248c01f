// Draws the board, which is the same for the account game and for every model.
import escape from 'lodash/escape';
import isEmpty from 'lodash/isEmpty';
import sortBy from 'lodash/sortBy';
import { drawRunOnPage } from '../draw/run';
import { typeset } from '../draw/typeset';
import { drawEnding } from './ending';
import type { Level, ListedLevel, Move } from './level';

export interface Board {
  level: Level;
  ordering: string;
  showsOdds: boolean;
  isInLesson: boolean;
}

const KEYS =
  'You can also click the board and type a button’s letter, or press <kbd>Backspace</kbd> to undo.';

/**
 * Returns the game as HTML. The id of each button names the action that it performs. The diagram has
 * a fixed height and is above the buttons, so a player who can see the buttons also sees the result.
 */
export function drawBoard(board: Board, levels: ListedLevel[]): string {
  const { level, ordering, showsOdds, isInLesson } = board;
  const run = level.run(ordering);
  const disabled = ordering ? '' : ' disabled';
  const isOver = isEmpty(level.moves(ordering));
  const ending = isOver ? drawEnding(level, ordering, levels, isInLesson) : undefined;
  return typeset(`
<div class="result so-far" translate="no" role="group" aria-label="The run so far" tabindex="0">${drawRunOnPage(run)}</div>
<p class="word">${run.beads}
<span><button id="undo"${disabled}>Undo</button> <button id="restart"${disabled}>Restart</button></span></p>
<div class="turn">
<div class="next" tabindex="-1"><div class="moves">${buttons(board)}</div>${ending ? `<div class="ending">${ending.words}</div>` : ''}</div>
${ending?.actions ?? ''}
</div>
<div class="below-turn"></div>
<p class="par">${level.par()} <label><input type="checkbox" id="odds"${showsOdds ? ' checked' : ''}> Show the odds as a hint</label></p>
<p class="note keys">${KEYS}</p>
${level.asCode ? `<p class="note">${level.asCode(ordering)}</p>` : ''}`);
}

/**
 * Returns a button for every letter, even if it has no step now. Each button also contains all of its
 * labels invisibly, which keeps its size the same. Its background can show the odds of winning.
 */
function buttons({ level, ordering, showsOdds }: Board): string {
  const moves = level.moves(ordering);
  const letters = sortBy(Object.keys(level.labels), [(letter) => /\W/.test(letter), String]);
  const drawn = letters.map((letter) => {
    const all = level.labels[letter];
    const move: Move | undefined = moves[letter];
    const idle = all.length > 1 ? { ...all[0], says: 'has no step now' } : all[0];
    const odds = move && showsOdds ? level.odds(ordering + letter) : undefined;
    const style = odds ? ` style="--odds: ${odds.share * 100}%"` : '';
    const key = `<kbd aria-hidden="true">${escape(letter)}</kbd>`;
    const shown = `<span>${label(move ?? idle)}${odds ? `<small>${odds.text}</small>` : ''}</span>`;
    const room = [idle, ...all].map((each) => `<span class="room">${label(each)}</span>`);
    return `<button id="${escape(letter)}" class="${idle.colour}"${style}${move ? '' : ' disabled'}>${key}${shown}${room.join('')}</button>`;
  });
  return drawn.join('');
}

const label = ({ who, says, colour }: Move): string =>
  `${who && `<b class="${colour}">${escape(who)}</b> `}${escape(says)}`;
