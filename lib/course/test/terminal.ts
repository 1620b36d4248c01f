// What a learner types in a whole course.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { freePort } from '../../real/servers/server';
import type { Directory } from './scratch';

type Api = (path: string, request?: RequestInit) => Promise<string>;

/** Starts JupyterLab with an npm script, lends its REST API, and ends it as Ctrl-C does. */
export async function withJupyterLab(
  course: Directory,
  [script, ...args]: string[],
  use: (api: Api) => Promise<void>,
) {
  // Jupyter chooses a port before it binds it, so two that start together could choose the same.
  const env = { ...course.env, JUPYTER_PORT: String(await freePort()) };
  const started = start({ path: course.path, env }, ['run', script, '--', ...args, '--no-browser']);
  try {
    const [, origin, token] = await started.prints(/(http:\/\/127\.0\.0\.1:\d+)\S*token=(\w+)\s/);
    await untilListening(origin);
    await use(async (path, request) => {
      const headers = { authorization: `token ${token}` };
      return (await fetch(`${origin}/api/${path}`, { headers, ...request })).text();
    });
  } finally {
    await started.end('SIGINT');
  }
}

/** Runs npm in a process group of its own, as a terminal does. */
export function start({ path, env }: Pick<Directory, 'path' | 'env'>, args: string[]) {
  const npm = spawn('npm', args, { cwd: path, env, detached: true });
  const closed = once(npm, 'close');
  return {
    prints: (pattern: RegExp) =>
      new Promise<string[]>((found, fail) => {
        let log = '';
        const onOutput = (chunk: Buffer) => {
          log += chunk;
          const match = pattern.exec(log);
          if (match) found(match);
        };
        npm.stdout.on('data', onOutput);
        npm.stderr.on('data', onOutput);
        closed.then(() => fail(new Error(`npm ${args.join(' ')} ended:\n${log}`)));
      }),
    async end(signal: NodeJS.Signals) {
      if (npm.exitCode === null) process.kill(-npm.pid!, signal);
      await closed;
    },
  };
}

/** Of each line that `grade --json` prints. */
export function scores(output: string): string[] {
  const grades = output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return grades.map(({ points, of }) => `${points}/${of}`);
}

/** Jupyter prints its address a few milliseconds before it binds the port. */
export async function untilListening(address: string) {
  const signal = AbortSignal.timeout(60_000);
  for (;;) {
    try {
      await (await fetch(new URL('/api', address), { signal })).text();
      return;
    } catch (error: any) {
      if (error.cause?.code !== 'ECONNREFUSED') throw error;
    }
  }
}
