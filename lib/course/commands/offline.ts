// `npm run offline` downloads the servers and the maintainers' tools. By the time it runs, the
// set-up has already installed the npm and Python packages.
import {
  downloadFailures,
  howToGet,
  INSTALLED_BY_DEFAULT,
  locateProgram,
  NEVER_DOWNLOADED,
  preparePrograms,
  type Program,
  PROGRAM_NAMES,
  whyRedisIsTooOld,
} from '../../real/servers/programs';
import { findSharedInstallation } from '../setup/shared.mjs';
import { command, exitOnSignals, setUp } from './command.mjs';

const HELP = `npm run offline -- [PROGRAM…] [--json]

Fetches everything that the course needs, so that it works without a network, and lists
the programs that you have to install yourself on this platform.

  PROGRAM  only these: ${PROGRAM_NAMES.join(', ')}
           (ZooKeeper is optional, and only looked for. kube-apiserver is a large
           download that only lesson 21 needs, so it is fetched only if you name it.)
  --json   prints {"missing": {PROGRAM: what to do}}, and exits with 0

Exit code: 1 if a download fails or a program that you named is missing, and otherwise 0.`;

async function download({ json }: { json?: true }, positionals: string[]): Promise<void> {
  const programs = positionals.length > 0 ? positionals.map(programNamed) : INSTALLED_BY_DEFAULT;
  const missing: Partial<Record<Program | 'linters', string>> = {};
  for (const program of programs) {
    const [advice] = await preparePrograms([program]);
    if (advice) missing[program] = advice;
    if (json) continue;
    console.log(advice ? `✗ ${advice}` : `✓ ${program}: ${locateProgram(program)?.path}`);
    const tooOld = program === 'redis' && whyRedisIsTooOld();
    if (tooOld) console.log(`  ${tooOld}`);
    const failure = (advice || tooOld) && downloadFailures.get(program);
    if (failure) console.log(`  The download failed with this error: ${failure}.`);
  }
  if (positionals.length === 0 && !findSharedInstallation() && !(await setUp('--tools'))) {
    missing.linters = "The maintainers' tools couldn't be installed. Only `npm test` needs them.";
    if (!json) console.log(`✗ ${missing.linters}`);
  }
  if (positionals.length === 0 && !json) listSystemPrograms();
  if (json) console.log(JSON.stringify({ missing }));
  else if (Object.keys(missing).length > 0) process.exitCode = 1;
}

/** Prints the programs that can't be downloaded here. The lessons run without them, so none is a failure. */
function listSystemPrograms(): void {
  const left: string[] = [];
  for (const program of NEVER_DOWNLOADED) {
    const found = locateProgram(program);
    if (found) console.log(`✓ ${program}: ${found.path}`);
    else left.push(`- ${howToGet(program)}`);
  }
  if (left.length === 0) return;
  console.log(
    "\nThe course can't download the following programs on this platform. Without them, the cells\nthat need them show recorded results.",
  );
  console.log(left.join('\n'));
}

function programNamed(name: string): Program {
  const program = PROGRAM_NAMES.find((known) => known === name.toLowerCase());
  if (program) return program;
  throw new Error(`There's no program ${JSON.stringify(name)}, only ${PROGRAM_NAMES.join(', ')}.`);
}

exitOnSignals(); // A server's installer is ended on 'exit'.
void command({ help: HELP, options: { json: 'boolean' }, accepts: 'words', run: download });
