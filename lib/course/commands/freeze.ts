// `npm run freeze` repeats lesson 14's experiment with a frozen pod, in the terminal.
import { isDeepStrictEqual } from 'node:util';
import { type FreezeRun, runFreeze } from '../../real/importer';
import { startPostgres } from '../../real/servers/postgres';
import { timeline } from '../../show/timeline';
import { command, oneOf, type Values } from './command.mjs';

const HELP = `npm run freeze -- [--pause-at POINT] [--fence on|off] [--json]

Freezes a real importer while it holds a lock, and shows what its late write does (lesson 14).

  --pause-at POINT  after-acquire (the default), between-batches or in-transaction
  --fence on|off    whether the catalogue rejects stale writes (default: on)
  --json            adds a last line of JSON

Exit code: 0 if the run ends as expected, also with the fence off; 1 if not.`;

const IN_TRANSACTION = `No token helps here: A's open transaction keeps the row locked, and B has to wait.
After 3 s, idle_in_transaction_session_timeout ends A's connection and rolls its batch back.`;

const POINTS = ['after-acquire', 'between-batches', 'in-transaction'] as const;

interface Ending extends Pick<
  FreezeRun,
  'lateWriteRows' | 'rejectedTotal' | 'isWhole' | 'outcomes'
> {
  finalFile: string;
}

const OPTIONS = { 'pause-at': 'string', fence: 'string', json: 'boolean' } as const;

async function freeze(values: Values<typeof OPTIONS>): Promise<void> {
  const pauseAt = oneOf('pause-at', values['pause-at'] ?? 'after-acquire', POINTS);
  const fence = oneOf('fence', values.fence ?? 'on', ['on', 'off']);

  const importer = fence === 'on' ? 'compares tokens and files' : 'the catalogue compares nothing';
  const postgres = await startPostgres();
  const run = await runFreeze(postgres, importer, pauseAt).finally(postgres.end);
  const { lateWriteRows, rejectedTotal, file: finalFile, isWhole, outcomes, tokens } = run;
  const ending = { lateWriteRows, rejectedTotal, finalFile, isWhole, outcomes };
  const expected = expectedEnding(pauseAt, fence);
  const ok = isDeepStrictEqual(ending, expected) && tokens[0] < tokens[1];

  console.log(`${timeline(run, `Pod A is frozen ${pauseAt}, with the fence ${fence}`).text}\n`);
  if (pauseAt === 'in-transaction') console.log(`${IN_TRANSACTION}\n`);
  console.log(describe(ending));
  console.log(
    ok
      ? 'This is the expected result.'
      : `The tokens should have increased, and the result should have been:\n${describe(expected)}`,
  );
  if (values.json) console.log(JSON.stringify({ pauseAt, fence, ...ending, tokens, ok }));
  if (!ok) process.exitCode = 1;
}

/** Returns the ending that follows from the rules of the lock, the catalogue and PostgreSQL. */
function expectedEnding(pauseAt: (typeof POINTS)[number], fence: 'on' | 'off'): Ending {
  const safe = { finalFile: 'tuesday.csv', isWhole: true, lateWriteRows: 0 };
  if (pauseAt === 'in-transaction') {
    return { ...safe, rejectedTotal: 0, outcomes: { a: 'failed', b: 'imported' } };
  }
  if (fence === 'on') {
    return { ...safe, rejectedTotal: 1, outcomes: { a: 'fencedOut', b: 'imported' } };
  }
  // If A wrote its first batch before it froze, B's import has replaced that batch.
  const isWhole = pauseAt === 'after-acquire';
  return {
    finalFile: 'monday.csv',
    isWhole,
    lateWriteRows: isWhole ? 3 : 2,
    rejectedTotal: 0,
    outcomes: { a: 'imported', b: 'imported' },
  };
}

function describe({ finalFile, isWhole, outcomes, lateWriteRows, rejectedTotal }: Ending): string {
  return `Store 17 ends with ${isWhole ? 'all' : 'part'} of ${finalFile}.
Outcomes: A ${outcomes.a}, B ${outcomes.b}. Late writes accepted: ${lateWriteRows}. fenced_write_rejected_total: ${rejectedTotal}.`;
}

void command({ help: HELP, options: OPTIONS, run: freeze });
