// The timeline of a run: its title, its picture (see draw-run.ts) and its text form.
import { depositsOf, seconds } from '../sim/narrate';
import type { Trace } from '../sim/trace';
import { heading, lossNotice, type RunPicture, showsTimes } from './diagram';
import { drawRunWithData } from './draw-run';
import { linkToGame } from './play-scheduler';
import { bold, paragraph, Shown, stack } from './shown';
import { printable } from './text';

/** The options of `timeline`. */
export interface TimelineOptions {
  /**
   * The title above the picture. The default is the run's title, or a sentence about how it ended.
   */
  title?: string;
  /** Lanes to draw first, even if nothing happens in them. */
  lanes?: readonly string[];
  /** Whether to explain the picture's symbols below it. */
  legend?: boolean;
  /** Whether to show the time. By default, it is shown unless the whole run takes place at time 0. */
  times?: boolean;
}

/**
 * Draws a run as a sequence diagram, with time running downwards. It shows each request with its
 * token, and the stored values afterwards.
 *
 * @param titleOrOptions the title alone, or all options.
 * @param names the same as the option `lanes`.
 *
 * @example
 * timeline(scenario(1), { legend: true })
 */
export function timeline(
  trace: Pick<Trace, 'rows'> & Partial<Trace>,
  titleOrOptions: string | TimelineOptions = {},
  names?: string[],
): Shown {
  const options = typeof titleOrOptions === 'string' ? { title: titleOrOptions } : titleOrOptions;
  const { title = trace.title ?? defaultTitle(trace), lanes = names, legend, times } = options;
  const picture = { rows: trace.rows, lanes, legend, servers: trace.servers, times };
  const run = new Shown(drawRunWithData(picture) + linkToGame(trace), textForm(picture));
  return title ? stack(paragraph(bold(title)), run) : run;
}

/**
 * Returns a line for each row. Each line makes sense alone, because the game has a screen reader
 * announce them one at a time.
 */
function textForm(picture: RunPicture): string {
  const hasTimes = showsTimes(picture);
  const timeWidth = Math.max(5, ...picture.rows.map(({ atMs }) => seconds(atMs).length));
  const lines = picture.rows.map(({ atMs, who, says, aside, token, storage = {} }) => {
    const sentence = [who, says, aside].filter(Boolean).join(' ');
    const stored = Object.entries(storage).map(([key, value]) => `${heading(key)} ${value}`);
    return [
      hasTimes ? `${seconds(atMs).padStart(timeWidth)}  ${sentence}` : sentence,
      token === undefined ? '' : `token ${token}`,
      stored.join(', '),
    ].map(printable);
  });
  const widths = [0, 1, 2].map((column) => Math.max(...lines.map((line) => line[column].length)));
  return lines
    .flatMap((line, row) => {
      const text = line.map((part, column) => part.padEnd(widths[column])).join('  ');
      const notes = [lossNotice(picture.rows[row]), picture.rows[row].violation];
      return [text.trimEnd(), ...notes.flatMap((note) => (note ? `  ${printable(note)}` : []))];
    })
    .join('\n');
}

function defaultTitle({ rows, finalBalance }: Pick<Trace, 'rows'> & Partial<Trace>): string {
  const loss = rows.findLast((row) => row.lost);
  if (loss) {
    const lost = loss.overwrote ? depositsOf(loss.overwrote) : loss.lost;
    return `${loss.who}'s ${loss.late ? 'stale ' : ''}write overwrites ${lost}`;
  }
  if (finalBalance === undefined) return '';
  const rejected = rows.find((row) => row.refused && row.to === 'storage');
  if (!rejected) return `The final balance is ${finalBalance}`;
  return `${rejected.who}'s ${rejected.step ?? 'request'} is rejected, and the final balance is ${finalBalance}`;
}
