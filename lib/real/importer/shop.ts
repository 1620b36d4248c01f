import type { Database } from '../servers/database';
import { host } from './host';
import { type Importer, type importers, importerNamed } from './importers';

/** A database with `importer.sql` in it. */
export interface Shop extends Database {
  /** The same database for pods, whose login may only do what `importer.sql` allows. */
  pods: Database;
}

/** Creates a new database for an importer, with a lock and a catalogue for the stores 1 to 100. */
export async function createShop(
  postgres: Database,
  importer: keyof typeof importers = 'compares tokens and files',
): Promise<Shop> {
  const sql = sqlOf(importerNamed(importer));
  const db = await host.createDatabase(postgres);
  const pods = await host.logIn(db, 'importer');
  await install(db, sql);
  for (const table of ['import_lock', 'store_catalogue']) {
    await db.query(`INSERT INTO ${table} (store_id) SELECT generate_series(1, 100)`);
  }
  const end = async () => void (await Promise.all([db.end(), pods.end()]));
  return { ...db, pods, end };
}

/** Replaces a shop's `write_prices` with that of another importer, and keeps its data. */
export async function replaceWritePrices(
  shop: Shop,
  importer: keyof typeof importers,
): Promise<void> {
  const definition = /FUNCTION write_prices\(.*?END \$\$;/s.exec(sqlOf(importerNamed(importer)));
  if (!definition)
    throw new Error(
      'The definition of write_prices is missing from lib/real/importer.sql. Undo your changes to that part of the file.',
    );
  await install(shop, `CREATE OR REPLACE ${definition[0]}`);
}

async function install(db: Database, sql: string): Promise<void> {
  // In a page, a database is a schema.
  const [{ schema }] = await db.query('SELECT quote_ident(current_schema()) AS schema');
  await db.query(sql.replaceAll('search_path = public', `search_path = ${schema}`));
}

/** Returns the text of `importer.sql` with the importer's replacements applied. */
function sqlOf({ sql: replacements = {} }: Importer): string {
  let text = new TextDecoder().decode(host.readFile('lib/real/importer.sql'));
  for (const [from, to] of Object.entries(replacements)) {
    if (text.split(from).length !== 2)
      throw new Error(
        `This importer replaces "${from}" in lib/real/importer.sql, but the file doesn't contain that text exactly once. Undo your changes to that part of the file.`,
      );
    text = text.replace(from, () => to);
  }
  return text;
}
