import { createHash } from 'node:crypto';
import type { Redis } from 'ioredis';
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import { checkRelease, type ReleaseAnswer } from '../../release';
import { testAnswers } from '../race-answers';

const SCRIPT = `
  if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('del', KEYS[1])
  end
  return 0`;
const TWO_HOLDERS = /B and C both believe that they hold the lock/;
const FALSE_SUCCESS = /returned `true`, although it didn't delete A's key/;
const NOT_RELEASED = /its key is still there/;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

const withScript = (script: string) => async (redis: Redis, key: string, value: string) =>
  (await redis.eval(script, 1, key, value)) === 1;

/** Returns an answer that loads its script only once, and keeps the SHA for later calls. */
function cachingSha(hasFallback: boolean): ReleaseAnswer {
  let sha: string | undefined;
  return async (redis, key, value) => {
    sha ??= String(await redis.script('LOAD', SCRIPT));
    const reply = redis.evalsha(sha, 1, key, value);
    return (
      (await (hasFallback ? reply.catch(() => redis.eval(SCRIPT, 1, key, value)) : reply)) === 1
    );
  };
}

const RIGHT: Record<string, ReleaseAnswer> = {
  'a script': withScript(SCRIPT),
  async 'a script from defineCommand'(redis, key, value) {
    redis.defineCommand('unlock', { numberOfKeys: 1, lua: SCRIPT });
    return Boolean(await Object(redis).unlock(key, value));
  },
  async 'SCRIPT LOAD and EVALSHA'(redis, key, value) {
    const sha = String(await redis.script('LOAD', SCRIPT));
    return (await redis.evalsha(sha, 1, key, value)) === 1;
  },
  'EVALSHA that falls back to EVAL': (redis, key, value) =>
    redis
      .evalsha(createHash('sha1').update(SCRIPT).digest('hex'), 1, key, value)
      .catch(() => redis.eval(SCRIPT, 1, key, value))
      .then(Boolean),
  'a cached SHA that falls back to EVAL': cachingSha(true),
  async 'WATCH and MULTI'(redis, key, value) {
    await redis.watch(key);
    if ((await redis.get(key)) === value) return (await redis.multi().del(key).exec()) !== null;
    await redis.unwatch();
    return false;
  },
  async 'WATCH that retries after an aborted EXEC'(redis, key, value) {
    for (;;) {
      await redis.watch(key);
      if ((await redis.get(key)) !== value) return false;
      if (await redis.multi().del(key).exec()) return true;
    }
  },
  DELEX: async (redis, key, value) => (await redis.call('DELEX', key, 'IFEQ', value)) === 1,
  'a script with a timeout that outlasts every lease': (...args) =>
    Promise.race([withScript(SCRIPT)(...args), sleep(60_000).then(() => false)]),
  'GET before a script': async (redis, key, value) =>
    (await redis.get(key)) === value && withScript(SCRIPT)(redis, key, value),
};

const WRONG: Record<string, Wrong<ReleaseAnswer>> = {
  'doing nothing': [async () => false, NOT_RELEASED],
  DEL: [(redis, key) => redis.del(key), TWO_HOLDERS, 'slow'],
  'GET and then DEL': [
    async (redis, key, value) => (await redis.get(key)) === value && (await redis.del(key)) === 1,
    TWO_HOLDERS,
  ],
  'MULTI without WATCH': [
    async (redis, key, value) =>
      (await redis.get(key)) === value && (await redis.multi().del(key).exec()) !== null,
    TWO_HOLDERS,
    'slow',
  ],
  'WATCH after GET': [
    async (redis, key, value) => {
      if ((await redis.get(key)) !== value) return false;
      await redis.watch(key);
      return (await redis.multi().del(key).exec()) !== null;
    },
    TWO_HOLDERS,
    'slow',
  ],
  'GETDEL that restores the key': [
    async (redis, key, value) => {
      const found = await redis.getdel(key);
      if (found && found !== value) await redis.set(key, found, 'PX', 30_000, 'NX');
      return found === value;
    },
    TWO_HOLDERS,
    'slow',
  ],
  'a script that restores the key without its expiry': [
    withScript(`
        local found = redis.call('getdel', KEYS[1])
        if found == ARGV[1] then return 1 end
        if found then redis.call('set', KEYS[1], found) end
        return 0`),
    /changed the value or the expiry of B's key/,
    'slow',
  ],
  'a script that only tests whether the key exists': [
    withScript(SCRIPT.replace(' == ARGV[1]', '')),
    TWO_HOLDERS,
    'slow',
  ],
  'a cached SHA without a fallback': [cachingSha(false), /^Redis forgets its scripts.*NOSCRIPT/],
  'a script that compares only the beginning of the value': [
    withScript(
      SCRIPT.replace(
        "redis.call('get', KEYS[1])",
        "string.sub(redis.call('get', KEYS[1]) or '', 1, #ARGV[1])",
      ),
    ),
    /values differ only at the end.*B and C both believe/,
    'slow',
  ],
  'a script that uses the value as a pattern': [
    withScript(
      SCRIPT.replace(
        "redis.call('get', KEYS[1]) == ARGV[1]",
        "string.match(redis.call('get', KEYS[1]) or '', ARGV[1]) == ARGV[1]",
      ),
    ),
    NOT_RELEASED,
  ],
  'extending its own lease by a minute before DEL': [
    async (redis, key, value) =>
      (await withScript(SCRIPT.replace("'del', KEYS[1]", "'pexpire', KEYS[1], 60000"))(
        redis,
        key,
        value,
      )) && (await redis.del(key)) === 1,
    /the pause lasts for a day.*B and C both believe/,
    'slow',
  ],
  'a script that restores the key with a new expiry': [
    withScript(`
        local found = redis.call('getdel', KEYS[1])
        if found == ARGV[1] then return 1 end
        if found then redis.call('set', KEYS[1], found, 'PX', 30000) end
        return 0`),
    /changed the value or the expiry of B's key/,
    'slow',
  ],
  'removing the expiry of its own key before DEL': [
    async (redis, key, value) =>
      (await withScript(SCRIPT.replace("'del'", "'persist'"))(redis, key, value)) &&
      (await redis.del(key)) === 1,
    /^Your function removed the expiry of A's key/,
    'slow',
  ],
  'ignoring an aborted EXEC': [
    async (redis, key, value) => {
      await redis.watch(key);
      if ((await redis.get(key)) !== value) return false;
      await redis.multi().del(key).exec();
      return true;
    },
    FALSE_SUCCESS,
    'slow',
  ],
  'returning true regardless': [
    (...args) => withScript(SCRIPT)(...args).then(() => true),
    FALSE_SUCCESS,
    'slow',
  ],
  'comparing the reply with a string': [
    async (redis, key, value) => (await redis.eval(SCRIPT, 1, key, value)) === '1',
    /returned `false`, although it deleted A's key/,
    'slow',
  ],
  'returning the reply': [
    (redis, key, value) => redis.eval(SCRIPT, 1, key, value),
    /returned `1`, but it has to return `true` or `false`.*compare the reply with 1/,
    'slow',
  ],
  'returning nothing': [
    async (redis, key, value) => void (await redis.eval(SCRIPT, 1, key, value)),
    /returned `undefined`.*to say whether it deleted the key/,
    'slow',
  ],
  'ignoring the parameters': [
    (redis) => withScript(SCRIPT)(redis, 'lock', 'a1'),
    /with the key `lock:report` and the value `.*`.*still there/,
  ],
  'adding a prefix to a key that has none': [
    (redis, key, value) => withScript(SCRIPT)(redis, key.replace(/^(lock:)?/, 'lock:'), value),
    /with the key `lock` and.*still there/,
  ],
  'a syntax error in the script': [withScript(SCRIPT.replace('end', '')), /threw.*'end' expected/],
  'a non-breaking space in the script': [
    withScript(SCRIPT.replace('if ', 'if\u00a0')),
    /^The Lua script contains a non-breaking space.*`if<U\+00A0>redis/,
  ],
  'a zero-width space in a script whose error is caught': [
    (redis, ...args) => {
      redis.defineCommand('unlock', { numberOfKeys: 1, lua: `${SCRIPT}\u200b` });
      return Object(redis)
        .unlock(...args)
        .then(Boolean, () => false);
    },
    /^The Lua script contains an invisible character.*`return 0<U\+200B>`/,
  ],
  "a zero-width space in a command's name": [
    withScript(SCRIPT.replace('get', 'get\u200b')),
    /threw.*'get<U\+200B>'/,
    'slow',
  ],
  'forgetting to await the script': [
    async (redis, key, value) => (redis.eval(SCRIPT, 1, key, value) as unknown) === 1,
    /^There is no `await` before your call to `eval`/,
    'slow',
  ],
  'waiting for a message that nobody sends': [
    (redis, key) => redis.blpop(`${key}:released`, 0),
    /^Your function waited for ever when A ran it/,
  ],
  'retrying until the script succeeds': [
    async (...args) => {
      while (!(await withScript(SCRIPT)(...args)));
      return true;
    },
    /hadn't finished.*Return `false`/,
    'slow',
  ],
};

export function testReleaseAnswers(part: Part): void {
  testAnswers<ReleaseAnswer>(checkRelease, ...answersIn(part, RIGHT, WRONG));
}
