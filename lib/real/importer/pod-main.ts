// The entry point of a pod's process. It imports one price file, and prints each report as a line of JSON.
import { writeSync } from 'node:fs';
import { openDatabase } from '../servers/postgres';
import { type PodSettings, runPod } from './pod';

async function main(url: string, settings: PodSettings): Promise<void> {
  const connection = await openDatabase(url).connect();
  await runPod(connection, settings, {
    // The write is synchronous, because a frozen process can't flush a buffer.
    report: (message) => writeSync(1, `${JSON.stringify(message)}\n`),
    freeze: () => process.kill(process.pid, 'SIGSTOP'),
  });
  await connection.close();
}

void main(process.env.DATABASE_URL!, JSON.parse(process.env.POD!));
