// What race says about its copies.
import { RaceError } from '../core/errors';
import { count, listOf, shorten } from '../core/format';
import { MAX_MEGABYTES } from './measure';
import { FEW_ROWS, type Loss } from './rehearsal';
import type { Source } from './restore';

type Named = { name: string };

const MAX_NAMES = 10;
const MANY_ROWS = `This search may delete or overwrite more than ${FEW_ROWS} rows`;
const IF_DISPOSABLE = 'If nobody needs these rows, pass { disposable: true } to onPostgres.';
const HAS_POLICY =
  'the copy omits rows that row-level security hides. Restoring only adds missing rows, so an ' +
  'updated row keeps its new values or, if the table has no key, appears in both versions';

export const DROPS_COPIES =
  'the reset drops the objects in every schema, so there is nowhere to keep a copy';

/** Says what has been copied, and how to restore it. */
export function announce({ obstacle }: Loss, sources: Source[], restore: string): void {
  const role = sources.every(({ isOwned }) => isOwned) ? '' : ' as a superuser';
  const news = obstacle
    ? `The reset has changed ${namesOf(sources)}, which race had copied beforehand`
    : `${MANY_ROWS}, so race has copied ${namesOf(sources)}`;
  console.error(
    `${news}. To restore these tables to their ` +
      `state before this search, discarding later changes, run this${role}:\n  ${restore}\nRestoring may ` +
      `fail if the tables' columns change. If you restore several copies, start with the newest. ${IF_DISPOSABLE}`,
  );
  const partial = sources.filter(({ hasPolicy }) => hasPolicy);
  if (partial.length > 0) warnOfNoCopy(partial, HAS_POLICY);
}

/** Says that the search goes on, although these tables have no complete copy. */
export function warnOfNoCopy(tables: Named[], reason: string): void {
  console.error(
    `race can't fully protect ${namesOf(tables)}: ${shorten(reason, 200)}. ${IF_DISPOSABLE}`,
  );
}

/** Says that the search goes on, although there is no room for these tables. */
export function warnOfLimit(loss: Loss, tables: Named[], schema: string): void {
  console.error(
    `${causeOf(loss)}, but race has not copied the current rows of ${namesOf(tables)}, because the copies ` +
      `would exceed their limit of ${MAX_MEGABYTES} MB. ${IF_DISPOSABLE} To delete all the copies and ` +
      `free their space, run DROP SCHEMA ${schema} CASCADE.`,
  );
}

/** Says that restoring a copy will also discard later changes to tables that the reset left alone. */
export function warnOfWideCopy(id: number, reason: string): void {
  console.error(
    `race couldn't remove the unchanged tables from copy ${id} (${shorten(reason, 200)}), so restoring ` +
      'it will discard later changes to them too.',
  );
}

/** Returns the error for a search that would damage tables of which there is no copy at all. */
export function refusal(loss: Loss, tables: Named[]): RaceError {
  return new RaceError(
    `${causeOf(loss)}. race must first copy ${namesOf(tables)}, but that copy would exceed the limit of ` +
      `${MAX_MEGABYTES} MB, so race has stopped without changing anything. ${IF_DISPOSABLE} Otherwise, use another database.`,
  );
}

function causeOf({ obstacle }: Loss): string {
  return obstacle
    ? `It isn't possible to predict which rows this search will destroy (${shorten(obstacle, 200)})`
    : MANY_ROWS;
}

function namesOf(tables: Named[]): string {
  const names = tables.slice(0, MAX_NAMES).map(({ name }) => shorten(name, Infinity));
  const others = tables.length - names.length;
  return listOf(others > 0 ? [...names, count(others, 'other table')] : names);
}
