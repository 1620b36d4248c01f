// Shares a check's own server with `race`. `inMemory` would do the same, but it also guards against
// mistakes in the server and records its fields, which is too slow for the largest checks.
import cloneDeep from 'lodash/cloneDeep';
import type { RaceClock, RaceRequest, RaceResource, Remote } from '../../race/browser';
import { formatValue } from '../../race/core/format';

type Methods = Record<string, (...args: unknown[]) => unknown>;

/**
 * Makes each method call one atomic request, whose arguments and result are copied. The server
 * must read the time only from `clock`, and must not call a learner's code. A method that has to
 * wait returns a promise, which another method resolves.
 *
 * @param create makes a new server for each run
 */
export function direct<Server extends object>(
  create: (clock: RaceClock) => Server,
): RaceResource<Remote<Server>, Server> {
  return {
    async open({ clock }) {
      let server: Server;
      return {
        reset: async () => (server = create(clock)),
        connect: (submit) => ({
          handle: new Proxy({} as Remote<Server>, {
            get:
              (_, method: string) =>
              (...args: unknown[]) =>
                call(server as Methods, method, args.map(cloneDeep), submit),
          }),
        }),
        close: async () => {},
      };
    },
  };
}

function call(
  server: Methods,
  method: string,
  args: unknown[],
  submit: (request: RaceRequest) => void,
): Promise<unknown> {
  return new Promise((resolve, reject) =>
    submit({
      command: method,
      async send(answer) {
        try {
          const value = server[method](...args);
          if (value instanceof Promise) void value.then((late) => answer({ value: late }));
          else answer({ value: cloneDeep(value) });
        } catch (error) {
          answer({ error });
        }
      },
      deliver: (reply) => ('error' in reply ? reject(reply.error) : resolve(reply.value)),
      describe: () => `${method}(${args.map((arg) => formatValue(arg, 1)).join(', ')})`,
      describeReply: (value) => (value === undefined ? 'done' : formatValue(value)),
    }),
  );
}
