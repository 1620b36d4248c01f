// The entry `lease-lab/race`. It loads nothing else of the course. To understand it, read race.ts,
// search.ts, run.ts and moves.ts in core/, and then resource.ts, which is the adapters' contract.
import { useHost } from './core/host';
import { wrapBuiltins } from './node/builtins';
import { NodeHost } from './node/host';

export * from './browser';
export { onPostgres, type PostgresOptions } from './postgres';
export { onRedis } from './redis';

useHost(() => new NodeHost());
wrapBuiltins();
