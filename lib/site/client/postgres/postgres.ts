// Replaces `real/servers/postgres.ts` on a page. It uses PGlite, which is PostgreSQL compiled to
// WebAssembly. PGlite has one database and one connection, so each of our databases is a schema.
import { annotateSqlError } from '../../../race/core/invisible';
import type { Database, Row } from '../../../real/servers/database';
import type { PGlite, PGliteOptions } from '@electric-sql/pglite';
import type { WorkerMessage } from '../worker/messages';

interface Login {
  /** The name of its instance of PGlite. */
  server: string;
  schema: string;
  role: string;
  application?: string;
  /** The time zone that the login's session had when another login took over the connection. */
  timeZone?: string;
}

const ONE_CONNECTION =
  'PostgreSQL on a page has only one connection, so a transaction has to begin and end in one query. ' +
  'To use several connections, run this cell in JupyterLab.';

let schemas = 0;
let queue: Promise<unknown> = Promise.resolve();
const servers = new Map<string, PGlite>();
const lastLogins = new WeakMap<PGlite, Login>();

/** Queues work, because no other query may run between setting a role and using it. */
function enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
  const result = queue.then(work);
  queue = result.catch(() => {});
  return result;
}

/**
 * Returns a new, empty database. Roles and settings belong to a whole instance of PGlite, so a
 * database with a name, such as a check's, gets a new instance. The others share one, which is faster.
 */
export async function startPostgres(name = ''): Promise<Database> {
  await enqueue(async () => {
    if (!name && servers.has(name)) return;
    const previous = servers.get(name);
    servers.set(name, await startInstance());
    await previous?.close();
  });
  return createDatabase(name);
}

/** Returns a new, empty database in an instance that is running. */
export async function createDatabase(server: string): Promise<Database> {
  const schema = `database_${++schemas}`;
  const db = openDatabase({ server, schema, role: 'postgres' });
  await db.query(`CREATE SCHEMA ${schema}; GRANT USAGE ON SCHEMA ${schema} TO PUBLIC`);
  return db;
}

/** Returns a database whose queries run with the given schema and role. */
export function openDatabase(login: Login): Database {
  return {
    url: `pglite:${login.schema}#${encodeURIComponent(login.server)}`,
    query: (sql, values = []) => enqueue(() => queryAs(login, sql, values)),
    connect: () => Promise.reject(new Error(ONE_CONNECTION)),
    end: async () => {},
  };
}

async function queryAs(login: Login, sql: string, values: readonly unknown[]): Promise<Row[]> {
  const pg = servers.get(login.server)!;
  if (login !== lastLogins.get(pg)) await switchTimeZone(pg, login);
  await pg.exec(`SET SESSION AUTHORIZATION ${login.role}; SET search_path = ${login.schema};
    SET application_name = '${login.application?.replaceAll("'", "''") ?? ''}'`);
  try {
    const result =
      values.length > 0 ? await pg.query<Row>(sql, [...values]) : (await pg.exec(sql)).at(-1);
    if (pg.isInTransaction()) throw new Error(ONE_CONNECTION);
    return result?.rows ?? [];
  } catch (error) {
    // Without a rollback, every later query on the shared connection would be inside this
    // transaction.
    await pg.exec('ROLLBACK');
    annotateSqlError(error, sql);
    throw error;
  }
}

/** Gives each login its own time zone, which is UTC until it sets another. */
async function switchTimeZone(pg: PGlite, login: Login): Promise<void> {
  const { rows } = await pg.query<Row>(
    `SELECT current_setting('timezone') AS previous, set_config('timezone', $1, false)`,
    [login.timeZone ?? 'UTC'],
  );
  const lastLogin = lastLogins.get(pg);
  if (lastLogin) lastLogin.timeZone = rows[0].previous;
  lastLogins.set(pg, login);
}

export interface PGliteFiles {
  directory: string;
  /** The total size of the compressed files. */
  bytes: number;
}

/** The bundler defines this constant. */
declare const PGLITE_FILES: PGliteFiles;

let options: PGliteOptions | undefined;

/** Returns a new instance of PGlite. The first call downloads it. */
async function startInstance(): Promise<PGlite> {
  try {
    options ??= await load();
    report('Starting PostgreSQL');
    const { PGlite, types } = await import('@electric-sql/pglite');
    const pg = await PGlite.create({
      ...options,
      parsers: { [types.INT8]: (text) => BigInt(text) },
    });
    // Later instances start from a copy of this untouched one, which is faster than running initdb.
    options.loadDataDir ??= await pg.dumpDataDir('none');
    return pg;
  } catch (cause) {
    throw new Error(
      'PostgreSQL could not be loaded. Make sure that you are online, and run the cell again.',
      { cause },
    );
  } finally {
    report('');
  }
}

async function load(): Promise<PGliteOptions> {
  const megabytes = (bytes: number) => (bytes / 1e6).toFixed(1);
  const total = PGLITE_FILES.bytes;
  let loaded = 0;
  const count = (bytes: number) => {
    loaded += bytes;
    report(`Loading PostgreSQL: ${megabytes(loaded)} of ${megabytes(total)} MB`, loaded / total);
  };
  count(0);
  const [server, initdb, data] = await Promise.all(
    ['pglite.wasm', 'initdb.wasm', 'pglite.data'].map((name) => download(name, count)),
  );
  return {
    pgliteWasmModule: await WebAssembly.compile(server),
    initdbWasmModule: await WebAssembly.compile(initdb),
    fsBundle: new Blob([data]),
  };
}

async function download(name: string, count: (bytes: number) => void): Promise<ArrayBuffer> {
  const { ok, status, body } = await fetch(`${PGLITE_FILES.directory}/${name}.bin`);
  if (!ok || !body) throw new Error(`The download of ${name} failed with HTTP status ${status}.`);
  const counter = new TransformStream<BufferSource, BufferSource>({
    transform(chunk, controller) {
      count(chunk.byteLength);
      controller.enqueue(chunk);
    },
  });
  return new Response(
    body.pipeThrough(counter).pipeThrough(new DecompressionStream('gzip')),
  ).arrayBuffer();
}

function report(text: string, fraction?: number): void {
  postMessage({ type: 'progress', text, fraction } satisfies WorkerMessage);
}
