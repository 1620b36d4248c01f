// npm run freeze: lesson 14's frozen pod, in the terminal.
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { type FreezeRun, runFreeze } from '../../real/importer';
import { startPostgres } from '../../real/servers/postgres';
import { timeline } from '../../show/timeline';

const HELP = `npm run freeze -- [--pause-at POINT] [--fence on|off] [--json]

Freezes a real importer while it holds a lock, and shows what its late write does (lesson 14).

  --pause-at POINT  after-acquire (the default), between-batches or in-transaction
  --fence on|off    whether the catalogue checks what it's sent (default: on)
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

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      'pause-at': { type: 'string', default: 'after-acquire' },
      fence: { type: 'string', default: 'on' },
      json: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) return console.log(HELP);
  const pauseAt = oneOf('pause-at', values['pause-at'], POINTS);
  const fence = oneOf('fence', values.fence, ['on', 'off']);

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
    ok ? "That's as expected." : `Expected, with tokens that grow:\n${describe(expected)}`,
  );
  if (values.json) console.log(JSON.stringify({ pauseAt, fence, ...ending, tokens, ok }));
  if (!ok) process.exitCode = 1;
}

/** What has to happen, by the rules of the lock, the catalogue and PostgreSQL. */
function expectedEnding(pauseAt: (typeof POINTS)[number], fence: 'on' | 'off'): Ending {
  const safe = { finalFile: 'tuesday.csv', isWhole: true, lateWriteRows: 0 };
  if (pauseAt === 'in-transaction') {
    return { ...safe, rejectedTotal: 0, outcomes: { a: 'failed', b: 'imported' } };
  }
  if (fence === 'on') {
    return { ...safe, rejectedTotal: 1, outcomes: { a: 'fencedOut', b: 'imported' } };
  }
  // If A wrote its first batch before it froze, B has cleared that away.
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

function oneOf<Value extends string>(
  flag: string,
  given: string,
  allowed: readonly Value[],
): Value {
  const value = allowed.find((each) => each === given);
  if (value) return value;
  const choices = `${allowed.slice(0, -1).join(', ')} or ${allowed.at(-1)}`;
  throw new Error(`--${flag} is ${JSON.stringify(given)}; it has to be ${choices}.`);
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
