import type { HeldLock, Inspector, Read, ReadLog, Snapshot } from '../core/resource';
import type { Session } from './session';
import { FIND_ADVISORY_LOCKS, FIND_READABLE_TABLES, rowVersions } from './sql';

/** Looks at the committed rows and the advisory locks after each step. */
export class PostgresInspector implements Inspector {
  /** A digest of each table's row versions, which changes with every committed write. */
  #versions = new Map<string, string>();

  /** @param clientOf returns the client that uses the session with this process id */
  constructor(
    private readonly admin: Session,
    private readonly log: ReadLog,
    private readonly clientOf: (pid: number) => string | undefined,
  ) {
    log.isOn = true;
  }

  /** Returns the tables that the step changed, and the advisory locks that are held. */
  async afterStep(): Promise<Snapshot> {
    const before = this.#versions;
    // A table that can't be read only costs the report a detail, so the search continues.
    const after = await this.#readVersions().catch(() => new Map<string, string>());
    this.#versions = after;
    const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
      (name) => before.get(name) !== after.get(name),
    );
    const written = changed.filter((name) => before.has(name) && after.has(name));
    return { written, maybeWritten: changed, locks: await this.#readLocks() };
  }

  /** Returns the queries that properties have sent since the last call. */
  takeReads(): Read[] {
    return this.log.take();
  }

  async #readVersions(): Promise<Map<string, string>> {
    const tables = await this.admin.rows<{ name: string; quoted: string }>(FIND_READABLE_TABLES);
    if (tables.length === 0) return new Map();
    const query = rowVersions(tables.map(({ quoted }) => quoted));
    const [{ digests }] = await this.admin.rows<{ digests: string }>(query);
    return new Map(digests.split(',').map((digest, index) => [tables[index].name, digest]));
  }

  async #readLocks(): Promise<HeldLock[]> {
    const rows = await this.admin.rows<{ pid: string; key: string }>(FIND_ADVISORY_LOCKS);
    return rows.flatMap(({ pid, key }) => {
      const holder = this.clientOf(Number(pid));
      return holder ? { name: `advisory lock ${key}`, holder } : [];
    });
  }
}
