// The commands and options that race can't simulate, and the reason for each.
import type { RawCommand } from './commands';

const BLOCKS = 'blocks without being a pop from a list or a sorted set';
const READS_CLOCK = "uses the server's own clock instead of the simulated one";
const LEAVES_DATABASE = 'reaches into other databases';
const MANAGES_CONNECTION = 'manages the connection';

const REASONS = new Map(
  Object.entries({
    'WAIT WAITAOF': BLOCKS,
    'SUBSCRIBE PSUBSCRIBE SSUBSCRIBE MONITOR': 'listens for messages',
    'EXPIREAT PEXPIREAT EXPIRETIME PEXPIRETIME XCLAIM XAUTOCLAIM': READS_CLOCK,
    'LASTSAVE SLOWLOG LATENCY OS.CLOCK': READS_CLOCK,
    'HEXPIRE HPEXPIRE HEXPIREAT HPEXPIREAT HEXPIRETIME HPEXPIRETIME HGETEX HSETEX':
      'lets the fields of a hash expire',
    'SPOP RANDOMKEY SRANDMEMBER ZRANDMEMBER HRANDFIELD VRANDMEMBER': 'has a random result',
    'SELECT MOVE SWAPDB MIGRATE FLUSHALL': LEAVES_DATABASE,
    'CONFIG DEBUG SHUTDOWN REPLICAOF SLAVEOF ACL': 'changes the server',
    'HELLO AUTH RESET': MANAGES_CONNECTION,
    'FUNCTION FCALL FCALL_RO': 'uses code that outlives a run',
  }).flatMap(([names, reason]) => names.split(' ').map((name) => [name, reason])),
);

/** Returns the unsupported option among a command's arguments, which are given in capitals. */
type FindOption = (words: string[]) => string | undefined;

const ABSOLUTE_EXPIRY = ['EXAT', 'PXAT'];

/** The options that are followed by data, and how many arguments that data has. */
const DATA_LENGTHS = new Map(
  Object.entries({ IFEQ: 1, IFNE: 1, IFDEQ: 1, IFDNE: 1, GROUP: 2, MAXLEN: 1, MINID: 1, LIMIT: 1 }),
);

const OPTION_RULES = new Map<string, [find: FindOption, reason: string][]>([
  ['SET', [[optionFrom(2, ABSOLUTE_EXPIRY), READS_CLOCK]]],
  ['GETEX', [[optionFrom(1, ABSOLUTE_EXPIRY), READS_CLOCK]]],
  ['INCREX', [[optionFrom(1, ABSOLUTE_EXPIRY), READS_CLOCK]]],
  [
    'MSETEX',
    [[(words) => optionFrom(1 + 2 * Number(words[0]), ABSOLUTE_EXPIRY)(words), READS_CLOCK]],
  ],
  ['RESTORE', [[optionFrom(3, ['ABSTTL']), READS_CLOCK]]],
  ['OBJECT', [[subcommand('IDLETIME', 'FREQ'), READS_CLOCK]]],
  ['XADD', [[findIdempotency, READS_CLOCK]]],
  ['XREAD', [[optionFrom(0, ['BLOCK'], /^STREAMS$/), BLOCKS]]],
  [
    'XREADGROUP',
    [
      [optionFrom(0, ['CLAIM'], /^STREAMS$/), READS_CLOCK],
      [optionFrom(0, ['BLOCK'], /^STREAMS$/), BLOCKS],
    ],
  ],
  // Only the summary, which takes a key and a group, has no idle times in its reply.
  ['XPENDING', [[(words) => (words.length > 2 ? 'with a range' : undefined), READS_CLOCK]]],
  [
    'XINFO',
    [
      [subcommand('CONSUMERS'), READS_CLOCK],
      [optionFrom(2, ['FULL']), READS_CLOCK],
    ],
  ],
  ['CLIENT', [[otherSubcommand('SETNAME', 'GETNAME', 'SETINFO'), MANAGES_CONNECTION]]],
  ['COPY', [[optionFrom(2, ['DB']), LEAVES_DATABASE]]],
  ['SCRIPT', [[subcommand('FLUSH'), 'changes the server']]],
]);

/** The commands that are unsupported whatever their arguments are. */
export const UNSUPPORTED_COMMANDS = [...REASONS.keys()];
/** The commands that are unsupported with certain options. */
export const COMMANDS_WITH_UNSUPPORTED_OPTIONS = [...OPTION_RULES.keys()];

/** Names the command and the reason, as in "SPOP, which has a random result", if it's unsupported. */
export function whyUnsupported({ name, args }: RawCommand): string | undefined {
  if (REASONS.has(name)) return `${name}, which ${REASONS.get(name)}`;
  for (const [find, reason] of OPTION_RULES.get(name) ?? []) {
    const option = find(args.map((arg) => String(arg).toUpperCase()));
    if (option) return `${name} ${option}, which ${reason}`;
  }
  return undefined;
}

/** Looks only where the command's syntax allows options, because a key or value may be any word. */
function optionFrom(start: number, options: string[], end?: RegExp): FindOption {
  return (words) => {
    for (let at = start; at < words.length; at += 1 + (DATA_LENGTHS.get(words[at]) ?? 0)) {
      if (end?.test(words[at])) break;
      if (options.includes(words[at])) return words[at];
    }
    return undefined;
  };
}

function subcommand(...names: string[]): FindOption {
  return ([first]) => names.find((name) => name === first);
}

function otherSubcommand(...supported: string[]): FindOption {
  return ([first]) => (supported.includes(first) ? undefined : first);
}

/** Redis forgets XADD's idempotency keys by its own clock. The options end at the entry's id. */
function findIdempotency([, ...words]: string[]): string | undefined {
  const withoutOperators = words.filter((word) => word !== '~' && word !== '=');
  return optionFrom(0, ['IDMP', 'IDMPAUTO'], /^[*\d]/)(withoutOperators);
}
