// A pod's process: imports one price file, and prints a line of JSON for each message.
import { writeSync } from 'node:fs';
import { openDatabase } from '../servers/postgres';
import { type PodSettings, runPod } from './pod';

async function main(url: string, settings: PodSettings): Promise<void> {
  const connection = await openDatabase(url).connect();
  await runPod(connection, settings, {
    // Written at once, since a frozen process can't catch up on it.
    report: (message) => writeSync(1, `${JSON.stringify(message)}\n`),
    freeze: () => process.kill(process.pid, 'SIGSTOP'),
  });
  await connection.close();
}

void main(process.env.DATABASE_URL!, JSON.parse(process.env.POD!));
