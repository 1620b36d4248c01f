import truncate from 'lodash/truncate';
import { quote } from '../checks/message';
import type { Cell } from './cells';

const FENCED_CODE = /^(```|~~~)[^]*?^\1/gm;
const HEADING = /^#{1,6} +(\S.*)/gm;
const MAX_HEADING_LENGTH = 40;
const ORDINALS = new Intl.PluralRules('en-GB', { type: 'ordinal' });
const SUFFIXES: Record<string, string> = { one: 'st', two: 'nd', few: 'rd', other: 'th' };

/**
 * Says where a learner can find a cell, as in "2nd code cell under 1.6". A cell's index wouldn't
 * help, because the number that a notebook shows beside a cell counts the runs of its kernel.
 */
export function placeOf(cells: Cell[], index: number): string {
  const { type } = cells[index];
  const start = cells.slice(0, index).findLastIndex((cell) => lastHeadingIn(cell));
  const count = cells.slice(start + 1, index + 1).filter((cell) => cell.type === type).length;
  const kind = type === 'code' ? 'code' : type === 'markdown' ? 'Markdown' : 'raw';
  const section = start < 0 ? 'of the notebook' : `under ${nameOf(lastHeadingIn(cells[start])!)}`;
  return `${count}${SUFFIXES[ORDINALS.select(count)]} ${kind} cell ${section}`;
}

function lastHeadingIn({ type, source }: Cell): string | undefined {
  if (type !== 'markdown') return undefined;
  return [...source.replace(FENCED_CODE, '').matchAll(HEADING)].at(-1)?.[1];
}

/** A question's heading is named by the question's id. */
function nameOf(heading: string): string {
  const id = /^\d\.\d{1,2}(?= ·)/.exec(heading)?.[0];
  return id ?? quote(truncate(heading, { length: MAX_HEADING_LENGTH, omission: '…' }));
}
