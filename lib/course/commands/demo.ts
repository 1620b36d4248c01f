// `npm run demo` prints the five scenarios.
import { dataTable } from '../../show/data-table';
import { stepTable } from '../../show/step-table';
import { ADDS, LEASE_MS, PAUSE_MS, START_BALANCE } from '../../sim/account-run';
import { seconds } from '../../sim/narrate';
import { scenario, scenario5 } from '../../sim/scenarios';
import type { Trace } from '../../sim/trace';
import { command } from './command.mjs';

const HELP = `npm run demo

Prints scenarios 1 to 4 step by step, and scenario 5: how many orderings lose an update.`;

const RIGHT_BALANCE = START_BALANCE + ADDS.A + ADDS.B;

/** Runs `npm run demo`, which is also `lease-lab demo`. */
export function demo(args: string[] = []): Promise<void> {
  return command({ help: HELP, run: printScenarios }, args);
}

function printScenarios(): void {
  const setting =
    `An account holds ${START_BALANCE}. A adds ${ADDS.A} and B adds ${ADDS.B}, so it should end at ${RIGHT_BALANCE}.\n` +
    `A lease lasts ${seconds(LEASE_MS)}, and a pause ${seconds(PAUSE_MS)}.`;
  const runs = ([1, 2, 3, 4] as const).map((number) => describeRun(scenario(number)));
  console.log([setting, ...runs, describeCounts()].join('\n\n'));
}

function describeRun(trace: Trace): string {
  const { rows, finalBalance, lostUpdate, refusals } = trace;
  const writes = rows.filter(({ step, refused }) => step === 'write' && !refused).length;
  const verdict = lostUpdate
    ? `✗ The final balance is ${finalBalance} instead of ${RIGHT_BALANCE}, because an update was lost.`
    : `✓ The final balance is ${finalBalance}.`;
  return `${stepTable(trace).text}\n${verdict} Writes accepted: ${writes}. Requests rejected: ${refusals}.`;
}

function describeCounts(): string {
  const rows = scenario5().map(({ storage, orderings, lost, firstLosing }) => ({
    storage,
    orderings,
    'lose an update': lost,
    'first to lose': firstLosing,
  }));
  const { text } = dataTable(rows, 'Scenario 5: all orderings of two clients and two pauses');
  return `${text}\nA or B is that client's next step, and P is a pause.`;
}

if (require.main === module) void demo(process.argv.slice(2));
