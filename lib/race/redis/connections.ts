import type { Redis } from 'ioredis';
import { RaceError } from '../core/errors';
import { connectionError } from '../node/driver';
import { describeLeftovers } from './leftovers';

export type Driver = typeof import('ioredis');

const CONNECTION_NAME = 'lease-lab-race';
const TIMEOUT_MS = 30_000;
/** ioredis 6 speaks RESP3 by default, and wouldn't convert the replies in our raw transactions. */
const RESP2 = { protocol: 2 };

/** The real connections of one search. */
export class Connections {
  readonly #all: Redis[] = [];

  constructor(
    private readonly driver: Driver,
    private readonly address: URL,
  ) {}

  /** Opens the first connection, and checks that the database can be used. It changes no data. */
  async openFirst(): Promise<Redis> {
    try {
      const connection = await this.open();
      await checkVersion(connection);
      await claimDatabase(connection, this.address);
      return connection;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** Opens and returns another connection, which never reconnects. */
  async open(): Promise<Redis> {
    const connection = new this.driver.default(this.address.href, {
      ...RESP2,
      lazyConnect: true,
      retryStrategy: () => null,
    });
    // A prefix from the URL would keep us from naming the keys that we find.
    connection.options.keyPrefix = '';
    this.#all.push(connection);
    // Only the event reports a failed SELECT, after which ioredis would go on in database 0.
    let failure: unknown;
    connection.on('error', (error) => (failure ??= error));
    connection.on('connect', () => closeIfSilent(connection));
    await connection.connect().catch((error: unknown) => (failure ??= error));
    if (failure) throw connectionError('Redis', this.address, failure);
    return connection;
  }

  /** Resolves when every command that has been sent has its reply. */
  async drain(): Promise<void> {
    await Promise.allSettled(this.#all.map((connection) => connection.ping()));
  }

  /** Closes all connections without waiting for their replies. */
  close(): void {
    for (const connection of this.#all) {
      if (connection.status !== 'end') connection.disconnect();
    }
  }
}

/** Ends a connection whose server has stopped replying. A timer for each command would be slower. */
function closeIfSilent({ stream, commandQueue }: Redis): void {
  stream.setTimeout(TIMEOUT_MS).on('timeout', () => {
    if (commandQueue.length > 0) stream.destroy(new Error('The server has stopped replying.'));
  });
}

async function checkVersion(redis: Redis): Promise<void> {
  const version = /redis_version:(\S+)/.exec(await redis.info('server'))?.[1] ?? '0';
  if (version.localeCompare('7.2', 'en', { numeric: true }) >= 0) return;
  throw new RaceError(`onRedis needs Redis 7.2 or newer to simulate time, and this is ${version}.`);
}

/** Test runners run files in parallel, and two searches in one database would spoil each other. */
async function claimDatabase(redis: Redis, { host }: URL): Promise<void> {
  const { db } = redis.options;
  const database = `Database ${db} of the Redis at ${host}`;
  await redis.client('SETNAME', CONNECTION_NAME);
  const searches = String(await redis.client('LIST'))
    .split('\n')
    .filter((line) => line.includes(` name=${CONNECTION_NAME} `) && line.includes(` db=${db} `));
  // DBSIZE alone would also count keys that have expired, but that Redis hasn't removed yet.
  const keys = (await redis.randomkey()) === null ? 0 : await redis.dbsize();
  if (searches.length === 1 && keys === 0) return;

  await redis.client('SETNAME', '');
  const problem =
    searches.length === 1
      ? await describeLeftovers(redis, keys)
      : 'is in use by another race. End the URL with another number, such as /9.';
  throw new RaceError(`${database} ${problem}`);
}
