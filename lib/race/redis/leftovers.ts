// The refusal of a database that isn't empty. race can't tell its own leftovers from somebody's
// data, so the message helps the user to decide.
import type { Redis, RedisOptions } from 'ioredis';
import { count, listOf } from '../core/format';

const MAX_NAMES = 5;
const MAX_NAME_LENGTH = 40;

/** Returns the rest of a message that begins with the database's name. It changes no data. */
export async function describeLeftovers(redis: Redis, keyCount: number): Promise<string> {
  // KEYS would block a large database that is in use.
  const [, keys] = await redis.scan(0, 'COUNT', 1000);
  const names = keys.sort().slice(0, MAX_NAMES).map(quoteKey);
  const intro = names.length < keyCount ? ', including' : ':';
  const examples = names.length > 0 ? `${intro} ${listOf(names)}` : '';
  const cli = cliCommand(redis.options);
  return [
    `has ${count(keyCount, 'key')}${examples}. race needs an empty database, because every run has ` +
      'to start from the same keys.',
    "If the keys are anybody's data, leave them, and end the URL with the number of an empty database.",
    'They may instead be left over from an earlier search whose process was killed, for example ' +
      'after a test timed out. In that case, they all have names that your test writes. To list them, run:',
    `  ${cli} --scan`,
    'Only if your test wrote every one of them, and nothing else uses this database, delete them all with:',
    `  ${cli} FLUSHDB`,
    "To let race clean up after a timeout, pass the test's signal as the option signal.",
  ].join('\n');
}

/** A key may contain any character, including those that control a terminal. */
function quoteKey(key: string): string {
  const escaped = JSON.stringify(key.slice(0, MAX_NAME_LENGTH)).replace(
    /\p{C}/gu,
    (character) => `\\u{${character.codePointAt(0)!.toString(16)}}`,
  );
  return key.length > MAX_NAME_LENGTH ? `${escaped.slice(0, -1)}…"` : escaped;
}

/** The command asks for the password, because messages end up in logs. */
function cliCommand({ path, host, port, db, tls, username, password }: RedisOptions): string {
  return [
    'redis-cli',
    ...(path ? ['-s', path] : ['-h', host, '-p', port]),
    ...(tls ? ['--tls'] : []),
    ...(username ? ['--user', username] : []),
    ...(password ? ['--askpass'] : []),
    '-n',
    db,
  ]
    .map((word) => quoteForShell(String(word)))
    .join(' ');
}

function quoteForShell(word: string): string {
  return /^[\w.:/-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
