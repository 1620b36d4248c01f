// Replaces `real/importer/host.ts` on a page, where a pod is an async task instead of a process.
import type { Host } from '../../../real/importer/host';
import { startPodTask } from '../../../real/importer/pod';
import { createDatabase, openDatabase } from './postgres';

/** The contents of the importer's files in base64, by path. The bundler defines this constant. */
declare const IMPORTER_FILES: Record<string, string | undefined>;

const serverOf = (url: string): string => decodeURIComponent(new URL(url).hash.slice(1));

export const host: Host = {
  readFile(path) {
    const content = IMPORTER_FILES[path];
    if (content === undefined)
      throw new Error(
        `${path} was missing when these pages were built. Restore it, and run \`npm run site\` again.`,
      );
    return Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0));
  },

  createDatabase: ({ url }) => createDatabase(serverOf(url)),

  async logIn(db, role, application) {
    await db.query(
      `DO $$ BEGIN CREATE ROLE ${role} LOGIN; EXCEPTION WHEN duplicate_object THEN END $$`,
    );
    const schema = new URL(db.url).pathname;
    return openDatabase({ server: serverOf(db.url), schema, role, application });
  },

  startPod: startPodTask,
};
