// `npm run explore` counts the orderings of the account's clients, or replays one of them.
import { inspect } from 'node:util';
import { lettersLeft } from '../../explore/orderings';
import { type Letters, ModelError } from '../../explore/world';
import { dataTable } from '../../show/data-table';
import { stepTable } from '../../show/step-table';
import { printableLine } from '../../show/text';
import { ADDS } from '../../sim/account-run';
import {
  type AccountSetting,
  type AccountSummary,
  playToEnd,
  summarizeAccount,
} from '../../sim/account-summary';
import { LESSON_STORAGES } from '../../sim/scenarios';
import { command, oneOf, type Values, wholeNumber } from './command.mjs';
import { replayJson, summaryJson } from './explore-json';

const HELP = `npm run explore [-- options]

Counts the orderings in which clients that deposit into one account lose an update.

  --clients N     1 to 10 (default 2)
  --pauses N      0 to 10 (default 2)
  --storage NAME  NONE, WRITES_ONLY, READS_AND_WRITES or VERSION (default: the first three)
  --convention C  what an unfinished client does at the end: start-over (default) or continue
  --replay ORDER  shows one ordering step by step, such as AAPBBAB
  --json          one line of JSON for each storage (npm run --silent keeps npm's own lines out)

"jobs finished" is the number of deposits that complete within the ordering, summed over all orderings.
"shortest" is the shortest start of an ordering that loses an update. With --convention continue it
may contain no P, because a client can wait for a lease to expire.
"chance" is the probability of losing an update if each next step is picked at random.
For --world, --variant, --list, --sample, --seed and other storages: npm run legacy -- explore --help`;

/** Only the prototype has these options and storages, so they get a message that points to it. */
const LEGACY_OPTIONS = {
  variant: 'string',
  list: 'boolean',
  sample: 'string',
  seed: 'string',
} as const;
const LEGACY_STORAGES = [
  'READS_ONLY',
  'CLIENT_COMPARES',
  'RANDOM_TOKEN',
  'LEASE_LIVE',
  'REFUSE_EQUAL',
];

const OPTIONS = {
  clients: 'string',
  pauses: 'string',
  storage: 'string',
  convention: 'string',
  replay: 'string',
  world: 'string',
  json: 'boolean',
  ...LEGACY_OPTIONS,
} as const;

/** Runs `npm run explore`, which is also `lease-lab explore`. */
export function exploreCommand(args: string[] = []): Promise<void> {
  const legacyCommand = printableLine(`npm run legacy -- explore ${args.join(' ')}`);
  function run(values: Values<typeof OPTIONS>): void {
    const legacy = findLegacyOption(values);
    if (legacy) throw new Error(`Only the course's prototype has ${legacy}. Run: ${legacyCommand}`);
    const { replay: ordering, json = false } = values;
    try {
      const settings = settingsOf(values);
      if (ordering === undefined) return count(settings, json);
      checkOrdering(ordering, settings[0].letters);
      for (const setting of settings) replay(setting, ordering, json);
    } catch (error) {
      if (!(error instanceof ModelError)) throw error;
      throw new Error(`${error.message} You can also try: ${legacyCommand}`);
    }
  }
  return command({ help: HELP, options: OPTIONS, run }, args);
}

function findLegacyOption(values: Values<typeof OPTIONS>): string | undefined {
  const { world = 'account', storage = '' } = values;
  if (world !== 'account') return '--world';
  if (LEGACY_STORAGES.includes(storage)) return storage;
  const name = Object.keys(LEGACY_OPTIONS).find((each) => each in values);
  return name && `--${name}`;
}

/** Returns a setting for each storage that the options ask for. */
function settingsOf(values: Values<typeof OPTIONS>): AccountSetting[] {
  const { clients = '2', pauses = '2', storage, convention = 'start-over' } = values;
  const names = Object.keys(ADDS).slice(0, wholeNumber('clients', clients, 1, 10));
  const letters = {
    ...Object.fromEntries(names.map((name) => [name, 3])),
    P: wholeNumber('pauses', pauses, 0, 10),
  };
  const common = {
    letters,
    convention: oneOf('convention', convention, ['start-over', 'continue']),
  };
  const storages =
    storage === undefined
      ? LESSON_STORAGES
      : [oneOf('storage', storage, [...LESSON_STORAGES, 'VERSION'])];
  return storages.map((each) => ({ storage: each, ...common }));
}

function checkOrdering(ordering: string, letters: Letters): void {
  const isPossible = Object.values(lettersLeft(letters, ordering)).every((left) => left >= 0);
  if (ordering !== '' && isPossible) return;
  const limits = Object.entries(letters).map(([letter, times]) => `${letter} ${times}`);
  throw new Error(
    `--replay must be an ordering that uses each letter at most this often: ${limits.join(', ')}. It is ${inspect(ordering)}.`,
  );
}

function count(settings: AccountSetting[], json: boolean): void {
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
    // The finished counts are shown even if a later storage has too many states.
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

/** Returns the table, or a transposed table for each storage if it is too wide for the terminal. */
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

if (require.main === module) void exploreCommand(process.argv.slice(2));
