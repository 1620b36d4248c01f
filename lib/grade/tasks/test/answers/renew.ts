import type { Redis } from 'ioredis';
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import { checkRenew, type RenewAnswer } from '../../renew';
import { testAnswers } from '../race-answers';

const SCRIPT = `
  if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
  return redis.call('PEXPIRE', KEYS[1], ARGV[2])`;
const HIDES_ERROR = /fails with an error.*returned `true`, although it didn't renew/;
const CHANGES_B = /changed the value or the expiry of B's key/;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

const withScript =
  (script: string) => async (redis: Redis, key: string, owner: string, ttlMs: number) =>
    (await redis.eval(script, 1, key, owner, ttlMs)) === 1;

/** Returns an answer that loads its script only once, and keeps the SHA for later calls. */
function cachingSha(hasFallback: boolean): RenewAnswer {
  let sha: string | undefined;
  return async (redis, ...args) => {
    sha ??= String(await redis.script('LOAD', SCRIPT));
    const reply = redis.evalsha(sha, 1, ...args);
    return (await (hasFallback ? reply.catch(() => redis.eval(SCRIPT, 1, ...args)) : reply)) === 1;
  };
}

/** Returns an answer that sends the right script, and calls `recover` if that fails. */
const afterError =
  (recover: RenewAnswer): RenewAnswer =>
  (...args) =>
    withScript(SCRIPT)(...args).catch(() => recover(...args));

const withTimeout =
  (ms: number): RenewAnswer =>
  (...args) =>
    Promise.race([withScript(SCRIPT)(...args), sleep(ms).then(() => false)]);

const RIGHT: Record<string, RenewAnswer> = {
  'a script': withScript(SCRIPT),
  'a script that sets the key again': withScript(`
      if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
      redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
      return 1`),
  async 'WATCH and MULTI'(redis, key, owner, ttlMs) {
    await redis.watch(key);
    if ((await redis.get(key)) !== owner) return false;
    return (await redis.multi().pexpire(key, ttlMs).exec()) !== null;
  },
  'a cached SHA that falls back to EVAL': cachingSha(true),
  'returning false after an error': afterError(async () => false),
  'throwing its own error': afterError(() => Promise.reject(new Error('The renewal failed.'))),
  'trying again after an error': afterError(withScript(SCRIPT)),
  'a script with a timeout': withTimeout(1_000),
  'a script with a timeout that outlasts the lease': withTimeout(60_000),
  async 'WATCH that starts again after an error or an aborted EXEC'(redis, key, owner, ttlMs) {
    for (;;) {
      try {
        await redis.watch(key);
        if ((await redis.get(key)) !== owner) return false;
        if (await redis.multi().pexpire(key, ttlMs).exec()) return true;
      } catch {
        await sleep(100);
      }
    }
  },
  'SET IFEQ': async (redis, key, owner, ttlMs) =>
    (await redis.call('SET', key, owner, 'IFEQ', owner, 'PX', ttlMs)) === 'OK',
};

const WRONG: Record<string, Wrong<RenewAnswer>> = {
  'doing nothing': [async () => true, /its lease wasn't renewed/],
  'only waiting': [() => sleep(100).then(() => true), /its key expires in 9,900 ms/],
  PEXPIRE: [
    async (redis, key, _, ttlMs) => (await redis.pexpire(key, ttlMs)) === 1,
    CHANGES_B,
    'slow',
  ],
  'GET and then PEXPIRE': [
    async (redis, key, owner, ttlMs) =>
      (await redis.get(key)) === owner && (await redis.pexpire(key, ttlMs)) === 1,
    CHANGES_B,
  ],
  'a script that takes a free lock': [
    withScript(`
        local holder = redis.call('GET', KEYS[1])
        if holder and holder ~= ARGV[1] then return 0 end
        redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
        return 1`),
    /created it again/,
  ],
  'a cached SHA without a fallback': [cachingSha(false), /^Redis forgets its scripts.*NOSCRIPT/],
  'returning true after an error': [afterError(async () => true), HIDES_ERROR],
  'returning true after three errors': [
    afterError(afterError(afterError(async () => true))),
    HIDES_ERROR,
    'slow',
  ],
  'only confirming the owner after an error': [
    afterError(async (redis, key, owner) => (await redis.get(key)) === owner),
    HIDES_ERROR,
    'slow',
  ],
  'falling back to PEXPIRE after an error': [
    afterError(async (redis, key, _, ttlMs) => (await redis.pexpire(key, ttlMs)) === 1),
    CHANGES_B,
    'slow',
  ],
  'PEXPIRE that only lengthens a lease': [
    async (redis, key, _, ttlMs) => (await redis.pexpire(key, ttlMs, 'GT')) === 1,
    CHANGES_B,
    'slow',
  ],
  'a script that compares only the beginning of the ID': [
    withScript(
      SCRIPT.replace(
        "redis.call('GET', KEYS[1])",
        "string.sub(redis.call('GET', KEYS[1]) or '', 1, #ARGV[1])",
      ),
    ),
    /B's ID begins with A's ID.*changed the value or the expiry of B's key/,
    'slow',
  ],
  'a script that skips a renewal that would add less than a second': [
    withScript(
      SCRIPT.replace(
        'return redis',
        "if redis.call('PTTL', KEYS[1]) > ARGV[2] - 1000 then return 1 end return redis",
      ),
    ),
    /its lease wasn't renewed/,
  ],
  'a script that reports success for any lease that is long enough': [
    withScript(`if redis.call('PTTL', KEYS[1]) >= tonumber(ARGV[2]) then return 1 end ${SCRIPT}`),
    /^Your function returned `true`, although A's lease had expired/,
    'slow',
  ],
  'a script that writes the owner before it compares the previous one': [
    withScript(SCRIPT.replace("'GET', KEYS[1]", "'SET', KEYS[1], ARGV[1], 'XX', 'KEEPTTL', 'GET'")),
    CHANGES_B,
    'slow',
  ],
  'a script that sets the key to the TTL': [
    withScript(SCRIPT.replace("'PEXPIRE'", "'SET'")),
    /no longer contains A's ID/,
  ],
  'a script that sets the key again without a TTL': [
    withScript(SCRIPT.replace("'PEXPIRE', KEYS[1], ARGV[2]", "'SET', KEYS[1], ARGV[1]")),
    /its key never expires/,
  ],
  'comparing the reply with a string': [
    async (redis, ...args) => (await redis.eval(SCRIPT, 1, ...args)) === '1',
    /returned `false`, although it renewed A's lease/,
  ],
  'EXPIRE with milliseconds': [withScript(SCRIPT.replace('PEXPIRE', 'EXPIRE')), /30,000,000 ms/],
  'ignoring the TTL': [withScript(SCRIPT.replace('ARGV[2]', '30000')), /TTL of 12,345 ms/],
  'returning the reply': [
    (redis, key, owner, ttlMs) => redis.eval(SCRIPT, 1, key, owner, ttlMs),
    /returned `1`, but it has to return `true` or `false`/,
  ],
  'returning true regardless': [
    (...args) => withScript(SCRIPT)(...args).then(() => true),
    /A would continue without the lock/,
    'slow',
  ],
};

export function testRenewAnswers(part: Part): void {
  testAnswers<RenewAnswer>(checkRenew, ...answersIn(part, RIGHT, WRONG));
}
