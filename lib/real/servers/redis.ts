import { randomBytes } from 'node:crypto';
import { renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { unlink } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { annotateLuaError } from '../../race/core/invisible';
import { requireProgram } from './programs';
import { startProxy } from './proxy';
import { createPrivateDirectory, freePort, startServer } from './server';

/** A Redis server that keeps everything in memory, and a connection to it. */
export interface Redis {
  /** The server's URL, including the password. */
  url: string;
  /** Sends a command, such as `send('SET', 'lock', 'a1', 'NX', 'PX', 30_000)`, and returns the reply. */
  send(command: string, ...values: (string | number)[]): Promise<any>;
  /** Restarts the server, as after a crash. All of its data is lost. */
  restart(): Promise<void>;
  /** Ends the server immediately, as a crash would. */
  end(): Promise<void>;
}

/** A Redis server that replicates a primary. */
export interface Replica extends Redis {
  /** Waits until the replica has caught up, and then blocks all further replication. */
  cutOff(): Promise<void>;
  /** Makes the replica a primary, with the data that it has received so far. */
  promote(): Promise<void>;
}

const START = `
printf 'requirepass %s\\n' "$PASSWORD" > redis.conf
if [ -n "$LIBFAKETIME" ]; then export LD_PRELOAD="$LIBFAKETIME"; fi
exec "$0" redis.conf --bind 127.0.0.1 --port "$PORT" --save '' \\
  --repl-diskless-sync yes --repl-diskless-sync-delay 0`;

/** Starts a new, empty Redis. It ends with this process. */
export function startRedis(name = 'Redis'): Promise<Redis> {
  return launchRedis(name);
}

/** Starts several independent primaries, as Redlock requires, and returns them. */
export function startRedisNodes(count: number): Promise<Redis[]> {
  const names = Array.from({ length: count }, (_, i) => `Redis node ${i + 1}`);
  return Promise.all(names.map((name) => startRedis(name)));
}

/** Starts a replica of a Redis server, and returns it once it has caught up. */
export async function startReplica(primary: Redis): Promise<Replica> {
  const replica = await startRedis('Redis replica');
  const link = await startProxy(primary.url);
  await replica.send('CONFIG', 'SET', 'masterauth', new URL(primary.url).password);
  await replica.send('REPLICAOF', '127.0.0.1', new URL(link.url).port);
  const catchUp = async () => {
    // WAIT only covers the writes of its own connection, so that connection has to send one first.
    await primary.send('PUBLISH', 'replicas', 'catch up');
    if ((await primary.send('WAIT', 1, 10_000)) === 0)
      throw new Error(
        "The replica didn't catch up with its primary within 10 s. Run the cell that starts both again.",
      );
  };
  await catchUp();
  return {
    ...replica,
    async cutOff() {
      await catchUp();
      link.holdReplies();
    },
    promote: () => replica.send('REPLICAOF', 'NO', 'ONE'),
    async end() {
      await replica.end();
      link.end();
    },
  };
}

/** Starts a Redis server with additional environment variables. */
async function launchRedis(name: string, env: Record<string, string> = {}): Promise<Redis> {
  const program = await requireProgram('redis');
  // The client is loaded here, because most lessons need no Redis.
  const { Redis: Client } = await import('ioredis');
  const port = await freePort();
  // Each server has its own password, because another user can take the port of a server that has ended,
  // and a client that reconnects would send that user the password.
  const password = randomBytes(16).toString('hex');
  const url = `redis://:${password}@127.0.0.1:${port}`;
  const start = () =>
    startServer({
      name,
      command: ['sh', '-c', START, program],
      ready: /Ready to accept connections/,
      // Redis doesn't start with a locale that isn't installed.
      env: { ...env, LC_ALL: 'C', PASSWORD: password, PORT: String(port) },
    });
  // The error event can be ignored, because the next command reports a broken connection.
  const connect = () =>
    new Client(url, { maxRetriesPerRequest: 0, retryStrategy: () => null }).on('error', () => {});

  let server = await start();
  let client = connect();
  return {
    url,
    async send(command, ...values) {
      try {
        return await client.call(command, ...values);
      } catch (error) {
        annotateLuaError(error, command, values);
        const isRefusal = (error as Error).name === 'ReplyError';
        throw isRefusal ? error : await server.explain(error);
      }
    },
    async restart() {
      client.disconnect();
      server = await start();
      client = connect();
    },
    async end() {
      client.disconnect();
      await server.end();
    },
  };
}

/** A Redis server that has its own wall clock. */
export interface RedisWithClock extends Redis {
  /** Moves the server's clock forward, or back if `ms` is negative. The machine's clock doesn't change. */
  jumpClock(ms: number): Promise<void>;
}

/** Starts a Redis server whose clock can jump. It needs libfaketime, so it works only on Linux. */
export async function startRedisWithClock(name = 'Redis with a clock'): Promise<RedisWithClock> {
  const libfaketime = await requireProgram('libfaketime');
  const directory = await createPrivateDirectory(name);
  // LD_PRELOAD can't contain spaces. This path, which is relative to the server's directory, has none.
  const library = join('..', basename(directory.path), 'libfaketime.so');
  symlinkSync(libfaketime, join(directory.path, library));

  const offsetFile = join(directory.path, 'offset');
  let offsetMs = 0;
  async function jumpClock(ms: number): Promise<void> {
    if (!Number.isFinite(ms))
      throw new RangeError(
        `jumpClock needs a finite number of milliseconds, but it was given ${ms}.`,
      );
    offsetMs += ms;
    // Redis reads the file whenever it reads the clock, so the file has to be replaced atomically.
    writeFileSync(`${offsetFile}.new`, `${offsetMs < 0 ? '' : '+'}${offsetMs / 1000}\n`);
    renameSync(`${offsetFile}.new`, offsetFile);
  }
  await jumpClock(0);

  const redis = await launchRedis(name, {
    LIBFAKETIME: library,
    FAKETIME_TIMESTAMP_FILE: offsetFile,
    FAKETIME_NO_CACHE: '1',
    // A real jump leaves the monotonic clock alone. Releases differ in this setting's name.
    DONT_FAKE_MONOTONIC: '1',
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
  }).catch(async (error: unknown) => {
    await directory.remove();
    throw error;
  });

  // libfaketime removes its shared memory files only on a normal exit. Redis already has them open, so
  // they can be removed now.
  async function unlinkSharedMemory(): Promise<void> {
    const [, pid] = /process_id:(\d+)/.exec(await redis.send('INFO', 'server'))!;
    for (const file of [`faketime_shm_${pid}`, `sem.faketime_sem_${pid}`]) {
      // The file may be missing, or it may have been left by another user's process with the same id.
      await unlink(join('/dev/shm', file)).catch(() => {});
    }
  }
  await unlinkSharedMemory();
  return {
    ...redis,
    jumpClock,
    restart: () => redis.restart().then(unlinkSharedMemory),
    end: () => redis.end().then(directory.remove),
  };
}
