// What the commands that run without a compiled lib have in common.
import { spawn, spawnSync } from 'node:child_process';

/** Ends with an error's message in place of its stack. @param {() => unknown} main */
export async function runCommand(main) {
  try {
    await main();
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
  }
}

/**
 * Gives the terminal to a program, and ends when it does.
 *
 * @param {string} program @param {string[]} args @param {import('node:child_process').SpawnOptions} [options]
 */
export function handOver(program, args, options) {
  const child = spawn(program, args, { stdio: 'inherit', ...options });
  process.on('SIGINT', () => {}); // Ctrl-C reaches the child, too
  process.on('SIGTERM', () => child.kill());
  child.on('exit', (code) => process.exit(code ?? 1));
}

/** Installs and compiles what's missing. @param {string[]} flags of run.mjs */
export function setUp(...flags) {
  const args = ['lib/course/run.mjs', ...flags, 'true'];
  if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0) process.exit(1);
}
