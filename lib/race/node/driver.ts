import { createRequire } from 'node:module';
import { join } from 'node:path';
import { RaceError } from '../core/errors';

/**
 * Loads a driver from the project in the working directory, or ours if that has none. A second copy
 * wouldn't do: libraries ask `instanceof Redis`, and applications set type parsers on their `pg`.
 */
export function loadDriver<Driver>(name: 'ioredis' | 'pg'): Driver {
  const requireInProject = createRequire(join(process.cwd(), 'package.json'));
  try {
    requireInProject.resolve(name);
  } catch {
    return require(name);
  }
  return requireInProject(name);
}

/**
 * Parses a server's URL. It has to be complete, or the driver would use a default server that may
 * hold real data.
 */
export function parseAddress(url: unknown, protocols: string[], example: string): URL {
  const address = typeof url === 'string' && URL.canParse(url) ? new URL(url) : undefined;
  if (address?.hostname && protocols.includes(address.protocol)) return address;
  throw new RaceError(`race needs the URL of a server for tests, such as ${example}.`);
}

/** Names the server without its password. */
export function connectionError(server: string, address: URL, cause: unknown): RaceError {
  const { message, code } = cause as NodeJS.ErrnoException;
  return new RaceError(`Can't connect to ${server} at ${address.host}: ${message || code}`);
}
