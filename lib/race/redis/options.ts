// What race makes of ioredis's client options.
import type { RedisOptions } from 'ioredis';

const ADDRESS_OPTIONS = ['host', 'port', 'path', 'db', 'sentinels'] as const;
const IGNORED_OPTIONS = ['stringNumbers', 'reconnectOnError', 'socketTimeout', 'blockingTimeout'];

/** Returns a sentence if the options ask for something that race has to refuse. */
export function findUnsupportedOption(options: RedisOptions): string | undefined {
  if (options.monitor) return "onRedis doesn't support MONITOR, which listens for messages.";
  const name = ADDRESS_OPTIONS.find((each) => options[each]);
  if (!name) return undefined;
  return (
    `onRedis doesn't support the client option '${name}', because the address comes from its URL. ` +
    'Remove the option, and use a second onRedis if you need another address.'
  );
}

/** Returns a sentence for each option that a real client would act on, and a simulated one won't. */
export function describeIgnoredOptions(options: RedisOptions): string[] {
  return IGNORED_OPTIONS.filter((name) => Reflect.get(options, name)).map(
    (name) => `race doesn't simulate the ioredis option '${name}', so the clients ran without it.`,
  );
}

/**
 * What ioredis does when its connection breaks. It may give up for good, or it may reconnect and
 * reject, resend or ignore the unanswered commands. Ignored commands never settle.
 */
export type Recovery = 'gives up' | 'rejects' | 'resends' | 'ignores';

/** Returns what an ioredis client with these options does when its connection breaks. */
export function recoveryOf(options: RedisOptions): Recovery {
  if (typeof options.retryStrategy?.(1) !== 'number') return 'gives up';
  if (options.maxRetriesPerRequest === 0) return 'rejects';
  return options.autoResendUnfulfilledCommands ? 'resends' : 'ignores';
}
