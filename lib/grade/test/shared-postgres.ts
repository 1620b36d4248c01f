import { after, before, mock } from 'node:test';
import type { Database } from '../../real/servers/database';

const servers: typeof import('../../real/servers/postgres') = require('../../real/servers/postgres');

/** Makes a suite's checks share one server, because starting it takes much longer than a check. */
export function sharePostgres(): void {
  let postgres: Database;
  before(async () => {
    postgres = await servers.startPostgres();
    mock.method(servers, 'startPostgres', async () => {
      await postgres.query('DROP SCHEMA public CASCADE; CREATE SCHEMA public');
      // An earlier answer may have changed a role's settings, which a new server wouldn't have.
      await postgres.query('DELETE FROM pg_db_role_setting');
      await postgres.query("UPDATE pg_authid SET rolcanlogin = true WHERE rolname = 'scripts'");
      return { ...postgres, end: async () => {} };
    });
  });
  after(() => {
    mock.restoreAll();
    return postgres.end();
  });
}
