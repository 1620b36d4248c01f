import { createHmac, randomUUID, timingSafeEqual } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Publisher, Reply, Router } from 'zeromq';
import type { CommMessage, Header, Output, Request } from './messages';

export type SendReply = (content: object) => void;
type OnMessage = (message: Request | CommMessage, reply: SendReply) => void;

/** The send queue is unlimited, so no output is dropped. After closing, it gets one second to drain. */
const OPTIONS = { sendHighWaterMark: 0, linger: 1_000 };
const DELIMITER = '<IDS|MSG>';
/** The header, parent header, metadata and content are signed. Any binary buffers after them are not. */
const SIGNED_FRAMES = 4;
const STREAM_FLUSH_MS = 20;

/** Python's names for hash functions, where Node has a different one. */
const HASH_NAMES: Record<string, string> = { blake2b: 'blake2b512', blake2s: 'blake2s256' };

/** The settings in the connection file that Jupyter writes for a kernel. */
interface Connection {
  transport: string;
  ip: string;
  [port: `${string}_port`]: number;
  /** The key that signs messages. If it is empty, messages are not signed. */
  key: string;
  /** Node's name for the hash function in the file's `signature_scheme`. */
  hash: string;
}

/**
 * Reads a connection file, and returns its settings.
 *
 * @throws if Node can't sign messages with the file's `signature_scheme`
 */
export function readConnectionFile(file: string): Connection {
  const { signature_scheme: scheme = 'hmac-sha256', ...settings } = JSON.parse(
    readFileSync(file, 'utf8'),
  );
  const [, name = ''] = /^hmac-(.+)/.exec(scheme) ?? [];
  const hash = HASH_NAMES[name] ?? name.replace('_', '-');
  try {
    if (settings.key) createHmac(hash, settings.key).digest();
  } catch {
    throw new Error(
      `The kernel can't sign messages with the signature_scheme "${scheme}". Set Jupyter's Session.signature_scheme to "hmac-sha256".`,
    );
  }
  return { ...settings, hash };
}

/** Sends and receives Jupyter's signed messages on the five sockets of a kernel. */
export class Sockets {
  readonly #sockets = {
    shell: new Router(OPTIONS),
    control: new Router(OPTIONS),
    iopub: new Publisher(OPTIONS),
    stdin: new Router(),
    hb: new Reply(),
  };
  readonly #session = randomUUID();
  #sent: Promise<unknown> = Promise.resolve();
  #pendingStream: { parent: Header; content: { name: string; text: string } } | undefined;

  constructor(private readonly connection: Connection) {}

  /** Starts listening. `onControl` receives the urgent requests, such as an interrupt. */
  async open(onShell: OnMessage, onControl: OnMessage): Promise<void> {
    const { transport, ip } = this.connection;
    for (const [name, socket] of Object.entries(this.#sockets)) {
      const separator = transport === 'ipc' ? '-' : ':';
      await socket.bind(`${transport}://${ip}${separator}${this.connection[`${name}_port`]}`);
    }
    // Reading starts only now, because zeromq may fail to bind one socket while it reads another.
    const { shell, control, hb } = this.#sockets;
    void this.#read(shell, onShell);
    void this.#read(control, onControl);
    for await (const frames of hb) await hb.send(frames);
  }

  /**
   * Sends an output of the request `parent` to all clients. Consecutive writes to a stream are joined
   * into one message, because Jupyter drops messages when there are too many.
   */
  publish(parent: Header, { type, content }: Output): void {
    const last = this.#pendingStream;
    if (type !== 'stream') {
      this.#flushStream();
      this.#send(this.#sockets.iopub, [], parent, type, content);
    } else if (last?.parent === parent && last.content.name === content.name) {
      last.content.text += content.text;
    } else {
      this.#flushStream();
      this.#pendingStream = { parent, content };
      setTimeout(() => this.#flushStream(), STREAM_FLUSH_MS);
    }
  }

  /** Sends the remaining messages and closes the sockets. zeromq aborts a process that exits with open sockets. */
  async close(): Promise<void> {
    await this.#sent;
    for (const socket of Object.values(this.#sockets)) socket.close();
  }

  #flushStream(): void {
    const last = this.#pendingStream;
    this.#pendingStream = undefined;
    if (last) this.#send(this.#sockets.iopub, [], last.parent, 'stream', last.content);
  }

  async #read(socket: Router, onMessage: OnMessage): Promise<void> {
    for await (const frames of socket) {
      const at = frames.findIndex((frame) => frame.toString() === DELIMITER);
      const [signature, ...rest] = frames.slice(at + 1);
      const parts = rest.slice(0, SIGNED_FRAMES);
      if (parts.length < SIGNED_FRAMES) continue;
      const expected = Buffer.from(this.#sign(parts));
      if (expected.length !== signature.length || !timingSafeEqual(expected, signature)) continue;
      const [header, , metadata, content] = parts.map((part) => JSON.parse(part.toString()));
      const type = header.msg_type.replace('_request', '_reply');
      const sender = frames.slice(0, at);
      const reply = (body: object) => this.#send(socket, sender, header, type, body);
      onMessage({ header, metadata, content, receivedAtMs: performance.now() }, reply);
    }
  }

  #send(socket: Router | Publisher, to: Buffer[], parent: Header, type: string, content: object) {
    const header = {
      msg_id: randomUUID(),
      msg_type: type,
      session: this.#session,
      username: 'kernel',
      date: new Date().toISOString(),
      version: '5.3',
    };
    const parts = [header, parent, {}, content].map((part) => Buffer.from(JSON.stringify(part)));
    const frames = [...to, DELIMITER, this.#sign(parts), ...parts];
    // zeromq rejects a send while another is in progress, so sends are queued. A failed send is
    // ignored, because it means that no client is listening.
    this.#sent = this.#sent.then(() => socket.send(frames)).catch(() => {});
  }

  #sign(parts: Buffer[]): string {
    const { hash, key } = this.connection;
    if (!key) return '';
    const hmac = createHmac(hash, key);
    for (const part of parts) hmac.update(part);
    return hmac.digest('hex');
  }
}
