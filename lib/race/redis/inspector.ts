import { isDeepStrictEqual } from 'node:util';
import { START_MS } from '../core/globals';
import type { HeldLock, Inspector, Read, ReadLog, Reply, Snapshot } from '../core/resource';
import { ONLY_READS, type RawCommand } from './commands';
import type { KeyState } from './keys';
import type { RedisServer } from './server';

/** Commands that write their first argument whenever they succeed, even with an unchanged value. */
const OVERWRITES = /^(SET|P?SETEX|HM?SET)$/;

/** Compares the server's keys after each step. It reports a string with an expiry as a lease. */
export class RedisInspector implements Inspector {
  #keys = new Map<string, KeyState>();
  /** The client that wrote the current value of each lease. */
  readonly #holders = new Map<string, string>();
  #commands: { command: RawCommand; reply?: Reply }[] = [];

  constructor(
    private readonly server: RedisServer,
    private readonly log: ReadLog,
    private readonly nowMs: () => number,
  ) {
    log.isOn = true;
    server.onCommand = (command, reply) => this.#commands.push({ command, reply });
  }

  /** Returns the keys that the step wrote, and the leases that are held. */
  async afterStep(client?: string): Promise<Snapshot> {
    const before = new Map([...this.#keys].filter(([, key]) => this.#isLive(key)));
    const states = await this.server.describeKeys();
    const live = (states ?? []).filter((key) => this.#isLive(key));
    const after = new Map(live.map((key) => [key.name, key]));
    this.#keys = after;

    const commands = this.#commands
      .splice(0)
      .filter(({ command }) => !ONLY_READS.test(command.name));
    const overwritten = commands
      .filter(({ command, reply }) => OVERWRITES.test(command.name) && isAccepted(command, reply))
      .map(({ command }) => String(command.args[0]));
    const changed = [...before.keys(), ...after.keys()].filter(
      (name) => before.get(name)?.digest !== after.get(name)?.digest,
    );
    const written = commands.length > 0 ? [...changed, ...overwritten] : [];
    const maybeWritten = commands.flatMap(({ command }) => command.args.map(String));

    for (const name of this.#holders.keys()) {
      const key = after.get(name);
      // A lease that loses its expiry is held for as long as the key keeps its value.
      if (!key || (!isLease(key) && changed.includes(name))) this.#holders.delete(name);
    }
    for (const { name } of live.filter(isLease)) {
      const isNew = !isLease(before.get(name)) && !this.#holders.has(name);
      if (client && (written.includes(name) || isNew)) this.#holders.set(name, client);
    }
    const locks = live.flatMap(({ name, deadlineMs }): HeldLock | [] => {
      const holder = this.#holders.get(name);
      return holder ? { name, holder, expiresAtMs: deadlineMs && deadlineMs - START_MS } : [];
    });
    const isUnchanged = states && written.length === 0 && isDeepStrictEqual(before, after);
    return { written, maybeWritten, locks, isUnchanged };
  }

  /** Returns the commands that properties have sent since the last call. */
  takeReads(): Read[] {
    this.#commands = []; // These came from a property, so they don't belong to the next step.
    return this.log.take();
  }

  /** The server only removes an expired key before the next command. */
  #isLive({ deadlineMs = Infinity }: KeyState): boolean {
    return deadlineMs > this.nowMs();
  }
}

function isLease(key?: KeyState): boolean {
  return key?.type === 'string' && key.deadlineMs !== undefined;
}

/** With the option GET, the reply of SET is the old value, which doesn't show whether it wrote. */
function isAccepted({ args }: RawCommand, reply?: Reply): boolean {
  if (args.slice(2).some((arg) => /^GET$/i.test(String(arg)))) return false;
  return reply !== undefined && 'value' in reply && reply.value !== null;
}
