// Decides what the server is sent for each command of a client, and reads the client's reply from
// the server's. Along the way it notes which keys and scripts belong to the current run.
import { annotateLuaError } from '../core/invisible';
import type { Reply, Scheduler } from '../core/resource';
import { type Argument, Catalogue, isScript, type RawCommand, sha1 } from './commands';
import { findExisting, parkKeys } from './keys';
import { whyUnsupported } from './unsupported';
import { DEPENDS_ON_TIME, type Envelope, wrapCommand, wrapScript } from './wrapper';

export interface Translation {
  /** If there are several commands, they have to run in one transaction. */
  commands: RawCommand[];
  /** Takes one reply for each command. An error, whether given or returned, is an `Error`. */
  read(replies: unknown[]): unknown;
}

/** Lua can pass about 8,000 arguments to a function, so a longer command can't be wrapped. */
const MAX_WRAPPED_ARGUMENTS = 3000;
/** These commands never remove their key or set an expiry, so a known key needs no wrapper. */
const ONLY_UPDATES = /^((IN|DE)CR(BY)?|H(M?SET|INCRBY)|[LR]PUSH|[SZ]ADD|ZINCRBY|APPEND)$/;
const UNKNOWN_SHA = '0'.repeat(40);

/** Rewrites commands so that they use the simulated time, and tracks the run's keys and scripts. */
export class Translator {
  readonly #catalogue: Catalogue;
  /** The wrapped source of each script that has compiled during the search, by its own hash. */
  readonly #wrapped = new Map<string, string>();
  /**
   * The hashes in the script cache as the run sees it. It starts empty, because the retry after
   * NOSCRIPT has races of its own. The real cache isn't flushed, since all databases share it.
   */
  readonly loadedScripts = new Set<string>();
  /**
   * The keys that the run has created and not removed, which are the only ones that race deletes.
   * A database that was empty can still be in use, as one that only holds locks often is.
   */
  readonly #ownKeys = new Map<string, Buffer>();

  constructor(
    private readonly scheduler: Scheduler,
    private readonly send: (command: RawCommand) => Promise<Reply>,
    ask: (command: RawCommand) => Promise<unknown>,
  ) {
    this.#catalogue = new Catalogue(ask);
  }

  get ownKeys(): Buffer[] {
    return [...this.#ownKeys.values()];
  }

  /** Forgets the keys and the scripts of the previous run. */
  reset(): void {
    this.loadedScripts.clear();
    this.#ownKeys.clear();
  }

  /** Records the keys that a command has created and removed. */
  noteKeys(created: Buffer[], removed: Buffer[]): void {
    for (const key of created) this.#ownKeys.set(idOf(key), key);
    for (const key of removed) this.#ownKeys.delete(idOf(key));
  }

  /** Returns the commands to send in place of a client's command, and how to read their replies. */
  async translate(command: RawCommand): Promise<Translation> {
    this.#check(command);
    // PING holds the command's place among the replies of a transaction.
    if ('reply' in command)
      return { commands: [{ name: 'PING', args: [] }], read: () => command.reply };
    const facts = await this.#catalogue.factsOf(command);
    if (!facts) return unchanged(command);
    const { name, args } = command;
    if (isScript(command))
      return this.#namingInvisible(command, await this.#translateScript(command));
    if (name === 'SCRIPT')
      return this.#namingInvisible(command, await this.#translateCacheCommand(command));
    if (!facts.flags.includes('write') && !DEPENDS_ON_TIME.includes(name))
      return unchanged(command);

    if (ONLY_UPDATES.test(name) && this.#ownKeys.has(idOf(args[0]))) return unchanged(command);

    const { keys } = facts;
    if (args.length > MAX_WRAPPED_ARGUMENTS || facts.flags.includes('noscript')) {
      return this.#surround(command, keys ?? args);
    }
    return this.#evaluate('EVAL', wrapCommand(command, keys));
  }

  #check(command: RawCommand): void {
    const reason = whyUnsupported(command);
    if (reason) throw this.scheduler.refuse(`onRedis doesn't support ${reason}.`);
    if (command.name === 'INFO' || /^(?!JSON\.).*\./.test(command.name)) {
      this.scheduler.warn(
        `The reply to ${command.name} may depend on the Redis server's own clock or statistics, ` +
          'which race does not simulate. Make sure that no client bases a decision on them.',
      );
    }
  }

  /** Names an invisible character in the script's error, and in a warning, because the client may catch the error. */
  #namingInvisible({ name, args }: RawCommand, { commands, read }: Translation): Translation {
    return {
      commands,
      read: (replies) => {
        const reply = read(replies);
        const found = annotateLuaError(reply, name, args);
        if (found && !found.isQuoted) this.scheduler.warn(found.note);
        return reply;
      },
    };
  }

  async #translateScript(command: RawCommand): Promise<Translation> {
    const { name, args } = command;
    const [first, keyCount, ...rest] = args;
    // Redis rejects a wrong number of keys without running the script.
    if (!/^\d+$/.test(String(keyCount)) || Number(keyCount) > rest.length) {
      return unchanged(command);
    }
    const byHash = name.startsWith('EVALSHA');
    const sha = byHash ? String(first).toLowerCase() : await this.#load(String(first));
    if (!this.loadedScripts.has(sha)) {
      return unchanged(byHash ? { name, args: [UNKNOWN_SHA, keyCount, ...rest] } : command);
    }
    return this.#evaluate(name.replace('SHA', ''), [this.#wrapped.get(sha)!, keyCount, ...rest]);
  }

  async #translateCacheCommand(command: RawCommand): Promise<Translation> {
    const [subcommand, ...rest] = command.args.map(String);
    if (/^LOAD$/i.test(subcommand)) await this.#load(rest[0]);
    if (!/^EXISTS$/i.test(subcommand)) return unchanged(command);
    const hashes = rest.map((sha) =>
      this.loadedScripts.has(sha.toLowerCase()) ? sha : UNKNOWN_SHA,
    );
    return unchanged({ name: 'SCRIPT', args: [subcommand, ...hashes] });
  }

  /** Adds a script to the run's cache, unless Redis can't compile it, and returns its hash. */
  async #load(lua: string): Promise<string> {
    const sha = sha1(lua);
    if (!this.#wrapped.has(sha)) {
      const reply = await this.send({ name: 'SCRIPT', args: ['LOAD', lua] });
      if ('error' in reply) {
        if (/compiling script|shebang/.test(String(reply.error))) return sha;
        throw this.scheduler.refuse(`onRedis needs SCRIPT LOAD, which failed: ${reply.error}`);
      }
      this.#wrapped.set(sha, wrapScript(lua, sha));
    }
    this.loadedScripts.add(sha);
    return sha;
  }

  #evaluate(name: string, args: Argument[]): Translation {
    return {
      commands: [{ name, args: [...args, this.scheduler.clock.nowMs()] }],
      read: ([reply]) => {
        if (reply instanceof Error) return reply;
        const [created, removed, doubtfulCalls, result = null] = reply as Envelope;
        this.noteKeys(created, removed);
        for (const [called, ...words] of doubtfulCalls) {
          this.#check({ name: String(called), args: words });
        }
        return result;
      },
    };
  }

  /** Does the wrapper's bookkeeping with two scripts, for a command that Lua can't call. */
  #surround(command: RawCommand, keys: Argument[]): Translation {
    const nowMs = this.scheduler.clock.nowMs();
    return {
      commands: [findExisting(nowMs, keys), command, parkKeys(nowMs, keys)],
      read: (replies) => {
        const [before, result, after] = replies as [Buffer[], unknown, Buffer[]];
        this.noteKeys(without(after, before), without(before, after));
        return result;
      },
    };
  }
}

/** A key is a sequence of bytes, which need not be valid UTF-8. */
function idOf(key: Argument): string {
  return (Buffer.isBuffer(key) ? key : Buffer.from(String(key))).toString('latin1');
}

function unchanged(command: RawCommand): Translation {
  return { commands: [command], read: ([reply]) => reply };
}

function without(keys: Buffer[], others: Buffer[]): Buffer[] {
  const names = new Set(others.map((key) => idOf(key)));
  return keys.filter((key) => !names.has(idOf(key)));
}
