// Draws the end of a game.
import escape from 'lodash/escape';
import { drawRunOnPage } from '../draw/run';
import type { Level, ListedLevel, Replay } from './level';
import { levelAfter } from './level-list';

const NO_INCIDENT =
  'This level is our model of a design, and isn’t based on a particular incident.';

/**
 * Returns the ending's `words`, which take the place of the moves' buttons, and its `actions`, which
 * go below that place so that a second click on the last move can't hit them. In a lesson, the ending
 * names only the harm, because finding the fix is the learner's next step.
 */
export function drawEnding(
  level: Level,
  ordering: string,
  levels: ListedLevel[],
  isInLesson: boolean,
): { words: string; actions: string } {
  const { verdict, detail, isComplete } = level.outcome(ordering);
  const words = `<p class="verdict"><strong>${escape(verdict)}</strong> ${escape(detail)}</p>`;
  const again = `<button id="again"${isComplete ? '' : ' class="main"'}>Try another ordering</button>`;
  const { listed } = level;
  if (!listed || !isComplete || isInLesson) {
    return { words, actions: `<p class="onward">${again}</p>` };
  }
  const replay = level.replay(ordering);
  const next = levelAfter(listed, levels);
  const onward = next
    ? `<a class="main" href="#${escape(next.name)}">Next level</a>`
    : '<strong>You have completed every level.</strong>';
  return {
    words: words + explanation(listed, replay !== undefined),
    actions: `<p>${links(listed)}</p>${replay ? drawReplay(replay) : ''}<p class="onward">${onward} ${again}</p>`,
  };
}

function explanation({ ending, graph }: ListedLevel, hasReplay: boolean): string {
  if (!ending) return '';
  const { fix, incident } = ending;
  const remedy = `<p><b>${graph || hasReplay ? 'How to fix it.' : 'Why it works.'}</b> ${escape(fix)}</p>`;
  return incident
    ? `<p><b>From a real system.</b> ${escape(incident.text)}</p>${remedy}`
    : `${remedy}<p class="note">${NO_INCIDENT}</p>`;
}

function links({ ending, lesson }: ListedLevel): string {
  const report =
    ending?.incident && `<a href="${escape(ending.incident.url)}">Read the report</a>.`;
  return `${report ?? ''} <a href="${escape(lesson.address)}">Lesson ${lesson.number}</a> explains this level.`;
}

function drawReplay({ run, verdict, isSubstitute }: Replay): string {
  return `<details class="replay"><summary>Replay ${isSubstitute ? 'an example' : 'your ordering'} with the fix</summary><div class="result" translate="no">${drawRunOnPage(run)}</div><p><strong>${escape(verdict)}</strong></p></details>`;
}
