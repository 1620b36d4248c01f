// The anomalies and the expected table are those of Martin Kleppmann's Hermitage,
// https://github.com/ept/hermitage. It prescribes an ordering for each; here race has to find one.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { onPostgres, race } from '..';
import { type Database, startPostgres } from '../../real';
import { read, RESET, SCHEMA, session, table, write } from './transaction';

interface Anomaly {
  transactions: string[][];
  /** From what each transaction selected (or its error's code), and the rows at the end. */
  shows(seen: string[], rows: string): boolean;
}

const writeBoth = (n: number) => [write(1, n), write(2, n), 'COMMIT'];
const readBoth = [read(1), read(2), 'COMMIT'];
const COUNT = 'SELECT count(*) FROM t WHERE n = 7';
const SUM = 'SELECT sum(n) FROM t WHERE id IN (1, 2)';
const insert = (id: number) => `INSERT INTO t VALUES (${id}, 7)`;
const neitherSawTheOther = ([a, b]: string[]) => a === '0' && b === '0';

const ANOMALIES: Record<string, Anomaly> = {
  G0: {
    transactions: [writeBoth(1), writeBoth(2)],
    shows: (_, rows) => rows === '1,2' || rows === '2,1',
  },
  G1a: {
    transactions: [
      [write(1, 1), 'ROLLBACK'],
      [read(1), 'COMMIT'],
    ],
    shows: ([, b]) => b === '1',
  },
  G1b: {
    transactions: [
      [write(1, 1), write(1, 2), 'COMMIT'],
      [read(1), 'COMMIT'],
    ],
    shows: ([, b]) => b === '1',
  },
  G1c: {
    transactions: [
      [write(1, 1), read(2), 'COMMIT'],
      [write(2, 1), read(1), 'COMMIT'],
    ],
    shows: ([a, b]) => a === '1' && b === '1',
  },
  OTV: {
    transactions: [writeBoth(1), writeBoth(2), readBoth],
    shows: ([, , c], rows) => ['1,0', '2,0', rows === '2,2' ? '2,1' : '1,2'].includes(c),
  },
  PMP: {
    transactions: [
      [COUNT, COUNT, 'COMMIT'],
      [insert(3), 'COMMIT'],
    ],
    shows: ([a]) => a === '0,1',
  },
  P4: {
    transactions: [1, 2].map((n) => [read(1), write(1, n), 'COMMIT']),
    shows: neitherSawTheOther,
  },
  'G-single': { transactions: [readBoth, writeBoth(1)], shows: ([a]) => a === '0,1' },
  'G2-item': {
    transactions: [1, 2].map((id) => [SUM, write(id, 1), 'COMMIT']),
    shows: neitherSawTheOther,
  },
  G2: {
    transactions: [3, 4].map((id) => [COUNT, insert(id), 'COMMIT']),
    shows: neitherSawTheOther,
  },
};

const EXPECTED: Record<string, string[]> = {
  'READ COMMITTED': ['PMP', 'P4', 'G-single', 'G2-item', 'G2'],
  'REPEATABLE READ': ['G2-item', 'G2'],
  SERIALIZABLE: [],
};

let server: Database;
before(async () => (server = await startPostgres()));
after(() => server.end());

for (const [level, expected] of Object.entries(EXPECTED)) {
  for (const [name, { transactions, shows }] of Object.entries(ANOMALIES)) {
    const isAllowed = expected.includes(name);
    test(`${level} ${isAllowed ? 'allows' : 'prevents'} ${name}`, async () => {
      const clients = transactions.map(([first, ...rest], i) => [
        'ABC'[i],
        session(`BEGIN ISOLATION LEVEL ${level}; ${first}`, ...rest),
      ]);
      const result = await race({
        shared: { db: onPostgres(server.url, RESET, { schema: SCHEMA }) },
        clients: Object.fromEntries(clients),
        atEnd: {
          prevented: async (views, { returned }) =>
            !shows(Object.values(returned).map(String), await table(views)),
        },
        maxMs: Infinity,
      });
      if (isAllowed) assert.equal(result.counterexample?.failure.kind, 'atEnd');
      else assert.deepEqual([result.ok, result.exhausted, result.warnings], [true, true, []]);
    });
  }
}
