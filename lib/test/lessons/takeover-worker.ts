// A worker that follows lesson 23's instructions for its SQL. As a program, it freezes inside a batch.
import { Client } from 'pg';

/** The lesson's listings, which create a job, take it over and apply a batch. */
export type Listings = [creation: string, takeover: string, batch: string];

/** Returns a listing's statements, with another token and progress. */
export function statements(listing: string, token: number, lastId = 0): string[] {
  const values: Record<string, number> = { 2: token, 2000: lastId, 3000: lastId + 1000 };
  const sql = listing.replace(/\d+/g, (n) => String(values[n] ?? n));
  return sql.replace(/--.*/g, '').split(';').slice(0, -1);
}

/** Returns the rows of all the statements, or `undefined` if the worker has to stop. */
export async function send(client: Client, list: string[]) {
  const rows = [];
  for (const statement of list) {
    const result = await client.query(statement);
    if (result.rowCount === 0 && /UPDATE (account_fence|job)/.test(statement))
      return void (await client.query('ROLLBACK'));
    rows.push(...result.rows);
  }
  return rows;
}

/** Takes the job over, and applies its remaining batches. */
export async function finish(client: Client, [, takeover, batch]: Listings, token: number) {
  const [job] = (await send(client, statements(takeover, token)))!;
  while (job.last_id !== job.end_id)
    Object.assign(job, ...(await send(client, statements(batch, token, job.last_id)))!);
}

async function freezeAndRetry(url: string, listings: Listings, listener: string) {
  const client = new Client(url);
  new Function('client', listener)(client);
  await client.connect();
  await send(client, statements(listings[2], 1, 0));
  // One request has no gaps, so the shorter timeout can't fire early on a busy machine.
  const open = statements(listings[2].replace("'10s'", "'300ms'"), 1, 1000).slice(0, -1);
  await client.query(open.join(';'));
  process.send!('freezing');
  process.kill(process.pid, 'SIGSTOP');
  await new Promise<void>((resolve) => client.on('end', resolve));
  await client.query('COMMIT').catch(async () => {
    const next = new Client(url);
    await next.connect();
    await finish(next, listings, 3).finally(() => next.end());
    console.log('The retry has finished.');
  });
}

if (require.main === module)
  void freezeAndRetry(process.argv[2], JSON.parse(process.argv[3]), process.argv[4]);
