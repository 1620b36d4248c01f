import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import type { ClientBase } from 'pg';
import { annotateSqlError } from '../../race/core/invisible';
import type { Database, Queries } from './database';
import { requireProgram } from './programs';
import { isClosedToPostgres } from './postgres-user';
import { freePort, startServer, type Server } from './server';
import { overridingVariables } from './variables';

/**
 * PostgreSQL refuses to run as root, so root runs this script again as the user `nobody`. The server
 * requires a password, because any local user could otherwise run programs through it.
 */
const START = `
if [ "$(id -u)" = 0 ]; then
  chown 65534:65534 . || exit
  exec setpriv --reuid=65534 --regid=65534 --clear-groups sh -c "$START"
fi
echo "$PASSWORD" > password
"$PROGRAMS/initdb" -D data -U course -A scram-sha-256 --pwfile=password \\
  -E UTF8 --locale=C --no-sync || exit
exec "$PROGRAMS/postgres" -D data -h 127.0.0.1 -p "$PORT" -k '' -F -B 16MB \\
  -c timezone=UTC -c dynamic_shared_memory_type=mmap`;

/**
 * Starts a PostgreSQL server, and returns its empty database. The server ends with this process, or
 * when another server with the same name starts.
 */
export async function startPostgres(name = 'PostgreSQL'): Promise<Database> {
  const program = await requireProgram('postgres');
  const port = await freePort();
  const password = randomBytes(16).toString('hex');
  const server = await startServer({
    name,
    command: ['sh', '-c', START],
    ready: /ready to accept connections/,
    env: {
      START,
      PROGRAMS: dirname(program),
      PORT: String(port),
      PASSWORD: password,
      TMPDIR: isClosedToPostgres(tmpdir()) ? '/tmp' : tmpdir(),
      // On macOS, PostgreSQL doesn't start without a valid locale.
      LC_ALL: 'C',
    },
    // SIGKILL would leave the server's shared memory behind.
    endWith: 'QUIT',
  });
  const url = overridingVariables(`postgres://course:${password}@127.0.0.1:${port}/postgres`);
  const db = openDatabase(url, server);
  const end = () => server.end().then(db.end);
  return { ...db, end };
}

/** Returns a connection pool for the database at a URL. With `server`, errors say if the server has ended. */
export function openDatabase(url: string, server?: Server): Database {
  // The client is loaded here, because most lessons need no database.
  const { Client, DatabaseError, Pool, types } = require('pg') as typeof import('pg');
  const getTypeParser: typeof types.getTypeParser = (id: number, format?: any) =>
    id === types.builtins.INT8 ? BigInt : types.getTypeParser(id, format);
  const settings = { connectionString: url, types: { getTypeParser } };
  const pool = new Pool(settings);
  // This event can be ignored, because the next query reports a broken connection.
  pool.on('error', () => {});
  const explain = async (error: unknown): Promise<never> => {
    // Codes that begin with 57P say that the server is going down.
    const isRefusal = error instanceof DatabaseError && !error.code?.startsWith('57P');
    throw isRefusal || !server ? error : await server.explain(error);
  };
  const queriesOn = (client: Pick<ClientBase, 'query'>): Queries => ({
    async query(sql, values) {
      const results = await client.query(sql, values as unknown[]).catch((error: unknown) => {
        annotateSqlError(error, sql);
        return explain(error);
      });
      return [results].flat().at(-1)!.rows;
    },
  });
  return {
    url,
    server,
    ...queriesOn(pool as unknown as ClientBase),
    async connect() {
      const client = new Client(settings);
      client.on('error', () => {});
      await client.connect().catch(explain);
      return { ...queriesOn(client), close: () => client.end() };
    },
    end: () => pool.end(),
  };
}
