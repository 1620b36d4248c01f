// Shows a run as a table instead of a timeline.
import type { Trace, TraceRow } from '../sim/trace';
import { dataTable } from './data-table';
import { heading } from './diagram';
import type { Shown } from './shown';

/**
 * Returns a table with a row for each step of a run: the time at which the step ended, the client,
 * its token, the result, and the stored values afterwards.
 */
export function stepTable(
  { rows, title: name }: Pick<Trace, 'rows' | 'title'>,
  title = name,
): Shown {
  return dataTable(
    rows.map((row) => ({
      'time (ms)': row.atMs + (row.pauseMs ?? 0),
      who: row.who,
      step: row.step,
      token: row.token,
      result: result(row),
      ...Object.fromEntries(
        Object.entries(row.storage ?? {}).map(([key, value]) => [heading(key), value]),
      ),
    })),
    title,
  );
}

function result({ says, aside }: TraceRow): string {
  return aside ? `${says} ${aside}` : says;
}
