// Recorded timelines, for the cells of lesson 21 on a machine that can't run kube-apiserver.
import type { RunPicture } from './diagram';
import runs from './recorded-runs.json';
import { recordedNotice } from './recorded';
import { type Shown, stack } from './shown';
import { timeline } from './timeline';

/** The runs of lesson 21, which need kube-apiserver. */
export type RecordedRunName = 'Lease expiry' | 'takeover' | 'leaseTransitions';

/**
 * Draws a run that was recorded when the course was written, below a notice that says why the cell
 * couldn't run here. A test keeps `recorded-runs.json` equal to the lesson's saved outputs.
 */
export function recordedRun(name: RecordedRunName, cause: Error): Shown {
  if (!Object.hasOwn(runs, name)) {
    throw new RangeError(
      `There is no recorded run called '${name}'. Use one of: ${Object.keys(runs).join(', ')}.`,
    );
  }
  const run = runs[name] as RunPicture;
  return stack(recordedNotice(cause), timeline(run, { legend: run.legend }));
}
