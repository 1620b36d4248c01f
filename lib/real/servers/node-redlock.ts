/** Releases of node-redlock, the library that most Node.js projects use for Redlock. */
export type NodeRedlockVersion = '4.2.0' | '5.0.0-beta.2';

/**
 * Connects node-redlock to Redis servers, and returns a function that makes one attempt to acquire a
 * lock. That function returns the lease's remaining milliseconds according to the library, or `refused`.
 */
export async function nodeRedlock(
  version: NodeRedlockVersion,
  servers: { url: string }[],
): Promise<(key: string, ttlMs: number) => Promise<number | 'refused'>> {
  const { Redis } = await import('ioredis');
  const clients = servers.map(({ url }) => new Redis(url).on('error', () => {}));
  const isOld = version === '4.2.0';
  // Neither version has usable type declarations.
  const Redlock = isOld ? require('redlock') : require('redlock-5').default;
  const redlock = new Redlock(clients, { retryCount: 0 });
  const acquire = (key: string, ttlMs: number) => redlock.acquire(isOld ? key : [key], ttlMs);

  // The first lock also loads the scripts, so that the next one takes a single request.
  const first = await acquire('first', 10_000);
  await (isOld ? first.unlock() : first.release());
  return (key, ttlMs) =>
    acquire(key, ttlMs).then(
      ({ expiration }: { expiration: number }) => expiration - Date.now(),
      () => 'refused',
    );
}
