// Starts one of the benchmarks.
import { spawn } from 'node:child_process';

const HELP = `npm run bench            compares our kernel with plain tslab (also: -- kernel)
npm run bench -- grade   grades a class at once and one by one
npm run bench -- race    compares race with fast-check's scheduler and with bare requests

  --rounds N   how often to measure`;

const BENCHMARKS = new Map([
  ['kernel', ['python', 'lib/kernel/test/bench.py']],
  ['grade', [process.execPath, 'lib/dist/grade/runner/bench.js']],
  ['race', [process.execPath, 'lib/dist/race/bench.js']],
]);

function main(args: string[]): void {
  // A known name comes first, since another word may be an option's value.
  const named = args.find((arg) => BENCHMARKS.has(arg)) ?? args.find((arg) => /^[a-z]/i.test(arg));
  if (!named && args.includes('--help')) return console.log(HELP);
  const name = named ?? 'kernel';
  if (name === 'explore' || name === 'importer' || args.includes('--long')) {
    return refuse(`That belongs to an earlier release: npm run legacy -- bench ${args.join(' ')}`);
  }
  const [program, file] = BENCHMARKS.get(name) ?? [];
  if (!program) return refuse(`There's no benchmark "${name}".\n\n${HELP}`);

  const child = spawn(program, [file, ...args.filter((arg) => arg !== name)], { stdio: 'inherit' });
  process.on('SIGINT', () => {}); // Ctrl-C reaches the benchmark too, which cleans up first
  process.on('SIGTERM', () => child.kill());
  child.on('exit', (code) => process.exit(code ?? 1));
}

function refuse(message: string): void {
  console.error(message);
  process.exitCode = 2;
}

main(process.argv.slice(2));
