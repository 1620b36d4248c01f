// Counts the account's orderings, or replays one: npm run explore
import { dataTable } from '../../show/data-table';
import { stepTable } from '../../show/step-table';
import { printable } from '../../show/text';
import {
  type AccountSetting,
  type AccountSummary,
  playToEnd,
  summarizeAccount,
} from '../../sim/account-summary';
import { ModelError } from '../../explore/world';
import { replayJson, summaryJson } from './explore-json';
import {
  type ExploreOptions,
  exploreOptions,
  HELP,
  legacyCommand,
  UsageError,
} from './explore-options';

export function exploreCommand(args: string[] = []): void {
  if (args.includes('--help') || args.includes('-h')) return console.log(HELP);
  try {
    const options = exploreOptions(args);
    if (options.replay === undefined) return count(options);
    for (const setting of options.settings) replay(setting, options.replay, options.json);
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof ModelError)) throw error;
    const advice =
      error instanceof ModelError
        ? ` Use fewer clients or pauses, or try: ${legacyCommand(args)}`
        : '';
    console.error(printable(error.message + advice));
    process.exitCode = 1;
  }
}

function count({ settings, json }: ExploreOptions): void {
  const rows: object[] = [];
  try {
    for (const setting of settings) {
      const startMs = performance.now();
      const summary = summarizeAccount(setting);
      const seconds = Math.round(performance.now() - startMs) / 1_000;
      if (json) console.log(summaryJson(setting, summary, seconds));
      else rows.push(rowOf(setting, summary, seconds));
    }
  } finally {
    // What has been counted is shown even if the next storage has too many states.
    if (rows.length > 0) console.log(fittingTable(rows, titleOf(settings[0])));
  }
}

function rowOf({ storage }: AccountSetting, summary: AccountSummary, seconds: number): object {
  return {
    storage,
    orderings: summary.orderings,
    lost: summary.lost,
    'jobs finished': summary.finished,
    'with a refusal': summary.refused,
    'first to lose': summary.first ?? 'none',
    shortest: summary.shortest ?? 'none',
    chance: summary.probability,
    states: summary.states,
    seconds,
  };
}

/** A table that's too wide for the terminal is turned on its side, one storage at a time. */
function fittingTable(rows: object[], title: string): string {
  const { text } = dataTable(rows, title);
  if (text.split('\n').every((line) => line.length <= (process.stdout.columns ?? 120))) return text;
  const turned = rows.map((row) => {
    const [[, storage], ...cells] = Object.entries(row);
    return dataTable(cells.map(([name, value]) => ({ storage: name, [storage]: value }))).text;
  });
  return [title, ...turned].join('\n\n');
}

function titleOf({ letters: { P: pauses, ...clients }, convention }: AccountSetting): string {
  const some = (number: number, noun: string): string =>
    `${number} ${noun}${number === 1 ? '' : 's'}`;
  return `${some(Object.keys(clients).length, 'client')}, ${some(pauses, 'pause')}, unfinished clients ${convention.replace('-', ' ')}`;
}

function replay(setting: AccountSetting, ordering: string, json: boolean): void {
  const run = playToEnd(setting, ordering, []);
  if (json) return console.log(replayJson(run));
  const trace = run.trace();
  const verdict = trace.lostUpdate ? '✗ Violated: no update is lost.' : 'Nothing is violated.';
  console.log(stepTable(trace, `${ordering} with ${setting.storage}`).text);
  console.log(`The account ends at ${trace.finalBalance}. ${verdict}\n`);
}

if (require.main === module) exploreCommand(process.argv.slice(2));
