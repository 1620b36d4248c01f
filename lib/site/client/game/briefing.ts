// Draws what the player reads before the first move: the story, the goal and each party's steps.
import escape from 'lodash/escape';
import { typeset } from '../draw/typeset';
import { findAll } from '../site';
import type { Level, ListedLevel } from './level';

/** Returns HTML that stays the same throughout a game, so that it can't move the board below it. */
export function drawBriefing(level: Level, levels: ListedLevel[], isInLesson: boolean): string {
  const { listed, story, goal, variants } = level;
  const onPage = isInLesson ? undefined : listed;
  // In a lesson, the text and the output above a model's board tell its story and state its goal.
  const isIntroduced = isInLesson && !variants;
  const parts = [
    onPage && heading(onPage, levels),
    !onPage && variants && switches(variants),
    !isIntroduced &&
      `<p>${escape(story)}</p><p><strong>Your goal is to ${escape(goal)}.</strong>${isInLesson ? '' : ' Use the buttons to choose each step. The steps that you can take next have a border.'}</p>`,
    parties(level),
  ];
  return typeset(parts.filter(Boolean).join(''));
}

/** Outlines the step that each party's button would take. */
export function markNextSteps(level: Level, ordering: string): void {
  const next = level.nextSteps(ordering);
  for (const [party, list] of findAll('.parties ol').entries()) {
    for (const [index, step] of findAll('li', list).entries()) {
      if (index === next[party]) step.setAttribute('aria-current', 'step');
      else step.removeAttribute('aria-current');
    }
  }
}

function heading(listed: ListedLevel, levels: ListedLevel[]): string {
  const place = `${escape(listed.chapter)} · Level ${levels.indexOf(listed) + 1} of ${levels.length}`;
  return `<p class="note">${place}</p><h2>${escape(listed.title)}</h2>`;
}

function switches(variants: NonNullable<Level['variants']>): string {
  const buttons = variants.map(
    ({ id, label, isCurrent }) =>
      `<button id="${id}" aria-pressed="${isCurrent}">${label}</button>`,
  );
  return `<p class="levels">Level: ${buttons.join(' ')}</p>`;
}

function parties({ parties: all, labels }: Level): string {
  const items = all.map(({ name, letters, steps }) => {
    const colour = labels[letters[0]]?.[0].colour ?? '';
    const list = steps.map((step) => `<li>${escape(step)}</li>`).join(' ');
    return `<dt><b class="${colour}">${escape(name)}</b></dt><dd><ol class="${colour}">${list}</ol></dd>`;
  });
  return items.length > 0 ? `<dl class="parties">${items.join('')}</dl>` : '';
}
