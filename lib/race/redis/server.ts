import type { Redis } from 'ioredis';
import { RaceError } from '../core/errors';
import { formatValue } from '../core/format';
import { START_MS } from '../core/globals';
import type { Reply, Scheduler } from '../core/resource';
import { type BlockingPop, Waiters } from './blocking';
import { fingerprintOf, type RawCommand, ScriptNames } from './commands';
import { Connections, type Driver } from './connections';
import { DESCRIBE_KEYS, HASH_KEYS, type KeyState, removeExpired, unparkKeys } from './keys';
import { type Translation, Translator } from './translator';

/** The message of ioredis's error for a command on a closed connection. Libraries compare it. */
export const CONNECTION_IS_CLOSED = 'Connection is closed.';

/**
 * The real server. A session is a connection as a client sees it, and has the same name in every
 * run. All sessions share one real connection, except while they WATCH.
 */
export class RedisServer {
  /** Is told of each command until the next reset. A command in a transaction has no reply here. */
  onCommand?: (command: RawCommand, reply?: Reply) => void;
  readonly scriptNames = new ScriptNames();
  readonly waiters: Waiters;

  #main!: Redis;
  readonly #connections: Connections;
  readonly #translator: Translator;
  readonly #spare: Redis[] = [];
  readonly #watches = new Map<string, { connection: Redis; commands: RawCommand[] }>();
  /** A session that its client is closing still runs commands, until one of them would block. */
  readonly #endings = new Map<string, 'closing' | 'closed'>();
  /** The first reply to INFO. It is reused, because a run has to get the same replies again. */
  #info?: Reply;
  /** The simulated time at which expired keys were last removed. */
  #sweptAtMs = 0;
  #isClosed = false;

  constructor(
    driver: Driver,
    private readonly address: URL,
    private readonly scheduler: Scheduler,
  ) {
    const ask = (command: RawCommand): Promise<unknown> => this.#expect(this.#main, command);
    this.#connections = new Connections(driver, address);
    this.#translator = new Translator(scheduler, (command) => this.#send(this.#main, command), ask);
    this.waiters = new Waiters({
      nowMs: () => scheduler.clock.nowMs(),
      typeOf: async (key) => String(await ask({ name: 'TYPE', args: [key] })),
      run: (command) => this.#run(command),
      reportGap: (gap) => scheduler.reportGap(gap),
    });
  }

  /** Connects, and checks that the database can be used. */
  async open(): Promise<void> {
    this.#main = await this.#connections.openFirst();
  }

  /** Deletes the keys of the previous run, and ends the search if it finds somebody else's key. */
  async reset(): Promise<void> {
    this.onCommand = undefined;
    for (const session of this.#watches.keys()) await this.drop(session);
    this.waiters.clear();
    this.#endings.clear();
    this.#sweptAtMs = this.scheduler.clock.nowMs();
    const [foreign] = await this.#deleteOwnKeys().catch((error: unknown) => {
      throw this.#failure(error);
    });
    if (foreign === undefined) return;
    throw this.scheduler.refuse(
      `Somebody else has written ${formatValue(String(foreign))} to the Redis at ${this.address.host}. ` +
        'race needs a database to itself. End the URL with another number, such as /9.',
    );
  }

  /** Deletes the keys of the last run, and closes the connections. */
  async close(): Promise<void> {
    this.#isClosed = true;
    try {
      await this.#connections.drain();
      if (this.#main.status !== 'ready') return;
      // After one more round trip, the keys of a request that was under way have been noted.
      await this.#main.ping();
      const foreign = await this.#deleteOwnKeys();
      if (foreign.length > 0) {
        // A client may have set an expiry on somebody else's key, which mustn't stay parked.
        const { name, args } = unparkKeys(START_MS, foreign);
        await this.#main.call(name, args);
      }
      await this.#main.client('SETNAME', '');
    } finally {
      this.#connections.close();
    }
  }

  /** Runs one command of a client. */
  async execute(session: string, command: RawCommand): Promise<Reply> {
    if (this.#endings.get(session) === 'closed') return closedReply();
    if (this.#needsSweep) await this.#sweep();
    if (command.name === 'WATCH') return this.#watch(session, command);
    if (command.name === 'UNWATCH') await this.drop(session);
    if (command.name === 'INFO' && command.args.length === 0) {
      return (this.#info ??= await this.#run(command));
    }
    return await this.#run(command);
  }

  /** Runs what a client sent between MULTI and EXEC. */
  async transact(session: string, queued: RawCommand[]): Promise<Reply> {
    if (this.#endings.get(session) === 'closed') return closedReply();
    if (this.#needsSweep) await this.#sweep();
    const translations: Translation[] = [];
    for (const command of queued) translations.push(await this.#translator.translate(command));
    const reply = await this.#sendTransaction(this.#endWatch(session) ?? this.#main, translations);
    for (const command of queued) this.onCommand?.(command);
    return reply;
  }

  /** Makes a session wait after its pop has found nothing. */
  block(session: string, pop: BlockingPop, answer: (reply: Reply) => void): void {
    const deadlineMs = this.scheduler.clock.nowMs() + pop.timeoutMs;
    this.waiters.add({ ...pop, session, deadlineMs, answer });
    if (this.#endings.has(session)) this.hangUp(session);
  }

  /** Ends a session's wait with the reply for a timeout. */
  timeOut(session: string): void {
    this.waiters.remove(session)?.answer({ value: null });
  }

  /** Handles a client's `disconnect()`, which interrupts a blocking pop. */
  hangUp(session: string): void {
    const waiter = this.waiters.remove(session);
    if (waiter) this.#endings.set(session, 'closed');
    else if (!this.#endings.has(session)) this.#endings.set(session, 'closing');
    waiter?.answer(closedReply());
  }

  /** Forgets a session's WATCH and its blocking pop, as Redis does when a connection breaks. */
  async drop(session: string): Promise<void> {
    this.waiters.remove(session);
    const connection = this.#endWatch(session);
    if (connection) await this.#expect(connection, { name: 'UNWATCH', args: [] });
  }

  /** Returns the state of every key, or undefined if the server refuses the script. */
  async describeKeys(): Promise<KeyState[] | undefined> {
    const reply = await this.#send(this.#main, DESCRIBE_KEYS);
    // If the server doesn't allow the script's commands, the report only loses some details.
    return 'value' in reply
      ? (reply.value as Buffer[]).map((json) => JSON.parse(String(json)))
      : undefined;
  }

  /** Covers the keys, their deadlines, the script cache and the state of each session. */
  async fingerprint(): Promise<string | undefined> {
    if (this.#needsSweep) await this.#sweep();
    const keys = await this.#expect(this.#main, HASH_KEYS);
    if (keys === null) return undefined;
    const watches: string[] = [];
    for (const [session, { connection, commands }] of this.#watches) {
      // The flag `d` is the only sign that a watched key was written, perhaps with the same value.
      const info = await this.#expect(connection, { name: 'CLIENT', args: ['INFO'] });
      watches.push(`${session} ${commands.map(fingerprintOf)} ${/ flags=\w*d/.test(String(info))}`);
    }
    return JSON.stringify([
      String(keys),
      [...this.#translator.loadedScripts].sort(),
      watches.sort(),
      this.waiters.fingerprint(),
      [...this.#endings].sort(),
    ]);
  }

  async #run(command: RawCommand): Promise<Reply> {
    const translation = await this.#translator.translate(command);
    const { commands, read } = translation;
    let value: unknown;
    if (commands.length === 1) {
      value = read([valueOrError(await this.#send(this.#main, commands[0]))]);
    } else {
      const replies = valueOrError(await this.#sendTransaction(this.#main, [translation]));
      value = Array.isArray(replies) ? replies[0] : replies;
    }
    const reply = value instanceof Error ? { error: value } : { value };
    this.onCommand?.(command, reply);
    return reply;
  }

  async #sendTransaction(connection: Redis, translations: Translation[]): Promise<Reply> {
    const commands = [
      { name: 'MULTI', args: [] },
      ...translations.flatMap((translation) => translation.commands),
      { name: 'EXEC', args: [] },
    ];
    connection.stream.cork(); // All the commands go into one packet.
    const sent = commands.map((command) => this.#send(connection, command));
    connection.stream.uncork();
    const reply = (await Promise.all(sent)).at(-1)!;
    const replies = valueOrError(reply);
    if (!Array.isArray(replies)) return reply;

    // One script's refusal must not keep the keys of the later commands from being noted.
    const results = await Promise.all(
      translations.map(async (each) => each.read(replies.splice(0, each.commands.length))),
    );
    return { value: results };
  }

  /** Returns the keys that are left. */
  async #deleteOwnKeys(): Promise<Buffer[]> {
    const keys = this.#translator.ownKeys;
    this.#translator.reset();
    this.#main.stream.cork();
    const replies = Promise.all([
      keys.length > 0 && this.#main.call('DEL', keys),
      this.#main.keysBuffer('*'),
    ]);
    this.#main.stream.uncork();
    const [, left] = await replies;
    return left;
  }

  get #needsSweep(): boolean {
    return this.scheduler.clock.nowMs() !== this.#sweptAtMs;
  }

  async #sweep(): Promise<void> {
    this.#sweptAtMs = this.scheduler.clock.nowMs();
    const command = removeExpired(this.#sweptAtMs, this.#translator.ownKeys);
    this.#translator.noteKeys([], (await this.#expect(this.#main, command)) as Buffer[]);
  }

  async #watch(session: string, command: RawCommand): Promise<Reply> {
    const watch = this.#watches.get(session) ?? {
      connection: this.#spare.pop() ?? (await this.#connections.open()),
      commands: [],
    };
    this.#watches.set(session, watch);
    watch.commands.push(command);
    return this.#send(watch.connection, command);
  }

  /** Returns the connection that watched, for the EXEC or UNWATCH that ends it on the server. */
  #endWatch(session: string): Redis | undefined {
    const connection = this.#watches.get(session)?.connection;
    this.#watches.delete(session);
    if (connection) this.#spare.push(connection);
    return connection;
  }

  /** Only Redis's own errors are replies. A client must never get to catch a real network error. */
  async #send(connection: Redis, { name, args }: RawCommand): Promise<Reply> {
    if (this.#isClosed) throw new RaceError('The search is over, so Redis takes no more commands.');
    try {
      return { value: await connection.callBuffer(name, args) };
    } catch (error) {
      if ((error as Error).name === 'ReplyError') return { error };
      throw this.#failure(error);
    }
  }

  async #expect(connection: Redis, command: RawCommand): Promise<unknown> {
    const reply = await this.#send(connection, command);
    if ('error' in reply) throw this.#failure(reply.error);
    return reply.value;
  }

  #failure(error: unknown): Error {
    return this.scheduler.refuse(`Redis at ${this.address.host} failed in mid-search: ${error}`);
  }
}

function valueOrError(reply: Reply): unknown {
  return 'value' in reply ? reply.value : reply.error;
}

function closedReply(): Reply {
  return { error: new Error(CONNECTION_IS_CLOSED) };
}
