// All that the importer needs of Node. The pages put a host of their own in this file's place.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LIBRARY_ROOT } from '../../root';
import type { Database } from '../servers/database';
import { openDatabase } from '../servers/postgres';
import type { Pod, PodSettings } from './pod';
import { startPodProcess } from './pod-process';

/** Where the importer runs. */
export interface Host {
  readFile(path: 'lib/real/importer.sql' | 'data/monday.csv' | 'data/tuesday.csv'): Uint8Array;
  /** Creates an empty database on the same server. */
  createDatabase(postgres: Database): Promise<Database>;
  /** Opens the same database as a role. If the role is new, it has no rights yet. */
  logIn(db: Database, role: string, application?: string): Promise<Database>;
  /** Starts a pod. With `freezeAt`, waits until it's frozen there, or its import is over. */
  startPod(pods: Database, settings: PodSettings): Promise<Pod>;
}

let created = 0;

export const host: Host = {
  readFile: (path) => readFileSync(join(LIBRARY_ROOT, path)),

  async createDatabase(postgres) {
    const name = `shop_${++created}`;
    await postgres.query(`CREATE DATABASE ${name}`);
    const url = new URL(postgres.url);
    url.pathname = name;
    return openDatabase(url.href, postgres.server);
  },

  async logIn(db, role, application) {
    const url = new URL(db.url);
    url.username = role;
    url.password = createHash('sha256').update(url.password).update(role).digest('hex');
    if (application) url.searchParams.set('application_name', application);
    await db.query(`DO $$ BEGIN
      CREATE ROLE ${role} LOGIN PASSWORD '${url.password}';
    EXCEPTION WHEN duplicate_object OR unique_violation THEN -- the server has it already
    END $$`);
    return openDatabase(url.href, db.server);
  },

  startPod: startPodProcess,
};
