import type { Redis, RedisOptions } from 'ioredis';
import { RaceError } from '../core/errors';
import { type RaceResource, ReadLog, type Request } from '../core/resource';
import { loadDriver, parseAddress } from '../node/driver';
import { SimulatedClient } from './client';
import type { Driver } from './connections';
import { RedisInspector } from './inspector';
import { findUnsupportedOption } from './options';
import { RedisServer } from './server';
import { UnscheduledRequests } from './unscheduled';

/**
 * Shares a real Redis. Clients and properties each get an ioredis client. A command, a script or a
 * MULTI…EXEC is one request, and keys expire in simulated time.
 *
 * @param url the address of an empty database. The keys that a run creates are deleted after it.
 * @param setUp writes the keys that each run starts with
 * @param options ioredis's options for every client, such as `{ maxRetriesPerRequest: null }`
 */
export function onRedis(
  url: string,
  setUp?: (redis: Redis) => unknown,
  options?: RedisOptions,
): RaceResource<Redis, Redis>;
/** `onRedis<Redis>(url)` takes the type from your ioredis, if that isn't the version of ours. */
export function onRedis<Client>(
  url: string,
  setUp?: (redis: Client) => unknown,
  options?: Client extends { options: infer Options } ? Partial<Options> : never,
): RaceResource<Client, Client>;
export function onRedis(
  url: string,
  setUp?: (redis: Redis) => unknown,
  options: RedisOptions = {},
): RaceResource<Redis, Redis> {
  const address = parseAddress(url, ['redis:', 'rediss:'], 'redis://127.0.0.1:6390');
  checkArguments(address, setUp, options);
  return {
    async open(scheduler) {
      const driver = loadDriver<Driver>('ioredis');
      const server = new RedisServer(driver, address, scheduler);
      await server.open();

      /** The client for properties and the set-up has no name. */
      const connect = (submit: (request: Request) => void, name?: string) => {
        const sessions: string[] = [];
        const openSession = (): string => {
          sessions.push(`${name ?? ''}#${sessions.length}`);
          return sessions.at(-1)!;
        };
        const isScheduled = name !== undefined;
        const process = { driver, server, scheduler, submit, openSession, isScheduled };
        return { handle: new SimulatedClient(process, options).redis, sessions };
      };

      const log = new ReadLog((request) => request.split(' ').slice(1));
      const unscheduled = new UnscheduledRequests(log.createSubmit());
      return {
        async reset() {
          log.isOn = false;
          if (unscheduled.hasPending) await unscheduled.settle();
          await server.reset();
          // An earlier run's client would still believe that the server has its scripts.
          const view = connect(unscheduled.submit).handle;
          if (setUp) {
            await scheduler.observe(async () => {
              await setUp(view);
              await unscheduled.settle();
            });
          }
          return view;
        },
        connect(submit, name = 'client') {
          const { handle, sessions } = connect(submit, name);
          // A crash ends the client's blocking pops. Its WATCH stays, since a delayed EXEC needs it.
          // No session counts as open, because the fault `disconnects` is only for PostgreSQL.
          const drop = async (): Promise<void> => {
            for (const session of sessions) server.waiters.remove(session);
          };
          return { handle, sessions: { areOpen: () => false, drop } };
        },
        inspect: () => new RedisInspector(server, log, scheduler.clock.nowMs),
        fingerprint: () => server.fingerprint(),
        close: () => server.close(),
      };
    },
  };
}

function checkArguments(address: URL, setUp: unknown, options: RedisOptions): void {
  const database = address.pathname.slice(1);
  if (/\D/.test(database))
    throw new RaceError(
      `A Redis database has a number, not '${database}'. End the URL with a number, such as /9.`,
    );
  if (setUp && typeof setUp !== 'function') {
    throw new RaceError(
      'The second argument of onRedis must be a function that writes the initial keys. ' +
        'To pass only client options, write onRedis(url, undefined, options).',
    );
  }
  const problem = findUnsupportedOption(options);
  if (problem) throw new RaceError(problem);
}
