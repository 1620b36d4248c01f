// The plain names that pictures show beside the fencing modes.
import type { Fencing } from '../sim/storage';

const PLAIN_NAMES: Record<Fencing, string> = {
  NONE: 'No fencing',
  WRITES_ONLY: 'Fenced writes',
  READS_AND_WRITES: 'Fenced reads and writes',
  VERSION: 'Version numbers',
};

/** Returns the plain name of a fencing mode, or undefined if the label isn't a fencing mode. */
export function plainNameOf(label: string): string | undefined {
  return Object.hasOwn(PLAIN_NAMES, label) ? PLAIN_NAMES[label as Fencing] : undefined;
}
