import { spawn, type ChildProcess } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { inheritedVariables } from './variables';

/** How to start a program. */
export interface ServerOptions {
  /** The server's name in messages. Starting a second server with the same name ends the first. */
  name: string;
  /** The program and its arguments. It runs in a new temporary directory. */
  command: string[];
  /** The line that the program prints when it is ready, or a probe to repeat until it succeeds. */
  ready: RegExp | (() => Promise<boolean>);
  env?: NodeJS.ProcessEnv;
  /** The signal that ends the program. Use `QUIT` if it has to clean up. The default is `KILL`. */
  endWith?: 'KILL' | 'QUIT';
}

/**
 * This script runs a program in a new temporary directory, and cleans up after it. Its `$0` is the
 * signal that ends the program, and its other arguments are the command.
 *
 * A watchdog in the background waits for file descriptor 3 to close. Only this Node process holds the
 * other end of that pipe, so the pipe closes when the process exits, even if it was killed. The
 * watchdog then resumes the program, because a frozen process can't handle a signal, and tells it to
 * end. It waits for up to ten seconds, because a program may be slow to clean up on a busy machine,
 * and then kills the program if necessary and removes the directory. It ignores SIGTERM, which
 * VS Code sends to all of a kernel's descendants.
 *
 * `exec` replaces the shell with the program, so the shell's process id is also the program's.
 */
const RUN_WITH_WATCHDOG = `
end_signal=$0
program_pid=$$

temporary_directory=$(mktemp -d "\${TMPDIR:-/tmp}/lease-lab-XXXXXX") || exit
cd "$temporary_directory" || exit
absolute_temporary_directory=$PWD

(
  trap '' TERM
  cat <&3
  kill -s CONT "$program_pid"
  kill -s "$end_signal" "$program_pid"
  for _ in 1 2 3 4 5 6 7 8 9 10; do sleep 1; kill -s 0 "$program_pid" || break; done
  kill -s KILL "$program_pid"
  rm -rf "$absolute_temporary_directory"
) >/dev/null 2>&1 &

exec "$@" 3<&-`;

/** The file descriptor of the pipe that the watchdog waits on. */
const WATCHDOG_PIPE = 3;
const START_TIMEOUT_MS = 60_000;
const running = new Map<string, Server>();

/** Starts a program, and returns it once it is ready. It ends when this process exits or is killed. */
export async function startServer(options: ServerOptions): Promise<Server> {
  const { name, command, ready, env, endWith = 'KILL' } = options;
  if (process.platform === 'win32') throw new Error(`${name} needs Linux or macOS, or WSL.`);
  await running.get(name)?.end();

  const child = spawn('sh', ['-c', RUN_WITH_WATCHDOG, endWith, ...command], {
    // The watchdog needs its own process group, so that it survives a signal to this one.
    detached: true,
    env: { ...inheritedVariables(), ...env },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const server = new Server(name, child);
  running.set(name, server);
  const timeout = setTimeout(START_TIMEOUT_MS, undefined, { ref: false });
  const isReady = ready instanceof RegExp ? server.line(ready) : server.poll(ready);
  if (await Promise.race([isReady, timeout])) return server;
  await server.end();
  throw new Error(
    `${name} didn't start. Its last output was:\n${server.lines.slice(-3).join('\n')}`,
  );
}

/**
 * Creates a directory that only this user can enter, and returns its path and a function that removes
 * it. It is the directory of an idle program, so a watchdog also removes it if this process is killed.
 */
export async function createPrivateDirectory(
  name: string,
): Promise<{ path: string; remove(): Promise<void> }> {
  const placeholder = await startServer({
    name: `The directory of ${name}`,
    command: ['sh', '-c', 'pwd; exec sleep 2000000000'],
    ready: /^\//,
  });
  return { path: (await placeholder.line(/^\//))!, remove: () => placeholder.end() };
}

/** A program that `startServer` has started. */
export class Server {
  /** The lines that the program has printed to stdout and stderr. */
  readonly lines: string[] = [];
  private readonly events = new EventEmitter().setMaxListeners(0);
  private readonly ended: Promise<unknown>;
  private isClosed = false;

  constructor(
    private readonly name: string,
    private readonly child: ChildProcess,
  ) {
    for (const input of [child.stdout!, child.stderr!]) {
      createInterface({ input }).on('line', (line) => {
        this.lines.push(line);
        this.events.emit('change');
      });
    }
    child.stdio[WATCHDOG_PIPE]!.on('error', () => {});
    this.ended = once(child, 'exit').then(() => this.triggerWatchdog());
    child.once('close', () => {
      this.isClosed = true;
      this.events.emit('change');
    });
  }

  /** Returns the first line that matches, waiting if necessary, or `undefined` if the program ends first. */
  async line(pattern: RegExp): Promise<string | undefined> {
    for (;;) {
      const found = this.lines.find((line) => pattern.test(line));
      if (found !== undefined || this.isClosed) return found;
      await once(this.events, 'change');
    }
  }

  /** Repeats a probe, and returns `true` when it succeeds or `false` if the program ends first. */
  async poll(probe: () => Promise<boolean>): Promise<boolean> {
    while (!this.isClosed) {
      if (await probe().catch(() => false)) return true;
      await setTimeout(50);
    }
    return false;
  }

  /** Resumes the program after a `SIGSTOP`. */
  resume(): void {
    this.child.kill('SIGCONT');
  }

  /** Ends the program immediately, as a crash would. Its directory is removed a second later. */
  async end(): Promise<void> {
    this.triggerWatchdog();
    await this.ended;
  }

  /** Returns the error to throw for a failed request: an explanation if the server has ended, or else `error`. */
  async explain(error: unknown): Promise<unknown> {
    // The connection breaks before the process exits, and on a busy machine the gap can be seconds.
    const isAlive = setTimeout(5_000, true, { ref: false });
    if (await Promise.race([this.ended, isAlive])) return error;
    return new Error(`${this.name} has ended. Run the cell that starts it again, then this one.`);
  }

  private triggerWatchdog(): void {
    this.child.stdio[WATCHDOG_PIPE]!.destroy();
  }
}

// Outgoing connections get ports above 32,000, so they can't take a lower port before its server starts.
const FIRST_PORT = 20_001;
const LAST_PORT = 65_535;
let nextPort = FIRST_PORT;

/** Returns an unused TCP port of 127.0.0.1. Each call returns a different port. */
export async function freePort(): Promise<number> {
  while (nextPort <= LAST_PORT) {
    const port = nextPort++;
    if (await tryToReserve(port)) return port;
  }
  throw new Error(
    `No port between ${FIRST_PORT} and ${LAST_PORT} is free. Shut down the kernels that you don't need, and restart this one.`,
  );
}

/**
 * Returns whether a TCP port is unused. If it is, the UDP port with the same number stays bound until
 * this process exits, so that no other process of the course, whoever runs it, chooses the same port.
 */
async function tryToReserve(port: number): Promise<boolean> {
  const probe = createServer();
  const reservation = createSocket('udp4').unref();
  try {
    await once(reservation.bind(port, '127.0.0.1'), 'listening');
    await once(probe.listen(port, '127.0.0.1'), 'listening');
    return true;
  } catch (error) {
    reservation.close();
    if (['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code!)) return false;
    throw error;
  } finally {
    probe.close();
  }
}
