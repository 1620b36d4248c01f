// Draws a timeline as an HTML table, with the time, the lanes, the stored values and a sentence in
// each row.
import sumBy from 'lodash/sumBy';
import { seconds } from '../sim/narrate';
import type { TraceRow } from '../sim/trace';
import {
  alsoReleases,
  type Diagram,
  diagramOf,
  heading,
  isEvent,
  isViolation,
  lossNotice,
  type RunPicture,
  showsTimes,
} from './diagram';
import { Lanes, type RunLook } from './lanes';
import { bold, COLOURS, escape, jsonAttribute, quiet, svgImage } from './shown';
import { printable } from './text';

export type { RunLook, RunPicture };

/** The sizes and colours of a timeline in a notebook. */
export const NOTEBOOK_LOOK: RunLook = {
  lane: 46,
  row: 28,
  times: true,
  inline: false,
  colours: COLOURS,
};

const LINE_HEIGHT = 20;
/** The narrowest column of sentences that is still easy to read, as a multiple of the font size. */
const MIN_SENTENCE_EM = 9;
/** The typical width of a letter, as a multiple of the font size. */
const LETTER_EM = 0.56;
const HEADING_FONT_SIZE = 12;
const TIME_WIDTH = 48;
/** A faint line, which separates the columns of values in both themes. */
const RULE = 'border-left:1px solid rgba(128,128,128,0.3)';

/** A look, together with the decisions that depend on how much room the run needs. */
interface Layout extends RunLook {
  /** The stored values are written below the sentences, because their columns don't fit. */
  foldsColumns: boolean;
  /** Even the lanes alone leave too little room, so the run scrolls sideways. */
  scrolls: boolean;
}

/**
 * Returns a run as an HTML table. Each row contains its own slice of the lanes, so that a sentence
 * stays beside its arrow when it wraps. Sizes are also written as attributes, because some viewers
 * remove styles.
 */
export function drawRun(run: RunPicture, given: RunLook = NOTEBOOK_LOOK): string {
  const diagram = diagramOf(run);
  const lanes = new Lanes(diagram, given);
  const look = layoutOf(diagram, lanes, { ...given, times: given.times && showsTimes(run) });
  const rows = [
    headCells(diagram, lanes, look),
    ...run.rows.map((_, index) => rowCells(diagram, index, lanes, look)),
  ].map((cells) => `<tr style="background:none">${cells.join('')}</tr>`);
  const style = `margin:0 0 8px;font-size:100%;border-collapse:collapse`;
  const table = `<table class="run" cellspacing="0" cellpadding="0" style="${style}">${rows.join('')}</table>`;
  const whole = look.scrolls
    ? `<section class="run" tabindex="0" style="overflow-x:auto">${table}</section>`
    : table;
  return run.legend ? whole + legend(diagram, look) : whole;
}

/**
 * Returns the HTML of a run with the run's data in an attribute, where `redrawRuns` can find it.
 */
export function drawRunWithData(run: RunPicture): string {
  return `<div data-run='${jsonAttribute(run)}'>${drawRun(run)}</div>`;
}

/** Returns the HTML with each run replaced by what `draw` makes of the run's data. */
export function redrawRuns(html: string, draw: (run: RunPicture) => string): string {
  return html.replace(/<div data-run='([^']*)'>.*?<\/div>/gs, (_, json: string) =>
    draw(JSON.parse(json)),
  );
}

function layoutOf({ rows, columns }: Diagram, lanes: Lanes, look: RunLook): Layout {
  if (!look.room) return { ...look, foldsColumns: false, scrolls: false };
  const { width, fontSize } = look.room;
  const spare = width - lanes.width - (look.times ? TIME_WIDTH : 0) - MIN_SENTENCE_EM * fontSize;
  const padding = 2 * gutterOf(look) + 4;
  const needed = sumBy(columns, (column) => {
    const words = heading(column).split(' ');
    const values = rows.map(({ storage }) => printable(String(storage?.[column] ?? '')));
    const longest = (texts: string[]): number => Math.max(...texts.map(({ length }) => length));
    return (
      LETTER_EM * Math.max(longest(words) * HEADING_FONT_SIZE, longest(values) * fontSize) + padding
    );
  });
  return { ...look, foldsColumns: needed > spare, scrolls: spare < 0 };
}

/** Returns the space on each side of a stored value, in px. A phone's narrow lanes get less. */
const gutterOf = ({ lane }: RunLook): number => (lane < 40 ? 3 : 7);

function headCells(diagram: Diagram, lanes: Lanes, look: Layout): string[] {
  const empty = '<td style="padding:0;border:0"></td>';
  const style = 'border:0;vertical-align:bottom;font-size:12px;line-height:14px;font-weight:normal';
  const size = { width: lanes.width, height: lanes.headHeight };
  const names = picture(lanes.head(), `Lanes: ${diagram.lanes.join(', ')}`, size, look);
  return [
    look.times ? empty : '',
    `<td class="lanes" valign="bottom" style="padding:0;${style}">${names}</td>`,
    ...(look.foldsColumns ? [] : diagram.columns).map((column) => {
      const lines = heading(column).split(' ').map(quiet).join(' <br>');
      return `<th class="held" width="72" valign="bottom" style="width:auto;padding:0 ${gutterOf(look)}px 3px;text-align:center;font-style:italic;${style}">${lines}</th>`;
    }),
    empty,
  ];
}

function rowCells(diagram: Diagram, index: number, lanes: Lanes, look: Layout): string[] {
  const row = diagram.rows[index];
  const cell = (name: string, align: string, style: string, html: string): string =>
    `<td class="${name}" align="${align}" style="padding:${(look.row - LINE_HEIGHT) / 2}px 3px;border:0;line-height:${LINE_HEIGHT}px;vertical-align:top;text-align:${align};${style}">${html}</td>`;
  const { width } = lanes;
  const stretch = 'position:absolute;top:0;left:0;height:100%';
  const slice = picture(
    lanes.slice(index),
    altText(row),
    { width, height: look.row },
    look,
    stretch,
  );
  const minWidth = look.room ? `;min-width:${MIN_SENTENCE_EM - 1}em` : '';
  const hasColumns = diagram.columns.length > 0 && !look.foldsColumns;
  const heldStyle = `padding-left:${gutterOf(look)}px;padding-right:${gutterOf(look)}px;${RULE}`;
  const says = [sentence(row, lanes), look.foldsColumns && newValues(diagram, index)];
  return [
    look.times ? cell('time', 'right', 'font-size:12px', timesOf(diagram, index, look)) : '',
    `<td class="lanes" width="${width}" style="position:relative;height:${look.row}px;padding:0;border:0">${slice}</td>`,
    ...(look.foldsColumns ? [] : diagram.columns).map((column) =>
      cell('held', 'center', heldStyle, storedValue(diagram, index, column)),
    ),
    cell(
      'says',
      'left',
      `padding-left:8px;word-break:break-word${minWidth}${hasColumns ? `;${RULE}` : ''}`,
      says.filter(Boolean).join(' <br>'),
    ),
  ];
}

/**
 * Returns the time at which a row begins, and that of an expiry during the row. An expiry is
 * labelled, because a bare time would look like the time at which the row's step begins.
 */
function timesOf({ times, expiries }: Diagram, index: number, { row }: Layout): string {
  const [startMs, expiryMs] = [times[index], expiries[index]];
  const start = startMs === undefined ? '' : quiet(keepUnits(seconds(startMs)));
  if (expiryMs === undefined) return start;
  const label = `${quiet('expires')} <br>${quiet(`at\u00a0${keepUnits(seconds(expiryMs))}`)}`;
  // The label's two lines extend into the cell's padding, so that they don't make the row taller.
  const style = `display:block;margin:${(LINE_HEIGHT - row) / 2}px 0;font-size:11px;line-height:${row / 2 - 2}px;padding:2px 0`;
  return `${start && `${start} `}<small style="${style}">${label}</small>`;
}

/**
 * The SVG has no `viewBox`, so a taller row reveals more of the lanes instead of stretching them.
 */
function picture(
  elements: string,
  alt: string,
  { width, height }: { width: number; height: number },
  look: RunLook,
  style = `height:${height}px`,
): string {
  const box = `width="${width}" height="${height}" style="display:block;margin:0;max-width:none;${style}"`;
  const svg = (attributes: string): string =>
    `<svg ${attributes} font-family="system-ui,sans-serif" font-size="12" text-anchor="middle">${elements}</svg>`;
  if (!look.inline) {
    return svgImage(svg('xmlns="http://www.w3.org/2000/svg"'), alt, `align="top" ${box}`);
  }
  return svg(`${box} ${alt ? `role="img" aria-label="${escape(alt)}"` : 'aria-hidden="true"'}`);
}

function altText(row: TraceRow): string {
  const { to, token, late } = row;
  const parts = [
    to && `to ${to}`,
    alsoReleases(row) && 'to lock',
    token !== undefined && `token ${token}`,
    late && 'sent after the lease had expired',
  ];
  return parts.filter(Boolean).join(', ');
}

/** Returns a stored value after a row, in bold if the row changed it. */
function storedValue({ rows }: Diagram, index: number, column: string): string {
  const value = rows[index].storage?.[column];
  if (value === undefined) return '';
  const isChanged = (valueBefore(rows, index, column) ?? value) !== value;
  return (isChanged ? bold : quiet)(printable(String(value)));
}

function valueBefore(rows: Diagram['rows'], index: number, column: string): unknown {
  const before = rows.slice(0, index).findLast(({ storage }) => storage?.[column] !== undefined);
  return before?.storage?.[column];
}

/** Lists the stored values that a row changes, or shows for the first time, with their names. */
function newValues(diagram: Diagram, index: number): string {
  const { rows } = diagram;
  const list = Object.entries(rows[index].storage ?? {})
    .filter(([column, value]) => value !== valueBefore(rows, index, column))
    .map(
      ([column]) =>
        `<i>${quiet(printable(heading(column)))}</i>&nbsp;${storedValue(diagram, index, column)}`,
    );
  return list.join(`${quiet(',')} `);
}

function sentence(row: TraceRow, lanes: Lanes): string {
  const { who, says, aside, lost, violation, muted, losesLeaseOf } = row;
  if (muted) return printable(quiet([who, says, aside].filter(Boolean).join(' ')));
  const name =
    who === 'All' ? bold(who) : `<b style="color:${lanes.textColour(who)}">${escape(who)}</b>`;
  const parts = [name, lost ? bold(says) : escape(says), aside && quiet(keepUnits(aside))];
  const lines = [
    parts.filter(Boolean).join(' '),
    losesLeaseOf && quiet(lossNotice(row)),
    violation && bold(violation),
  ];
  return printable(lines.filter(Boolean).join(' <br>'));
}

/** Prevents a line break between a number and its unit. */
function keepUnits(text: string): string {
  return text.replace(/(?<=\d) (?=m?s\b)/g, '\u00a0');
}

/** Explains the marks that this run has. */
function legend({ rows, bars, outages, columns }: Diagram, look: Layout): string {
  const sentences = [
    'Time runs downwards, and each arrow is a request.',
    bars.some(({ kind }) => kind === 'lease') && "A shaded bar is a lease, in its holder's colour.",
    bars.some(({ kind }) => kind === 'belief') &&
      "A shaded bar on a client's own line shows that the client believes that it holds the lock.",
    bars.some(({ expiredMs }) => expiredMs !== undefined) &&
      'A dotted line marks the moment when a lease expires.',
    rows.some(({ token }) => token !== undefined) &&
      'A numbered disc is a token, which the lock service issues and the client sends with each request.',
    rows.some(({ pauses }) => pauses) && 'A hatched bar is a pause.',
    rows.some(({ late }) => late) &&
      "A dashed arrow is a request that was sent after the client's lease had expired.",
    rows.some(({ refused, expired }) => refused || expired) && 'A cross marks a rejected request.',
    rows.some(({ fault }) => fault && fault !== 'crash') && 'A question mark is a lost message.',
    rows.some(isEvent) && 'A diamond marks an event, such as a crash or a restart.',
    outages.length > 0 && "A server's line stops while the server is down.",
    rows.some(isViolation) && 'A red ring marks the step at which the run goes wrong.',
    columns.length > 0 &&
      (look.foldsColumns
        ? 'A stored value appears below a step when it is first seen, and in bold when it changes.'
        : 'The columns show the stored values after each step, in bold where they have changed.'),
  ];
  const text = sentences.filter(Boolean).join(' ');
  return `<p class="legend" style="margin:12px 0;max-width:44em;font-size:87%"><b>How to read this.</b> ${text}</p>`;
}
