// Every notebook runs on our kernel before a change lands. In the other settings, such as a page, the
// long tests run a sample, and the release tests run the rest.
import partition from 'lodash/partition';
import { manifest } from '../../manifest';

/** Between them, the sample's notebooks have a diagram, a chart, a board, a task, Redis, PostgreSQL and a grade. */
export const [SAMPLE, BEYOND_SAMPLE] = partition(manifest, ({ number }) =>
  ['02', '05', '09', '14', '1'].includes(number),
);
