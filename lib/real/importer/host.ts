// Everything that the importer needs from Node. The pages' bundler replaces this file by its path.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { findWorkingCopy, LIBRARY_ROOT } from '../../root';
import type { Database } from '../servers/database';
import { openDatabase } from '../servers/postgres';
import { startServer } from '../servers/server';
import { type Pod, type PodMessage, createPodHandle, type PodSettings } from './pod';

/** The services that the importer needs from its environment, which is Node or a page. */
export interface Host {
  /** Returns the content of one of the course's files. */
  readFile(path: 'lib/real/importer.sql' | 'data/monday.csv' | 'data/tuesday.csv'): Uint8Array;
  /** Creates an empty database on the same server. */
  createDatabase(postgres: Database): Promise<Database>;
  /** Opens the same database as a role. If the role is new, it has no rights yet. */
  logIn(db: Database, role: string, application?: string): Promise<Database>;
  /** Starts a pod. With `freezeAt`, this waits until the pod is frozen or its import has finished. */
  startPod(pods: Database, settings: PodSettings): Promise<Pod>;
}

let created = 0;

/** The host for Node, where databases are on a PostgreSQL server and pods are processes. */
export const host: Host = {
  readFile(path) {
    // Learners may edit the price files, so their own copy is preferred to a shared installation's.
    const own = join(findWorkingCopy(), path);
    const isOwn = path.startsWith('data/') && existsSync(own);
    return readFileSync(isOwn ? own : join(LIBRARY_ROOT, path));
  },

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
    EXCEPTION WHEN duplicate_object OR unique_violation THEN -- The role already exists.
    END $$`);
    return openDatabase(url.href, db.server);
  },

  startPod: startPodProcess,
};

let started = 0;

/** Starts a pod as a process, which `SIGSTOP` freezes. */
async function startPodProcess(db: Database, settings: PodSettings): Promise<Pod> {
  // Our own server doesn't use TLS, and loading a company's certificates would double the start-up time.
  // Another server's clients may need any of the learner's variables.
  const variables = db.server ? { NODE_EXTRA_CA_CERTS: '' } : process.env;
  const server = await startServer({
    name: `pod ${++started}`,
    command: [process.execPath, join(__dirname, 'pod-main.js')],
    ready: settings.freezeAt ? lineOf('frozen', 'done') : lineOf('started'),
    env: { ...variables, DATABASE_URL: db.url, POD: JSON.stringify(settings) },
  });
  let isEnded = false;

  return createPodHandle({
    messages: () =>
      server.lines.filter((line) => line.startsWith('{"type"')).map((line) => JSON.parse(line)),
    async resume() {
      const resumed = server.line(lineOf('resumed')).then(() => true);
      // A pod reports that it is frozen just before it stops. A SIGCONT that arrives in between has no
      // effect, so the signal is repeated until the pod reports that it has resumed.
      do server.resume();
      while (!(await Promise.race([resumed, setTimeout(100)])));
    },
    async finished() {
      if ((await server.line(lineOf('done'))) || isEnded) return;
      throw new Error(
        `A pod's process exited before its import had finished. Its last output was:\n${server.lines.slice(-3).join('\n')}`,
      );
    },
    end() {
      isEnded = true;
      return server.end();
    },
  });
}

function lineOf(...types: PodMessage['type'][]): RegExp {
  return new RegExp(`^{"type":"(${types.join('|')})"`);
}
