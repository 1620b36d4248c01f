// Shows the outcomes of many orderings at once, as grids with one symbol for each ordering.
import countBy from 'lodash/countBy';
import range from 'lodash/range';
import sortBy from 'lodash/sortBy';
import type { RunOutcome } from '../sim/scenarios';
import { INK } from './chart';
import { plainNameOf } from './plain-names';
import { alarming, bold, COLOURS, escape, quiet, Shown, stack } from './shown';
import { printable } from './text';

/** A grid with this many columns still fits on a phone. */
const COLUMNS = 40;
const GREY = `color:${COLOURS.grey}`;

/**
 * The symbols are characters, so that they have tooltips in a saved notebook and need no styles.
 * Only a lost update is solid, so it stands out even without its colour. None of the symbols is a
 * ring or a cross, because those have their own meanings in a timeline.
 */
const SYMBOLS: Record<RunOutcome, { symbol: string; means: string }> = {
  lost: { symbol: '■', means: 'an update is lost' },
  refused: { symbol: '▫', means: 'a request is rejected and retried' },
  fine: { symbol: '·', means: 'neither happens' },
};

/**
 * The outcomes' colours, for use in a chart: `color: { field: 'outcome', scale: OUTCOME_SCALE }`.
 */
export const OUTCOME_SCALE: { domain: string[]; range: string[] } = {
  domain: Object.keys(SYMBOLS),
  range: [COLOURS.violation, INK, COLOURS.grey],
};

/**
 * Draws grids with a symbol for each ordering, which shows whether the ordering loses an update,
 * has a rejected request, or neither. The grids are one below the other, and their lost updates
 * are on the left, so that they can be compared like the bars of a chart.
 *
 * @param panels the outcomes for each grid, by its title. Every list of outcomes is in the
 *   order of `orderings`. A title that is a fencing mode is shown with the mode's plain name.
 * @param orderings the orderings themselves, which become the symbols' tooltips.
 */
export function tiles(
  panels: Record<string, readonly RunOutcome[]>,
  orderings?: readonly string[],
): Shown {
  const drawn = Object.entries(panels).map(([name, outcomes]) => panel(name, outcomes, orderings));
  const key = Object.entries(SYMBOLS).map(
    ([outcome, { means }]) =>
      `<span style="display:inline-block;margin-right:12px"><samp style="${GREY}">${symbolOf(outcome as RunOutcome)}</samp>&nbsp;${escape(means)}</span>`,
  );
  const hint = orderings
    ? `<br>${quiet('Point at a symbol to see its ordering, or click an underlined line for a list.')}`
    : '';
  const { html, text } = stack(...drawn);
  return new Shown(
    `<div class="tiles">${html}</div><p style="font-size:13px;line-height:20px">${key.join(' ')}${hint}</p>`,
    text,
  );
}

function panel(
  name: string,
  outcomes: readonly RunOutcome[],
  orderings?: readonly string[],
): Shown {
  if (orderings && orderings.length !== outcomes.length) {
    throw new Error(
      `The panel '${name}' has ${outcomes.length} outcomes for ${orderings.length} orderings. Pass one outcome for each ordering.`,
    );
  }
  const { lost = 0, refused = 0 } = countBy(outcomes);
  const plainName = plainNameOf(name);
  const losses = `of ${outcomes.length} ${lost === 1 ? 'loses' : 'lose'} an update`;
  const mark = lost > 0 ? '✗' : '✓';
  const retries = `${refused} ${refused === 1 ? 'has' : 'have'} a rejected request`;
  const count = (lost > 0 ? alarming : bold)(`${mark} ${lost}`);
  const counted = (outcome: RunOutcome, label: string): string => {
    const some = orderings?.filter((_, i) => outcomes[i] === outcome) ?? [];
    return some.length > 0 ? listOf(label, some) : `<div style="margin:0">${label}</div>`;
  };
  const caption = [
    `<div style="font-size:14px">${bold(printable(plainName ?? name))}</div>`,
    plainName
      ? `<div style="font-size:12px;line-height:14px"><samp>${quiet(name)}</samp></div>`
      : '',
    `<div style="font-size:28px;line-height:34px;margin-top:6px">${count}</div>`,
    counted('lost', losses),
    counted('refused', quiet(retries)),
  ];
  const title = plainName ? `${plainName} (${name})` : name;
  // The caption is beside its grid if there is room, and otherwise above it.
  const block = 'display:inline-block;vertical-align:top';
  return new Shown(
    `<div style="margin:0 0 16px"><div style="${block};width:200px;margin:0 4px 4px 0;font-size:13px;line-height:18px">${caption.join('')}</div><div style="${block}">${grid(outcomes, orderings)}</div></div>`,
    printable(`${mark} ${title}: ${lost} ${losses}, and ${retries}.`),
  );
}

/** Returns the symbols, sorted by outcome and filled in column by column. */
function grid(outcomes: readonly RunOutcome[], orderings?: readonly string[]): string {
  const symbols = sortBy([...outcomes.keys()], (i) =>
    OUTCOME_SCALE.domain.indexOf(outcomes[i]),
  ).map((i) => symbolOf(outcomes[i], orderings?.[i]));
  const height = Math.ceil(symbols.length / COLUMNS);
  // Each line is clipped, because its characters would otherwise cover the tooltips of the line above.
  const lines = range(height).map((line) => {
    const inLine = symbols.filter((_, i) => i % height === line);
    return `<div style="overflow:hidden"><samp style="font-size:12px;letter-spacing:1px;line-height:0">${inLine.join('')}</samp></div>`;
  });
  const style = `${GREY};font-size:12px;font-family:monospace;line-height:9px;white-space:nowrap;cursor:default`;
  return `<div aria-hidden="true" style="${style}">${lines.join('')}</div>`;
}

function symbolOf(outcome: RunOutcome, ordering?: string): string {
  if (!Object.hasOwn(SYMBOLS, outcome)) {
    throw new Error(`An outcome is 'lost', 'refused' or 'fine', not '${outcome}'.`);
  }
  const title = ordering === undefined ? '' : ` title="${escape(ordering)}"`;
  // The other symbols inherit the grid's colour, which keeps the saved output small.
  const style = outcome === 'lost' ? ` style="color:${COLOURS.violation}"` : '';
  return `<span${title}${style}>${SYMBOLS[outcome].symbol}</span>`;
}

/**
 * Lists the orderings for readers who can't see a tooltip, because they use a phone or a keyboard.
 */
function listOf(label: string, orderings: readonly string[]): string {
  return `<details style="margin:0;border:0;font-size:13px;line-height:18px"><summary style="color:inherit;padding:0;list-style-type:none;cursor:pointer;text-decoration:underline">${label}</summary><p style="margin:0;font-size:12px"><samp>${escape(orderings.join(' '))}</samp></p></details>`;
}
