// Takes the place of `real/importer/host.ts`. Pods are tasks that wait, not processes that are frozen.
import type { Host } from '../../../real/importer/host';
import { startPodTask } from '../../../real/importer/pod';
import { openDatabase, startPostgres } from './postgres';

/** In base64, by path. The bundler fills it in. */
declare const IMPORTER_FILES: Record<string, string | undefined>;

export const host: Host = {
  readFile(path) {
    const content = IMPORTER_FILES[path];
    if (content === undefined) throw new Error(`${path} was missing when these pages were built.`);
    return Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0));
  },

  createDatabase: startPostgres,

  async logIn(db, role, application) {
    await db.query(`DO $$ BEGIN CREATE ROLE ${role}; EXCEPTION WHEN duplicate_object THEN END $$`);
    return openDatabase({ schema: new URL(db.url).pathname, role, application });
  },

  startPod: startPodTask,
};
