// The commands that clients send: what they are, what the server says about them, and how a trace
// shows them.
import { createHash } from 'node:crypto';
import { isUtf8 } from 'node:buffer';
import { formatValue, shorten } from '../core/format';
import type { Reply } from '../core/resource';

export type Argument = string | number | Buffer;

export interface RawCommand {
  /** The name is in capitals, so ioredis doesn't transform arguments and replies a second time. */
  name: string;
  args: Argument[];
  /** The reply to a command that race answers in place of the server. */
  reply?: Buffer | null;
}

/** Common commands that never write. Any other command may have written the keys that it names. */
export const ONLY_READS =
  /^([MH]?GET|HMGET|HGETALL|H?EXISTS|P?TTL|TYPE|(UN)?WATCH|(STR|[HLX])LEN|[LXZ]RANGE|[SZ]CARD|SMEMBERS|SISMEMBER|ZSCORE|CLIENT)$/;
const POP = /^B?([LR]POP|RPOPLPUSH|LMOVE)$/;

/** Whether a command only read, or was a pop that found nothing. A script may always have written. */
export function changedNothing({ name }: RawCommand, reply: Reply): boolean {
  return ONLY_READS.test(name) || (POP.test(name) && 'value' in reply && reply.value === null);
}

/** Returns whether a command runs a Lua script. */
export function isScript({ name }: RawCommand): boolean {
  return name.startsWith('EVAL');
}

/** Whether Redis declined a conditional write: SET with NX or XX, SETNX, or EXEC after WATCH. */
export function isRejection({ name, args }: RawCommand, reply: unknown): boolean {
  if (name === 'SETNX') return reply === 0;
  // With the option GET, null only means that the key had no value before.
  const returnsOldValue = args.slice(2).some((arg) => /^GET$/i.test(String(arg)));
  return reply === null && (name === 'EXEC' || (name === 'SET' && !returnsOldValue));
}

/** Returns a text that is equal for two commands only if they have the same bytes. */
export function fingerprintOf({ name, args, reply }: RawCommand): string {
  const hash = createHash('sha1').update(name);
  for (const arg of reply ? [...args, reply] : args) {
    const bytes = typeof arg === 'number' ? String(arg) : arg;
    hash.update(` ${Buffer.byteLength(bytes)} `).update(bytes);
  }
  return hash.digest('base64');
}

/** Returns the hash by which Redis identifies a script. */
export function sha1(text: string): string {
  return createHash('sha1').update(text).digest('hex');
}

/** One entry of the reply to COMMAND INFO. */
type Entry = [
  name: string,
  arity: number,
  flags: string[],
  firstKey: number,
  lastKey: number,
  keyStep: number,
  categories: unknown,
  tips: unknown,
  keySpecifications: unknown,
  subcommands: Entry[],
];

export interface CommandFacts {
  flags: string[];
  /** The arguments that are keys, unless their positions depend on the other arguments. */
  keys?: Argument[];
}

/**
 * Asks the server about its commands, so that new commands and those of modules need no list here.
 */
export class Catalogue {
  readonly #entries = new Map<string, Entry | null>();

  constructor(private readonly ask: (command: RawCommand) => Promise<unknown>) {}

  /** Returns undefined if Redis will reject the command for its name or its number of arguments. */
  async factsOf({ name, args }: RawCommand): Promise<CommandFacts | undefined> {
    if (!this.#entries.has(name)) {
      const reply = await this.ask({ name: 'COMMAND', args: ['INFO', name] });
      this.#entries.set(name, (decodeReply(reply) as (Entry | null)[])[0]);
    }
    let entry = this.#entries.get(name);
    const subcommands = entry?.[9] ?? [];
    if (subcommands.length > 0) {
      const fullName = `${name}|${args[0]}`.toLowerCase();
      entry = subcommands.find(([each]) => each === fullName);
    }
    if (!entry) return undefined;

    // Redis counts the name as an argument, and a negative arity is a minimum.
    const [, arity, flags, firstKey, lastKey, keyStep] = entry;
    const length = args.length + 1;
    if (arity < 0 ? length < -arity : length !== arity) return undefined;
    if (firstKey === 0 || flags.includes('movablekeys')) return { flags };
    const range = args.slice(firstKey - 1, lastKey < 0 ? length + lastKey : lastKey);
    return { flags, keys: range.filter((_, index) => index % keyStep === 0) };
  }
}

/** A comment on the first line of a script, or on the line after its `#!lua` header. */
const TITLE = /^(?:#!.*)?\s*--(?!\[=*\[)[- \t]*(\w.*)/;
const MAX_TITLE_LENGTH = 40;

/**
 * The readable names of scripts. They are kept for the whole search, so that an EVALSHA can be
 * named even if its run hasn't sent the script's source yet.
 */
export class ScriptNames {
  readonly #bySha = new Map<string, string>();

  /**
   * Remembers the name of the script that a command loads or runs, if it has one.
   *
   * @param definedAs the name that the client gave the script with `defineCommand`
   */
  learn({ name, args }: RawCommand, definedAs?: string): void {
    const isLoad = name === 'SCRIPT' && /^LOAD$/i.test(String(args[0]));
    if (!isLoad && name !== 'EVAL' && name !== 'EVAL_RO') return;
    const lua = String(args[isLoad ? 1 : 0]);
    const title = definedAs ?? TITLE.exec(lua)?.[1].trim();
    if (!title) return;
    const sha = sha1(lua);
    if (definedAs || !this.#bySha.has(sha)) this.#bySha.set(sha, shorten(title, MAX_TITLE_LENGTH));
  }

  /** A script without a name is shown by the start of its hash, which EVAL and EVALSHA share. */
  nameOf(sha: string): string {
    return this.#bySha.get(sha.toLowerCase()) ?? sha.slice(0, 4);
  }
}

/** Returns a command as a trace shows it, with a script's name in place of its source. */
export function describeCommand(command: RawCommand, names: ScriptNames): string {
  const { name, args } = command;
  const words = args.map(decodeArgument);
  if (isScript(command)) {
    const sha = name.startsWith('EVALSHA') ? words[0] : sha1(String(args[0]));
    words[0] = `‹script ${names.nameOf(sha ?? '')}›`;
  }
  return [name, ...words].join(' ');
}

/** Returns a reply as a trace shows it. */
export function describeReply(value: unknown): string {
  return formatValue(decodeReply(value));
}

function decodeArgument(arg: RawCommand['args'][number]): string {
  return Buffer.isBuffer(arg) && !isUtf8(arg) ? `‹${arg.length} bytes›` : String(arg);
}

/** Turns the buffers in a reply into strings. */
function decodeReply(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(decodeReply);
  return Buffer.isBuffer(value) ? value.toString() : value;
}
