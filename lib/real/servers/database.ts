import type { Server } from './server';

/** A row, by column. A `bigint` column is a BigInt, so that no token loses a digit. */
export type Row = Record<string, any>;

/** A database or a connection, either of which can run SQL. */
export interface Queries {
  /** Runs SQL, with `values` for `$1`, `$2`, …, and returns the rows of its last statement. */
  query(sql: string, values?: readonly unknown[]): Promise<Row[]>;
}

/** A dedicated connection, which a transaction or `SET ROLE` needs. */
export interface Connection extends Queries {
  /** Closes the connection. */
  close(): Promise<void>;
}

/** A PostgreSQL database. */
export interface Database extends Queries {
  /** The database's URL, including the user and the password. */
  url: string;
  /** The database's server, if this process started it. */
  server?: Server;
  /** Opens a dedicated connection, and returns it. */
  connect(): Promise<Connection>;
  /** Closes the connections. If `startPostgres` returned this database, this also ends the server. */
  end(): Promise<void>;
}
