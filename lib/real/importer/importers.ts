import { type Import, importFile, type PodContext } from './import-file';

/** A variant of the importer, described by how it differs from `importer.sql` and `importFile`. */
export interface Importer {
  /** Maps passages of `importer.sql` to their replacements. */
  sql?: Record<string, string>;
  import?: Import;
}

const tokenRule = 'p_token < store.fence';
const fileRule = 'p_upload <= store.upload';
const nextToken = 'token = token + 1';
/** Turns off the rules about the file, because they would hide a mistake in the handling of tokens. */
const noFileRule = { [fileRule]: 'false', "store.incoming = '{}'": 'false' };

/** The correct importers. The first is the one that the lessons use. */
export const rightImporters = {
  'compares tokens and files': {},
  'raises the fence with the grant': {
    sql: {
      'RETURN lock.token;': `UPDATE store_catalogue SET fence = lock.token, incoming = '{}'
        WHERE store_id = p_store;
        RETURN lock.token;`,
    },
  },
  'asks the lock whose turn it is': {
    sql: {
      [tokenRule]: 'p_token <> (SELECT token FROM import_lock WHERE store_id = p_store FOR SHARE)',
    },
  },
} satisfies Record<string, Importer>;

/** Importers that are named after their mistake. Those with `noFileRule` also accept old files. */
export const brokenImporters = {
  'the catalogue compares nothing': {
    sql: { [tokenRule]: 'false', ...noFileRule },
  },
  'a token is good for one write only': {
    sql: { [tokenRule]: 'p_token <= store.fence' },
  },
  'a token has to be the one that wrote last': {
    sql: { [tokenRule]: 'p_token <> store.fence' },
  },
  'the catalogue forgets the largest token': {
    sql: { 'store.fence := p_token;': '', ...noFileRule },
  },
  "the token is the time on the pod's clock": {
    sql: { [nextToken]: 'token = extract(epoch FROM p_asked_at) * 1000', ...noFileRule },
  },
  'a pod that asks again gets its old token': {
    sql: {
      [nextToken]: 'token = token + (holder IS DISTINCT FROM p_holder)::integer',
      ...noFileRule,
    },
  },
  "the pod's clock decides whether a lease is over": {
    sql: { 'lock.expires_at > clock_timestamp()': 'lock.expires_at > p_asked_at' },
  },
  "a late pod releases the next pod's lock": {
    sql: { 'WHERE store_id = p_store AND token = p_token;': 'WHERE store_id = p_store;' },
  },
  'the pod checks its lease, then writes': {
    sql: { [tokenRule]: 'false', ...noFileRule },
    async import(pod, ...what) {
      let token = 0n;
      let hasExpired = false;
      const log: PodContext['log'] = (event) => {
        token = event.token;
        return pod.log(event);
      };
      const lease = 'SELECT FROM import_lock WHERE token = $1 AND expires_at > clock_timestamp()';
      const at: PodContext['at'] = async (point) => {
        if (point === 'before-write')
          hasExpired = (await pod.db.query(lease, [token])).length === 0;
        if (hasExpired) throw 'over';
        await pod.at(point);
      };
      // Once its lease has expired, this pod sends nothing more, not even a release. A learner's
      // test can see a release in the pod's events and the lock's row, so it could change a verdict.
      const db: PodContext['db'] = {
        query: (sql, values) => (hasExpired ? Promise.reject('over') : pod.db.query(sql, values)),
      };
      return importFile({ ...pod, db, at, log }, ...what).catch((reason) => {
        if (reason !== 'over') throw reason;
        pod.metrics.fenced_write_rejected_total += 1;
        return 'fencedOut';
      });
    },
  },
  'a pod that was refused tries again with a new token': {
    sql: noFileRule,
    async import(...what) {
      const outcome = await importFile(...what);
      return outcome === 'fencedOut' ? importFile(...what) : outcome;
    },
  },
  'a refused import is reported as done': {
    async import(...what) {
      const outcome = await importFile(...what);
      return outcome === 'fencedOut' ? 'imported' : outcome;
    },
  },
  "a refused write isn't counted": {
    import: (pod, ...what) => importFile({ ...pod, metrics: { ...pod.metrics } }, ...what),
  },
  'every import is counted as refused': {
    async import(pod, ...what) {
      const outcome = await importFile(pod, ...what);
      pod.metrics.fenced_write_rejected_total = 1;
      return outcome;
    },
  },
  'a rejected batch is still staged': {
    sql: {
      "RETURN 'fencedOut';": `UPDATE store_catalogue SET incoming = incoming || coalesce(p_prices, '{}')
        WHERE store_id = p_store;
        RETURN 'fencedOut';`,
    },
  },
  'a successful import is reported as rejected': {
    async import(...what) {
      const outcome = await importFile(...what);
      return outcome === 'imported' ? 'fencedOut' : outcome;
    },
  },
} satisfies Record<string, Importer>;

/** All correct and broken importers, by name. */
export const importers = { ...rightImporters, ...brokenImporters };
/** This public type gains no members, because a program may list them all. */
export type ImporterName = Exclude<
  keyof typeof importers,
  'a rejected batch is still staged' | 'a successful import is reported as rejected'
>;

/** Returns the importer with this name. If a learner has mistyped it, the error lists the valid names. */
export function importerNamed(name: keyof typeof importers): Importer {
  if (Object.hasOwn(importers, name)) return importers[name];
  const names = Object.keys(importers).join('\n');
  throw new Error(
    `There is no importer named ${JSON.stringify(name)}. Use one of these names:\n${names}`,
  );
}
