import type { Pool } from 'pg';
import { RaceError } from '../core/errors';
import { formatValue } from '../core/format';
import { type RaceResource, ReadLog } from '../core/resource';
import { loadDriver, parseAddress } from '../node/driver';
import { poolFactory } from './pool';
import { type PostgresOptions, PostgresServer } from './server';
import type { Driver } from './session';

export type { PostgresOptions };

const EXAMPLE = 'postgres://user:password@127.0.0.1:5490/race_test';

/**
 * Shares a real PostgreSQL database. Clients and properties each get a `pg` pool. A query is one
 * request, which may wait for a lock, and `now()` gives the simulated time.
 *
 * @param url of a database for tests
 * @param resetSql restores the initial rows before each run. race deletes nothing on its own.
 */
export function onPostgres(
  url: string,
  resetSql: string,
  options: PostgresOptions = {},
): RaceResource<Pool, Pool> {
  const address = parseAddress(url, ['postgres:', 'postgresql:'], EXAMPLE);
  if (address.pathname.length <= 1) {
    throw new RaceError(`The URL has to name the database, as in ${EXAMPLE}.`);
  }
  if (typeof resetSql !== 'string') {
    throw new RaceError('After the URL, onPostgres needs the SQL that restores the initial rows.');
  }
  const { max, disposable = false } = options;
  if (typeof disposable !== 'boolean') {
    throw new RaceError(
      `onPostgres's option { disposable } must be true or false, not ${formatValue(disposable)}.`,
    );
  }
  if (max !== undefined && !(Number.isInteger(max) && max >= 1)) {
    throw new RaceError(
      `onPostgres's option { max } is the size of a pool, so it must be a whole number of at least 1, not ${formatValue(max)}.`,
    );
  }
  return {
    async open(scheduler) {
      const driver = loadDriver<Driver>('pg');
      const server = new PostgresServer(driver, address, scheduler, resetSql, options);
      await server.open();
      const createPool = poolFactory(driver, scheduler, (text) => server.effectsOf(text));
      const log = new ReadLog((query) => `${query} ${query.toLowerCase()}`.split(/[^\p{L}\d_]+/u));
      return {
        async reset() {
          log.isOn = false;
          await server.reset();
          return createPool(() => server.connectObserver(), log.createSubmit()).handle;
        },
        connect: (submit, client) => createPool(() => server.connect(client), submit, max),
        runsStatements: true,
        hasReadClock: () => server.hasReadClock,
        advise: () => server.advise(),
        fingerprint: () => server.fingerprint(),
        inspect: () => server.inspect(log),
        close: () => server.close(),
      };
    },
  };
}
