// This pod is simplified. The complete version is import-file.ts.
import { once } from 'node:events';
import { Client } from 'pg';

type Job = { store: number; file: string; prices: object };

const db = new Client(process.env.DATABASE_URL);
const metrics = { fenced_write_rejected_total: 0 };

async function importFile({ store, file, prices }: Job): Promise<string> {
  // Step 1 acquires the lock, and issues a token.
  const lock = await db.query(
    `UPDATE import_lock SET token = token + 1, expires_at = now() + '30 s'
     WHERE store_id = $1 AND expires_at <= now() RETURNING token`,
    [store],
  );
  if (lock.rowCount === 0) return 'requeue'; // Another pod holds the lock.
  const { token } = lock.rows[0];
  try {
    if (process.env.WAIT_FOR_TEST) await waitForTest();
    // Step 2 writes the prices, and sends the token with them.
    const sql = 'SELECT * FROM replace_prices($1, $2, $3, $4)';
    const write = await db.query(sql, [store, token, file, prices]);
    if (write.rowCount === 1) return 'imported';
    metrics.fenced_write_rejected_total += 1;
    return 'requeue';
  } finally {
    // Step 3 releases the lock.
    await db.query(
      `UPDATE import_lock SET expires_at = '-infinity'
       WHERE store_id = $1 AND token = $2`,
      [store, token],
    );
  }
}

// Tells the test that the write comes next, and waits for the test's reply.
async function waitForTest(): Promise<void> {
  process.send?.('about to write');
  await once(process, 'message');
}

// Imports the job that is on the command line, and reports the outcome.
async function main(): Promise<void> {
  await db.connect();
  const outcome = await importFile(JSON.parse(process.argv[2]));
  process.send?.({ outcome, metrics });
}

main()
  .catch((error: Error) => {
    console.error(error);
    process.exitCode = 1;
    process.send?.({ outcome: error.message });
  })
  .finally(() => db.end());
