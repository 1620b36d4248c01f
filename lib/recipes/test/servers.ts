// Servers and network faults that only the recipes' tests need.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { delimiter, join } from 'node:path';
import type { TestContext } from 'node:test';
import { format } from 'node:util';
import type { Redis } from 'ioredis';
import { requireProgram } from '../../real/servers/programs';
import { createPrivateDirectory, freePort, startServer } from '../../real/servers/server';

/** No test lasts this long, so a lease only expires if the test makes it expire. */
export const HOUR = 3_600_000;

/** With these settings, a busy machine can't make a pool's request fail. */
export const NO_TIMEOUTS = { connectionTimeoutMillis: 0, query_timeout: 0 };

/** Does the same for a Redis client. */
export function withoutTimeouts(client: Redis): Redis {
  Object.assign(client.options, {
    commandTimeout: undefined,
    socketTimeout: undefined,
    connectTimeout: 0,
  });
  return client;
}

const pgBouncer = [...process.env.PATH!.split(delimiter), '/usr/sbin']
  .map((folder) => join(folder, 'pgbouncer'))
  .find(existsSync);

export const needsPgBouncer = {
  skip: !pgBouncer && 'needs PgBouncer: apt install pgbouncer, or brew install pgbouncer',
};

/** PgBouncer refuses to run as root. */
const START_PGBOUNCER = `
printf '%s\\n' "$SETTINGS" > pgbouncer.ini
printf '%s\\n' "$USERS" > users.txt
if [ "$(id -u)" = 0 ]; then chown -R nobody . && exec "$0" -u nobody pgbouncer.ini; fi
exec "$0" pgbouncer.ini`;

/** Starts PgBouncer in transaction mode in front of a database, and returns its URL. */
export async function startPgBouncer(t: TestContext, url: string): Promise<string> {
  const { username, password, port } = new URL(url);
  const own = Object.assign(new URL(url), { port: await freePort() });
  const SETTINGS = `[databases]
postgres = host=127.0.0.1 port=${port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${own.port}
unix_socket_dir =
pool_mode = transaction
auth_type = scram-sha-256
auth_file = users.txt`;
  const server = await startServer({
    name: 'PgBouncer',
    command: ['sh', '-c', START_PGBOUNCER, pgBouncer!],
    ready: /process up/,
    env: { SETTINGS, USERS: `"${username}" "${decodeURIComponent(password)}"`, TMPDIR: '/tmp' },
  });
  t.after(() => server.end());
  return own.href;
}

/** Starts a Redis server with these lines in its redis.conf. Its files survive `crash`. */
export async function startRedisWith(t: TestContext, settings: string[]) {
  const [program, port] = [await requireProgram('redis'), await freePort()];
  const name = `Redis on port ${port}`;
  const directory = await createPrivateDirectory(name);
  const password = crypto.randomUUID();
  const own = [`dir "${directory.path}"`, 'bind 127.0.0.1', `port ${port}`];
  const start = () =>
    startServer({
      name,
      command: ['sh', '-c', 'printf "%s\\n" "$SETTINGS" > conf; exec "$0" conf', program],
      ready: /Ready to accept connections/,
      env: { LC_ALL: 'C', SETTINGS: [...own, `requirepass ${password}`, ...settings].join('\n') },
    });
  let server = await start();
  t.after(() => server.end().then(directory.remove));
  return {
    url: `redis://:${password}@127.0.0.1:${port}`,
    /** Kills the server with SIGKILL. */
    crash: () => server.end(),
    restart: async () => void (server = await start()),
  };
}

const close = (socket: Socket) => socket.destroy();
const ignore = (socket: Socket) => socket.resume();
const refuse = (socket: Socket) => socket.end('-ERR max number of clients reached\r\n');

/** What each fault does to the open connections, and to each new one at its first request. */
const FAULTS = {
  cut: { toOpen: close, toNew: close },
  silence: { toOpen: ignore, toNew: ignore },
  'failed logins': { toOpen: close, toNew: refuse },
  'silence and failed logins': { toOpen: ignore, toNew: refuse },
  'a full server': { toOpen: undefined, toNew: close },
  /** The open connections recover when the fault ends, but the server stays full. */
  'a stall and a full server': { toOpen: undefined, toNew: close },
};
export type Fault = keyof typeof FAULTS;

/** Starts a proxy in front of a server, with functions that begin and end a fault. */
export async function startFaultyProxy(t: TestContext, url: string) {
  const clients: Socket[] = [];
  const servers = new Map<Socket, Socket>();
  let stalled: Socket[] = [];
  let toNew: ((socket: Socket) => void) | undefined;
  const proxy = createServer((client) => {
    clients.push(client.on('error', () => {}));
    if (toNew) return void client.once('data', toNew.bind(null, client));
    const server = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => {});
    client.pipe(server).pipe(client);
    servers.set(client, server);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => {
    proxy.close();
    [...clients, ...servers.values()].forEach(close);
  });
  return {
    url: Object.assign(new URL(url), { port: (proxy.address() as AddressInfo).port }).href,
    begin(fault: Fault): void {
      const { toOpen } = FAULTS[fault];
      toNew = FAULTS[fault].toNew;
      if (fault === 'a stall and a full server') stalled = [...clients];
      for (const client of stalled) client.cork();
      if (!toOpen) return;
      for (const [client, server] of servers) {
        close(server.unpipe(client));
        toOpen(client.unpipe(server));
      }
    },
    /** Lets new connections work again. The connections that the fault broke stay broken. */
    end(): void {
      for (const client of stalled) client.uncork();
      if (stalled.length === 0) toNew = undefined;
    },
  };
}

/** Hides what a test writes to `console.error`, and returns a function that lists those lines. */
export function captureLog(t: TestContext): () => string[] {
  const { mock } = t.mock.method(console, 'error', () => {});
  return () => mock.calls.map((call) => format(...call.arguments));
}
