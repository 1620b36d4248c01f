import { whyRedisIsTooOld } from '../../real/servers/programs';
import { type Redis, startRedis } from '../../real/servers/redis';
import { SetupError } from '../checks/question';

/** Starts a Redis server for one check. If that fails, or Redis is too old, the answer isn't blamed. */
export async function startRedisForCheck(): Promise<Redis> {
  const server = await startRedis('Redis for a check').catch(({ message }: Error) => {
    throw notJudged(message);
  });
  const tooOld = whyRedisIsTooOld();
  if (!tooOld) return server;
  await server.end();
  throw notJudged(tooOld);
}

/** Ends a check's server. If it has stopped by itself, this throws, because the verdict means nothing. */
export async function endRedisForCheck(server: Redis): Promise<void> {
  const reply = await server.send('PING').catch(() => undefined);
  await server.end();
  if (!reply) throw notJudged('Redis stopped during the check. Run this cell again.');
}

function notJudged(reason: string): SetupError {
  return new SetupError(`${reason}\nYour answer wasn't judged.`);
}
