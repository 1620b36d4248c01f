import { randomBytes } from 'node:crypto';
import { renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { requireProgram } from './programs';
import { startProxy } from './proxy';
import { createPrivateDirectory, freePort, startServer } from './server';

/** A Redis server that keeps everything in memory, and a connection to it. */
export interface Redis {
  /** Its address, with the password. */
  url: string;
  /** Sends a command, such as `send('SET', 'lock', 'a1', 'NX', 'PX', 30_000)`. */
  send(command: string, ...values: (string | number)[]): Promise<any>;
  /** Starts it again after a crash. It has forgotten everything. */
  restart(): Promise<void>;
  /** Ends it at once, as a crash does. */
  end(): Promise<void>;
}

/** A Redis server that copies another. */
export interface Replica extends Redis {
  /** Waits until it has everything. From then on nothing more reaches it. */
  cutOff(): Promise<void>;
  /** Makes it a master, with what it has. */
  promote(): Promise<void>;
}

const START = `
printf 'requirepass %s\\nmasterauth %s\\n' "$PASSWORD" "$PASSWORD" > redis.conf
if [ -n "$LIBFAKETIME" ]; then export LD_PRELOAD="$LIBFAKETIME"; fi
exec "$0" redis.conf --bind 127.0.0.1 --port "$PORT" --save '' \\
  --repl-diskless-sync yes --repl-diskless-sync-delay 0`;

// Redis lets whoever may talk to it write files.
const PASSWORD = randomBytes(16).toString('hex');

/** Starts a new, empty Redis. It ends with this process. */
export function startRedis(name = 'Redis'): Promise<Redis> {
  return launchRedis(name);
}

/** Starts several masters that know nothing of each other, as Redlock wants them. */
export function startRedisNodes(count: number): Promise<Redis[]> {
  const names = Array.from({ length: count }, (_, i) => `Redis node ${i + 1}`);
  return Promise.all(names.map((name) => startRedis(name)));
}

/** Starts a replica of a Redis. */
export async function startReplica(master: Redis): Promise<Replica> {
  const replica = await startRedis('Redis replica');
  const link = await startProxy(master.url);
  await replica.send('REPLICAOF', '127.0.0.1', new URL(link.url).port);
  const catchUp = async () => {
    // WAIT asks for what its own connection has sent, so there has to be something.
    await master.send('PUBLISH', 'replicas', 'catch up');
    if ((await master.send('WAIT', 1, 10_000)) === 0) throw new Error("The replica doesn't copy.");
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

/** `startRedis`, with more variables in its environment. */
async function launchRedis(name: string, env: Record<string, string> = {}): Promise<Redis> {
  const program = await requireProgram('redis');
  // Loaded here, because most lessons need no Redis.
  const { Redis: Client } = await import('ioredis');
  const port = await freePort();
  const url = `redis://:${PASSWORD}@127.0.0.1:${port}`;
  const start = () =>
    startServer({
      name,
      command: ['sh', '-c', START, program],
      ready: /Ready to accept connections/,
      // Redis doesn't start with a locale that isn't installed.
      env: { ...env, LC_ALL: 'C', PASSWORD, PORT: String(port) },
    });
  // A broken connection shows itself in the next command.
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

/** A Redis server with a time of day of its own. */
export interface RedisWithClock extends Redis {
  /** Sets its clock ahead, or with a negative number back. The machine's clock stays as it is. */
  jumpClock(ms: number): Promise<void>;
}

/** Starts a Redis whose clock can jump. That takes libfaketime, and so Linux. */
export async function startRedisWithClock(name = 'Redis with a clock'): Promise<RedisWithClock> {
  const libfaketime = await requireProgram('libfaketime');
  const directory = await createPrivateDirectory(name);
  // LD_PRELOAD splits at spaces. The directory is beside the server's, so this path has none.
  const library = join('..', basename(directory.path), 'libfaketime.so');
  symlinkSync(libfaketime, join(directory.path, library));

  const offsetFile = join(directory.path, 'offset');
  let offsetMs = 0;
  async function jumpClock(ms: number): Promise<void> {
    if (!Number.isFinite(ms)) throw new RangeError(`A clock jumps by milliseconds, not by ${ms}.`);
    offsetMs += ms;
    // Redis reads the file whenever it looks at the clock, and must never find half of it.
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

  // libfaketime unlinks these only at an orderly exit. Redis has them open, and needs no names.
  async function unlinkSharedMemory(): Promise<void> {
    const [, pid] = /process_id:(\d+)/.exec(await redis.send('INFO', 'server'))!;
    for (const file of [`faketime_shm_${pid}`, `sem.faketime_sem_${pid}`]) {
      rmSync(join('/dev/shm', file), { force: true });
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
