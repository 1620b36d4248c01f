// Shares the servers of lesson 22 with `race`, which decides when each request is served.
import cloneDeep from 'lodash/cloneDeep';
import type { RaceRequest, RaceResource, RaceSnapshot } from '../../../race/browser';
import { formatValue } from '../../../race/core/format';
import { START_MS } from '../../../race/core/globals';
import type { Request, ServerName, Servers } from './servers';

/**
 * A failed request gets a reply without a `value`. The client turns that reply into an error,
 * because `race` rejects a search in which every request has thrown.
 */
export type Reply = { isAvailable: true; value: unknown } | { isAvailable: false };

/** What the `fields` of a drawn step say about its request. */
export type StepFields = { method: string; key: string };

type Resource = RaceResource<{ send(request: Request): Promise<Reply> }, Servers>;

/** Each server is a resource, so that it has a lane in the drawing. Their views are one object. */
export type Resources = Record<ServerName, Resource>;

/** Returns the resources of a search, which creates new servers for each run. */
export function resourcesOf(create: () => Servers): Resources {
  let servers: Servers;
  const resource = (name: ServerName): Resource => ({
    open: async ({ clock }) => ({
      // `race` resets the resources in order, so the first one starts the run.
      reset: async () => (name === 'lock' ? (servers = create()) : servers),
      connect: (submit) => ({
        handle: {
          send: (request) =>
            send(request, () => servers.serve(request, clock.nowMs() - START_MS), submit),
        },
      }),
      inspect: () => ({ afterStep: async () => snapshotOf(servers, name), takeReads: () => [] }),
      close: async () => {},
    }),
  });
  return { lock: resource('lock'), db: resource('db'), api: resource('api') };
}

function send(
  { method, args, fails }: Request,
  serve: () => unknown,
  submit: (request: RaceRequest<Reply>) => void,
): Promise<Reply> {
  return new Promise((resolve, reject) =>
    submit({
      command: method,
      async send(answer) {
        const reply = (value: unknown): void =>
          answer({ value: fails ? { isAvailable: false } : { isAvailable: true, value } });
        try {
          const value = serve();
          if (value instanceof Promise) void value.then(reply);
          else reply(cloneDeep(value));
        } catch (error) {
          answer({ error });
        }
      },
      deliver: (reply) => ('error' in reply ? reject(reply.error) : resolve(reply.value)),
      describe: () =>
        method === 'commit'
          ? method
          : `${method}(${args.map((arg) => formatValue(arg, 1)).join(', ')})`,
      describeReply(reply) {
        if (!reply.isAvailable) return 'error';
        return reply.value === undefined && method !== 'get' ? 'done' : formatValue(reply.value);
      },
      isRejection: (reply) =>
        !reply.isAvailable || (method === 'tryAcquire' && reply.value === false),
    }),
  );
}

/** `race` copies the fields to the latest step, and works out which locks have changed hands. */
function snapshotOf({ history, lock }: Servers, name: ServerName): RaceSnapshot {
  const latest = history.at(-1);
  const fields: StepFields | undefined = latest && {
    method: latest.method,
    key: formatValue(latest.args[0]),
  };
  const holders = name === 'lock' ? [...lock.holders] : [];
  const locks = holders.map(([key, holder]) => ({ name: formatValue(key), holder }));
  return { fields, locks, written: [], maybeWritten: [] };
}
