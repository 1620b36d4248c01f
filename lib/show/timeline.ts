import { depositsOf, seconds } from '../sim/narrate';
import type { Trace } from '../sim/trace';
import { heading, type RunPicture, showsTimes } from './diagram';
import { drawRunWithData } from './draw-run';
import { linkToGame } from './play-scheduler';
import { bold, paragraph, Shown, stack } from './shown';
import { printable } from './text';

export interface TimelineOptions {
  /** The sentence to see. Without one, it's the run's name, or says how the run ended. */
  title?: string;
  /** The lanes, if they should be there before anything happens in them. */
  lanes?: readonly string[];
  /** Says below the picture how to read it. */
  legend?: boolean;
  /** Whether to show the time. By default, it is shown unless the whole run takes place at time 0. */
  times?: boolean;
}

/**
 * Draws a run from top to bottom: who asked whom with which token, and what the storage held afterwards.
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
  const { title = trace.title ?? ending(trace), lanes = names, legend, times } = options;
  const picture = { rows: trace.rows, lanes, legend, servers: trace.servers, times };
  const run = new Shown(drawRunWithData(picture) + linkToGame(trace), plain(picture));
  return title ? stack(paragraph(bold(title)), run) : run;
}

/** A line for each row that can be read alone, as a screen reader does in the game. */
function plain(picture: RunPicture): string {
  const hasTimes = showsTimes(picture);
  const lines = picture.rows.map(({ atMs, who, says, aside, token, storage = {} }) => {
    const sentence = [who, says, aside].filter(Boolean).join(' ');
    const held = Object.entries(storage).map(([key, value]) => `${heading(key)} ${value}`);
    return [
      hasTimes ? `${seconds(atMs).padStart(5)}  ${sentence}` : sentence,
      token === undefined ? '' : `token ${token}`,
      held.join(', '),
    ].map(printable);
  });
  const widths = [0, 1, 2].map((column) => Math.max(...lines.map((line) => line[column].length)));
  return lines
    .flatMap((line, row) => {
      const text = line.map((part, column) => part.padEnd(widths[column])).join('  ');
      const { violation } = picture.rows[row];
      return violation ? [text.trimEnd(), `  ${printable(violation)}`] : text.trimEnd();
    })
    .join('\n');
}

function ending({ rows, finalBalance }: Pick<Trace, 'rows'> & Partial<Trace>): string {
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
