// Undocumented: This file relies on ioredis's `scriptsSet`, and recipes/redis-lock.ts on changing
// `autoResendUnfulfilledCommands` while ioredis reconnects.
import type { Command, Redis, RedisOptions } from 'ioredis';
import { ConnectionLost } from '../core/faults';
import type { Reply, Request, Scheduler } from '../core/resource';
import { parseBlockingPop } from './blocking';
import {
  changedNothing,
  describeCommand,
  describeReply,
  fingerprintOf,
  isRejection,
  isScript,
  type RawCommand,
} from './commands';
import type { Driver } from './connections';
import {
  describeIgnoredOptions,
  findUnsupportedOption,
  type Recovery,
  recoveryOf,
} from './options';
import { CONNECTION_IS_CLOSED, type RedisServer } from './server';

/** What all the ioredis clients of one simulated process have in common. */
export interface Process {
  driver: Driver;
  server: RedisServer;
  scheduler: Scheduler;
  submit(request: Request): void;
  /** Returns the name of a new session, which is the same whenever the run is repeated. */
  openSession(): string;
  /** Properties and the set-up aren't scheduled, so nothing could end their wait in a pop. */
  isScheduled: boolean;
}

/** A connection as the client sees it. Its requests keep their order. */
interface Link {
  session: string;
  /** The commands that haven't been answered yet. */
  pending: Set<RawCommand>;
  /** Whether it has used WATCH or a blocking pop, for which the server has to know the session. */
  hasState: boolean;
}

/** The commands that `pipeline()` or `multi()` writes to the socket together. */
interface Batch {
  hasReply: boolean;
}

interface Transaction {
  queued: RawCommand[];
  /** It's missing for `multi({ pipeline: false })`, which sends the commands one at a time. */
  batch?: Batch;
}

/** Makes a real ioredis client without a socket. Its commands become requests for the scheduler. */
export class SimulatedClient {
  readonly redis: Redis;
  #link: Link;
  #batch?: Batch;
  /** Redis only queues the commands after MULTI, so they aren't steps of their own. */
  #transaction?: Transaction;
  #knownRecovery?: Recovery;
  /** The injected fault after which the client didn't reconnect. */
  #fatalFault?: ConnectionLost;
  /** Unlike a real connection's name, it survives a reconnect. */
  #connectionName: string;

  constructor(
    private readonly process: Process,
    private readonly options: RedisOptions,
    /** Only a duplicate can be closed, since the original may stand in for several real clients. */
    private readonly isDuplicate = false,
  ) {
    for (const warning of describeIgnoredOptions(options)) process.scheduler.warn(warning);
    this.#link = this.#openLink();
    this.#connectionName = options.connectionName ?? '';
    this.redis = Object.assign(new process.driver.default({ ...options, lazyConnect: true }), {
      status: 'ready',
      sendCommand: (command: Command) => {
        this.#accept(command);
        return command.promise;
      },
      duplicate: (more: RedisOptions = {}) => this.#duplicate(more),
      connect: async () => this.#connect(),
      disconnect: (reconnects = false) => this.#disconnect(reconnects),
    });
  }

  get #recovery(): Recovery {
    return (this.#knownRecovery ??= recoveryOf(this.redis.options));
  }

  #accept(command: Command): void {
    if (this.redis.status === 'end') {
      return command.reject(new Error(CONNECTION_IS_CLOSED, { cause: this.#fatalFault }));
    }
    const { commandTimeout } = this.options;
    if (typeof commandTimeout === 'number' && this.process.isScheduled) {
      command.setTimeout(commandTimeout);
    }
    const raw = this.#read(command);
    if (command.pipelineIndex === 0) this.#batch = { hasReply: false };
    const batch = command.pipelineIndex === undefined ? undefined : this.#batch;
    const transaction = this.#transaction;

    if (raw.name === 'QUIT') {
      command.resolve('OK');
      this.#end(this.isDuplicate);
    } else if (raw.name === 'MULTI') {
      this.#transaction ??= { queued: [], batch };
      command.resolve('OK');
    } else if (!transaction) this.#submit(command, raw, batch);
    else if (raw.name === 'EXEC' || raw.name === 'DISCARD') {
      this.#transaction = undefined;
      // The server hasn't seen the transaction, so DISCARD only has to end a WATCH.
      if (raw.name === 'EXEC') this.#submit(command, raw, batch, transaction);
      else this.#submit(command, { name: 'UNWATCH', args: [] }, batch);
    } else {
      transaction.queued.push(raw);
      command.resolve('QUEUED');
    }
  }

  #read(command: Command): RawCommand {
    let definedAs: string | undefined;
    if (command.name === 'evalsha') {
      // A script of `defineCommand` chooses between EVAL and EVALSHA when it's written to a socket.
      command.toWritable(this.redis);
      const scripts: Record<string, { lua: string }> = Reflect.get(this.redis, 'scriptsSet');
      definedAs = Object.keys(scripts).find((name) => scripts[name].lua === command.args[0]);
    }
    const raw = { name: command.name.toUpperCase(), args: command.args as RawCommand['args'] };
    this.process.server.scriptNames.learn(raw, definedAs);
    return raw.name === 'CLIENT' ? this.#answerNaming(raw) : raw;
  }

  /**
   * Answers CLIENT SETNAME and GETNAME, because all clients share one real connection, whose name
   * reserves the database. An invalid command still goes to the server, which rejects it.
   */
  #answerNaming(raw: RawCommand): RawCommand {
    const [subcommand, ...rest] = raw.args.map(String);
    if (/^GETNAME$/i.test(subcommand) && rest.length === 0) {
      return { ...raw, reply: this.#connectionName ? Buffer.from(this.#connectionName) : null };
    }
    if (!/^SETNAME$/i.test(subcommand) || rest.length !== 1 || /[^!-~]/.test(rest[0])) return raw;
    this.#connectionName = rest[0];
    return { ...raw, reply: Buffer.from('OK') };
  }

  #submit(command: Command, raw: RawCommand, batch?: Batch, transaction?: Transaction): void {
    const { server, scheduler } = this.process;
    const link = this.#link;
    const pop = parseBlockingPop(raw);
    link.pending.add(raw);
    if (pop || raw.name === 'WATCH') link.hasState = true;
    const isPiecemeal = transaction !== undefined && !transaction.batch;
    /** A delayed request stays on the connection that its client has given up. */
    let abandoned: string | undefined;
    const session = (): string => abandoned ?? link.session;
    const describe = (each: RawCommand): string => describeCommand(each, server.scriptNames);
    // ioredis aborts the rest of a pipeline once it has received any of the pipeline's replies.
    const isResent = (): boolean =>
      !isPiecemeal && !batch?.hasReply && this.#recovery === 'resends';

    this.process.submit({
      command: isScript(raw) ? 'EVAL' : raw.name,
      connection: link,
      send: async (answer) => {
        const reply = await (transaction
          ? server.transact(session(), transaction.queued)
          : server.execute(session(), raw));
        if (!pop || !isNull(reply)) answer(reply);
        else if (this.process.isScheduled) server.block(session(), pop, answer);
        else throw scheduler.refuse(describeUnscheduledPop(raw));
        if (!server.waiters.isEmpty) await server.waiters.serve();
      },
      deliver: (reply) => {
        link.pending.delete(raw);
        if (batch) batch.hasReply = true;
        if ('value' in reply) return command.resolve(reply.value);
        if (reply.error instanceof ConnectionLost) this.#recover(link, reply.error);
        command.reject(reply.error as Error);
      },
      dropConnection: () => {
        this.#reportUnexplored(isPiecemeal);
        return server.drop(session());
      },
      delay: () => {
        abandoned = link.session;
      },
      get isResent() {
        return isResent();
      },
      timeout:
        pop && Number.isFinite(pop.timeoutMs)
          ? { ms: pop.timeoutMs, expire: () => server.timeOut(session()) }
          : undefined,
      fingerprint: () =>
        `${link.hasState && session()} ${[raw, ...(transaction?.queued ?? [])].map(fingerprintOf)}`,
      describe: () =>
        transaction
          ? ['MULTI', ...transaction.queued.map(describe), 'EXEC'].join('; ')
          : describe(raw),
      describeReply,
      changedNothing: (reply) => changedNothing(raw, reply),
      isRejection: (value) => isRejection(raw, value),
    });
  }

  /** Continues on a new connection after a command has failed with an injected fault. */
  #recover(link: Link, fault: ConnectionLost): void {
    link.session = this.process.openSession();
    if (link.pending.size > 0) {
      this.process.scheduler.warn(
        'A Redis connection broke while several commands were waiting for replies. A real client ' +
          'can lose them all at once, which race only tries if faults.lost allows one for each.',
      );
    }
    if (this.#recovery !== 'gives up') return;
    this.#fatalFault = fault;
    this.#end(true);
  }

  /** Says so if a real client could react to a broken connection in a way that race doesn't try. */
  #reportUnexplored(isPiecemeal: boolean): void {
    const { scheduler } = this.process;
    if (isPiecemeal && this.#recovery !== 'gives up') {
      scheduler.reportGap(
        'If the connection breaks during multi({ pipeline: false }), ioredis sends the remaining ' +
          'commands outside the transaction, which race does not simulate. Use multi() instead.',
      );
    }
    if (this.#recovery === 'ignores' && this.options.commandTimeout === undefined) {
      scheduler.warn(
        'With autoResendUnfulfilledCommands: false, a real ioredis client waits forever for a lost ' +
          'reply, whereas race gave it an error. Set commandTimeout or maxRetriesPerRequest: 0.',
      );
    }
  }

  #openLink(): Link {
    return { session: this.process.openSession(), pending: new Set(), hasState: false };
  }

  #duplicate(more: RedisOptions): Redis {
    const problem = findUnsupportedOption(more);
    if (problem) throw this.process.scheduler.refuse(problem);
    return new SimulatedClient(this.process, { ...this.options, ...more }, true).redis;
  }

  #connect(): void {
    if (this.redis.status === 'ready') return;
    this.redis.status = 'ready';
    this.#fatalFault = undefined;
    for (const event of ['connect', 'ready']) queueMicrotask(() => this.redis.emit(event));
  }

  /** Closing is a step only if it interrupts a pop, which Redis may serve before it notices. */
  #disconnect(reconnects: boolean): void {
    const link = this.#link;
    if ([...link.pending].some(parseBlockingPop)) {
      this.#link = this.#openLink();
      this.process.submit({
        command: 'disconnect',
        send: async (answer) => {
          this.process.server.hangUp(link.session);
          answer({ value: undefined });
        },
        deliver: () => {},
        dropConnection: async () => this.process.server.hangUp(link.session),
        fingerprint: () => `${link.session} disconnect`,
        describe: () => 'disconnect()',
        describeReply: () => 'done',
      });
    }
    if (!reconnects) this.#end(this.isDuplicate);
  }

  #end(rejectsCommands: boolean): void {
    if (this.redis.status === 'end') return;
    if (rejectsCommands) this.redis.status = 'end';
    for (const event of ['close', 'end']) queueMicrotask(() => this.redis.emit(event));
  }
}

function isNull(reply: Reply): boolean {
  return 'value' in reply && reply.value === null;
}

function describeUnscheduledPop({ name }: RawCommand): string {
  return `${name} would block in a property or in the set-up, where no client can run. Use a command that doesn't block.`;
}
