// Copies the tables whose rows the user's SQL would destroy. race never deletes a copy that it has announced.
import { createHash } from 'node:crypto';
import { RaceError } from '../core/errors';
import * as say from './copy-messages';
import type { Copy, CopyStore, Entry } from './copy-store';
import { BRIEFLY } from './dry-run';
import { bytesOf, EXACT_TEXT, fit, hasCopy, type Measured, measure, rowsOf } from './measure';
import type { Loss, Rehearsal } from './rehearsal';
import { findSources, restoreOf, rewindOf, type Source } from './restore';
import { readSequences, type Sequence } from './sequences';
import type { Session } from './session';

const BEGIN = `BEGIN ISOLATION LEVEL REPEATABLE READ; ${EXACT_TEXT}; SET LOCAL synchronous_commit = on`;

/** Copies what the scripts would destroy. It returns nothing if the search has no copy to look after. */
export async function protectData(
  rehearsal: Rehearsal,
  store: CopyStore,
): Promise<Protection | undefined> {
  if (await rehearsal.isNeedless()) return undefined;
  const sequences = await readSequences(store.session);
  const loss = await rehearsal.findLoss(sequences);
  if (loss.schemasOfCopies.length > 0) {
    const dropsOwn = loss.schemasOfCopies.includes(store.schema);
    say.warnOfNoCopy(
      [...(dropsOwn ? loss.tables : []), { name: 'its earlier copies' }],
      say.DROPS_COPIES,
    );
    if (dropsOwn) return undefined;
  }
  const sources: Source[] = [];
  for (const source of await findSources(loss, store.session)) {
    const reply = await store.session.send({ text: `${BRIEFLY}; ${rowsOf([source])} LIMIT 1` });
    if ('value' in reply) sources.push(source);
    else say.warnOfNoCopy([source], (reply.error as Error).message);
  }
  if (sources.length === 0) return undefined;
  const protection = new Protection(rehearsal, store, loss, sequences);
  return (await protection.begin(sources)) ? protection : undefined;
}

/** The copy that protects the user's rows from one search. */
export class Protection {
  /** The tables whose rows are in a copy, or are only what an earlier search left. */
  #safe: Measured[] = [];
  /** The tables for which there is no room. */
  #omitted: Measured[] = [];
  /** The copy that has the current rows of `#safe`, unless they need none. */
  #id?: number;
  /** The tables that are empty, or exactly as an earlier search left them. */
  #leftovers: Measured[] = [];
  /** The view of a new copy that has every table, because we don't know yet which ones the reset changes. */
  #viewToNarrow?: string;
  readonly #session: Session;

  constructor(
    private readonly rehearsal: Rehearsal,
    private readonly store: CopyStore,
    private readonly loss: Loss,
    private readonly sequences: Sequence[],
  ) {
    this.#session = store.session;
  }

  /** Makes the copy, and returns whether any table is protected. */
  async begin(sources: Source[]): Promise<boolean> {
    const { rehearsal, store, loss } = this;
    try {
      await this.#inTransaction(() => this.#copy(sources));
    } catch (error) {
      if (error instanceof RaceError) throw error;
      say.warnOfNoCopy(sources, (error as Error).message);
      return false;
    }
    if (store.isNew && this.#id) {
      // A script that lists every schema may now drop the new one, or fail on it.
      const again = await rehearsal.findLoss(this.sequences);
      if (again.schemasOfCopies.includes(store.schema) || (again.obstacle && !loss.obstacle)) {
        await this.#session.rows(`DROP SCHEMA ${store.schema} CASCADE`);
        say.warnOfNoCopy(sources, say.DROPS_COPIES);
        return false;
      }
    }
    if (this.#id && !this.#viewToNarrow) this.#announce(this.#safe);
    if (this.#omitted.length > 0) say.warnOfLimit(loss, this.#omitted, store.schema);
    return this.#safe.length > 0 && (!store.isNew || this.#id !== undefined);
  }

  /** If the rehearsal couldn't tell which tables the scripts change, the first real reset shows it. */
  async afterReset(): Promise<void> {
    const view = this.#viewToNarrow;
    if (!view) return;
    this.#viewToNarrow = undefined;
    if (!(await this.#stillExists())) return;
    const digests = await this.#readDigests();
    const changed = this.#safe.filter((table) => digests.get(table) !== table.digest);
    const kept = changed.every((table) => this.#leftovers.includes(table)) ? [] : changed;
    try {
      await this.#inTransaction(() => this.store.narrow(this.#entryOf(kept, view), view));
    } catch (error) {
      this.#announce(this.#safe);
      return say.warnOfWideCopy(this.#id!, (error as Error).message);
    }
    this.#safe = [...new Set([...kept, ...this.#leftovers])];
    if (kept.length > 0) return this.#announce(kept);
    if (this.store.isNew) this.#safe = [];
  }

  /** Records what the search has left in the tables, because those rows need no further copy. */
  async afterLastRun(): Promise<void> {
    if (this.#safe.length === 0 || !(await this.#stillExists())) return;
    const digests = [...(await this.#readDigests())];
    const leftovers = new Map(digests.map(([{ name }, digest]) => [name, digest]));
    await this.#inTransaction(() => this.store.writeLeftovers(leftovers));
  }

  /** Warns if the scripts have dropped the copies, although the rehearsal didn't show that. */
  async #stillExists(): Promise<boolean> {
    if (await this.store.list().catch(() => undefined)) return true;
    say.warnOfNoCopy(this.#safe.splice(0), say.DROPS_COPIES);
    return false;
  }

  #announce(tables: Measured[]): void {
    say.announce(this.loss, tables, `SELECT ${this.store.schema}.restore(${this.#id});`);
  }

  async #copy(sources: Source[]): Promise<void> {
    const { store, loss } = this;
    const tables: Measured[] = [];
    for (const source of sources) tables.push(await measure(source, this.#session));
    const copies = store.isNew ? [] : await store.list();
    const leftovers = store.isNew ? new Map() : await store.readLeftovers();
    const small = tables.filter(({ digest }) => digest);
    this.#leftovers = small.filter(
      ({ name, bytes, digest }) => bytes === 0 || leftovers.get(name) === digest,
    );
    const isLeftover = this.#leftovers.length === small.length;
    // An earlier copy can't stand in for one that has to be narrowed.
    const same = loss.obstacle
      ? undefined
      : copies.find(({ digest }) => digest === digestOf(small));
    const damaged = new Set(loss.damaged.map(({ oid }) => oid));
    this.#safe = isLeftover || same ? small : fit(small, damaged, copies);
    this.#omitted = tables.filter((table) => !this.#safe.includes(table));
    await this.#refuseIfUnprotected(tables, copies);
    if (isLeftover || this.#safe.length === 0) return;
    this.#id = same?.id ?? (copies.at(-1)?.id ?? 0) + 1;
    if (same) return;
    if (store.isNew) await store.create();
    const view = store.viewAfter(bytesOf(copies));
    await store.add(this.#entryOf(this.#safe, view), view, rowsOf(this.#safe));
    if (loss.obstacle) this.#viewToNarrow = view;
  }

  async #refuseIfUnprotected(tables: Measured[], copies: Copy[]): Promise<void> {
    const damagedOf = ({ oid }: Measured) => this.loss.damaged.find((table) => table.oid === oid);
    const withoutCopy = tables.filter((table) => damagedOf(table) && !hasCopy(table, copies));
    for (const table of withoutCopy.filter((each) => this.#omitted.includes(each))) {
      // A test that seeds a large table would otherwise be refused the second time that it runs.
      if (await this.rehearsal.isRefilled(damagedOf(table)!)) continue;
      throw say.refusal(this.loss, withoutCopy);
    }
  }

  #entryOf(tables: Measured[], view: string): Entry {
    const rows = `FROM ${this.store.schema}.${view} WHERE copy = ${this.#id}`;
    return {
      id: this.#id!,
      bytes: bytesOf(tables),
      digest: digestOf(tables),
      restore: restoreOf(tables, this.sequences, rows),
      rewind: rewindOf(tables, this.sequences),
      tables: tables.map(({ name }) => name),
      emptied: tables.filter(({ hasPolicy }) => !hasPolicy).map(({ name }) => name),
    };
  }

  /** Leaves out the tables that have become too large or unreadable. */
  async #readDigests(): Promise<Map<Measured, string>> {
    const digests = new Map<Measured, string>();
    for (const table of this.#safe) {
      const now = await measure(table, this.#session).catch(() => undefined);
      if (now?.digest) digests.set(table, now.digest);
    }
    return digests;
  }

  async #inTransaction(work: () => Promise<void>): Promise<void> {
    try {
      await this.#session.rows(BEGIN);
      await work();
      await this.#session.rows('COMMIT');
    } finally {
      if (this.#session.status !== 'I') await this.#session.rows('ROLLBACK');
    }
  }
}

function digestOf(tables: Measured[]): string {
  const contents = tables.map(({ name, columns, hasPolicy, digest }) => [
    name,
    columns,
    hasPolicy,
    digest,
  ]);
  return createHash('sha256').update(JSON.stringify(contents)).digest('hex');
}
