import chunk from 'lodash/chunk';
import countBy from 'lodash/countBy';
import type { RunOutcome } from '../sim/scenarios';
import { INK } from './chart';
import { bold, COLOURS, escape, paragraph, quiet, Shown, stack } from './shown';
import { printable } from './text';

const COLUMNS = 20;

/** Characters, not a drawing: each can have a tooltip in a saved notebook, and they need no styles. */
const DOTS: Record<RunOutcome, { dot: string; colour: string; means: string }> = {
  lost: { dot: '○', colour: COLOURS.violation, means: 'an update is lost' },
  refused: { dot: '×', colour: INK, means: 'a request is rejected' },
  fine: { dot: '·', colour: COLOURS.grey, means: 'neither happens' },
};

/** The dots' colours for a chart: `color: { field: 'outcome', scale: OUTCOME_SCALE }`. */
export const OUTCOME_SCALE: { domain: string[]; range: string[] } = {
  domain: Object.keys(DOTS),
  range: Object.values(DOTS).map(({ colour }) => colour),
};

/**
 * Draws a dot for each ordering: how many lose an update, how many only have a refusal.
 *
 * @param panels the outcomes of each panel's orderings, always in the same order.
 * @param orderings those orderings, so that each dot can tell its own.
 */
export function tiles(
  panels: Record<string, readonly RunOutcome[]>,
  orderings?: readonly string[],
): Shown {
  const drawn = Object.entries(panels).map(([name, outcomes]) => panel(name, outcomes, orderings));
  const key = Object.entries(DOTS).map(
    ([outcome, { means }]) => `${dotOf(outcome as RunOutcome)}&nbsp;${escape(means)}`,
  );
  const hint = orderings
    ? `<br>${quiet('Point at a symbol to see its ordering, or click the counts below a grid for a list.')}`
    : '';
  const { html, text } = stack(...drawn);
  return new Shown(`<div class="tiles">${html}</div><p>${key.join(' &ensp;')}${hint}</p>`, text);
}

function panel(
  name: string,
  outcomes: readonly RunOutcome[],
  orderings?: readonly string[],
): Shown {
  if (orderings && orderings.length !== outcomes.length) {
    throw new Error(`'${name}' has ${outcomes.length} outcomes for ${orderings.length} orderings.`);
  }
  const dots = outcomes.map((outcome, i) => dotOf(outcome, orderings?.[i]));
  // Characters are higher than their line. Unclipped, a dot would show the tooltip of the one below.
  const grid = chunk(dots, COLUMNS).map(
    (line) =>
      `<div style="overflow:hidden"><samp style="font-size:14px;line-height:0">${line.join('')}</samp></div>`,
  );
  const { lost = 0, refused = 0 } = countBy(outcomes);
  const summary = `${lost} lost, ${refused} rejected`;
  const style = `margin:4px 0;font-size:14px;font-family:monospace;line-height:11px;white-space:nowrap;cursor:default`;
  const html = [
    `<div>${bold(printable(name))}</div>`,
    `<div aria-hidden="true" style="${style}">${grid.join('')}</div>`,
    orderings ? listOf(summary, outcomes, orderings) : paragraph(summary).html,
  ];
  // Side by side where there's room, and one below the other without styles.
  return new Shown(
    `<div style="display:inline-block;vertical-align:top;width:170px;margin:0 14px 12px 0;font-size:14px">${html.join('')}</div>`,
    printable(`${name}: ${summary}`),
  );
}

function dotOf(outcome: RunOutcome, ordering?: string): string {
  if (!Object.hasOwn(DOTS, outcome)) {
    throw new Error(`An outcome is 'lost', 'refused' or 'fine', not '${outcome}'.`);
  }
  const { dot, colour } = DOTS[outcome];
  const title = ordering === undefined ? '' : ` title="${escape(ordering)}"`;
  // The other symbols inherit the theme's text colour, which keeps the saved output small.
  const style = outcome === 'lost' ? ` style="color:${colour};font-weight:bold"` : '';
  return `<span${title}${style}>${dot}</span>`;
}

/** For those who can't point: on a phone, or with a keyboard. */
function listOf(
  summary: string,
  outcomes: readonly RunOutcome[],
  orderings: readonly string[],
): string {
  const lists = ['lost', 'refused'].map((outcome) => {
    const some = orderings.filter((_, i) => outcomes[i] === outcome);
    return `<p style="margin:0;font-size:12px">${bold(outcome === 'lost' ? outcome : 'rejected')}<br><samp>${escape(some.join(' ')) || '–'}</samp></p>`;
  });
  return `<details style="border:0"><summary style="padding:0;list-style-type:none;cursor:pointer;text-decoration:underline">${summary}</summary>${lists.join('')}</details>`;
}
