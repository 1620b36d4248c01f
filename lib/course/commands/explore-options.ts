import { parseArgs } from 'node:util';
import { ADDS } from '../../sim/account-run';
import type { AccountSetting } from '../../sim/account-summary';
import { lettersLeft } from '../../explore/orderings';
import { LESSON_STORAGES } from '../../sim/scenarios';
import type { Letters } from '../../explore/world';

export const HELP = `npm run explore [-- options]

Counts every ordering of clients that add to one account: how many lose an update, with which storage.

  --clients N     1 to 10 (default 2)
  --pauses N      0 to 10 (default 2)
  --storage NAME  NONE, WRITES_ONLY, READS_AND_WRITES or VERSION (default: the first three)
  --convention C  what an unfinished client does at the end: start-over (default) or continue
  --replay WORD   shows one ordering step by step, such as AAPBBAB
  --json          one line of JSON for each storage (npm run --silent keeps npm's own lines out)

"jobs finished" sums, over all orderings, the jobs done within their letters.
"shortest" loses if the letters stop there. With continue, it may need no P: a client waits out a lease.
"chance" is that of a loss if each next letter is picked at random.
For --world, --variant, --list, --sample, --seed and other storages: npm run legacy -- explore --help`;

export interface ExploreOptions {
  /** One for each storage. */
  settings: AccountSetting[];
  replay?: string;
  json: boolean;
}

/** Its message is all that the user needs to see. */
export class UsageError extends Error {}

const VALUE_FLAGS = ['clients', 'pauses', 'storage', 'convention', 'replay', 'world'];
const LEGACY_FLAGS = ['variant', 'list', 'sample', 'seed'];
const LEGACY_STORAGES = [
  'READS_ONLY',
  'CLIENT_COMPARES',
  'RANDOM_TOKEN',
  'LEASE_LIVE',
  'REFUSE_EQUAL',
];

/** @throws UsageError with what's allowed. */
export function exploreOptions(args: string[]): ExploreOptions {
  const flags = readFlags(args);
  const { clients = '2', pauses = '2', world = 'account', storage, replay } = flags;
  if (world !== 'account') throw onlyInLegacy('--world', args);
  if (storage && LEGACY_STORAGES.includes(storage)) throw onlyInLegacy(storage, args);

  const names = Object.keys(ADDS).slice(0, wholeNumber('clients', clients, 1, 10));
  const letters = {
    ...Object.fromEntries(names.map((name) => [name, 3])),
    P: wholeNumber('pauses', pauses, 0, 10),
  };
  const convention = oneOf('convention', flags.convention ?? 'start-over', [
    'start-over',
    'continue',
  ]);
  const storages =
    storage === undefined
      ? LESSON_STORAGES
      : [oneOf('storage', storage, [...LESSON_STORAGES, 'VERSION'])];
  if (replay !== undefined) checkReplay(replay, letters);
  return {
    settings: storages.map((each) => ({ storage: each, convention, letters })),
    replay,
    json: 'json' in flags,
  };
}

export function legacyCommand(args: string[]): string {
  return `npm run legacy -- explore ${args.join(' ')}`;
}

function readFlags(args: string[]): Record<string, string | undefined> {
  const options = Object.fromEntries(
    VALUE_FLAGS.map((name) => [name, { type: 'string' } as const]),
  );
  // Not strict, so that `--pauses -1` is told what's allowed.
  const { tokens } = parseArgs({ args, options, strict: false, tokens: true });
  const flags: Record<string, string> = {};
  for (const token of tokens) {
    const arg = args[token.index];
    if (token.kind === 'option' && LEGACY_FLAGS.includes(token.name))
      throw onlyInLegacy(token.rawName, args);
    if (token.kind !== 'option' || !(arg === '--json' || VALUE_FLAGS.includes(token.name))) {
      throw new UsageError(`'${arg}' isn't an option. See npm run explore -- --help`);
    }
    flags[token.name] = token.value ?? '';
  }
  return flags;
}

function onlyInLegacy(what: string, args: string[]): UsageError {
  return new UsageError(
    `${what} belongs to the course's first release. Run: ${legacyCommand(args)}`,
  );
}

function checkReplay(ordering: string, letters: Letters): void {
  if (ordering !== '' && Object.values(lettersLeft(letters, ordering)).every((left) => left >= 0))
    return;
  const allowed = Object.entries(letters).map(([letter, times]) => `${letter} ${times}`);
  throw new UsageError(
    `--replay must have each letter at most so often: ${allowed.join(', ')}; but is '${ordering}'.`,
  );
}

function wholeNumber(flag: string, text: string, least: number, most: number): number {
  if (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  throw new UsageError(
    `--${flag} must be a whole number from ${least} to ${most}, but is '${text}'.`,
  );
}

function oneOf<const Name extends string>(flag: string, text: string, allowed: Name[]): Name {
  const name = allowed.find((each) => each === text);
  if (name) return name;
  throw new UsageError(`--${flag} must be one of ${allowed.join(', ')}, but is '${text}'.`);
}
