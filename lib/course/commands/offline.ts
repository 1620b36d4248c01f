// `npm run offline` downloads the servers and the maintainers' tools. By the time it runs, the
// set-up has already installed the npm and Python packages.
import {
  INSTALLED_BY_DEFAULT,
  locateProgram,
  preparePrograms,
  type Program,
  PROGRAM_NAMES,
} from '../../real/servers/programs';
import { command, setUp } from './command.mjs';

const HELP = `npm run offline -- [PROGRAM…] [--json]

Fetches everything that the course needs, so that it works without a network.

  PROGRAM  only these: ${PROGRAM_NAMES.join(', ')}
           (ZooKeeper is optional, and only looked for. kube-apiserver is a large
           download that only lesson 21 needs, so it is fetched only if you name it.)
  --json   prints {"missing": {PROGRAM: what to do}}, and exits with 0

Exit code: 0 if everything is there, 1 if not.`;

async function download({ json }: { json?: true }, positionals: string[]): Promise<void> {
  const programs = positionals.length > 0 ? positionals.map(programNamed) : INSTALLED_BY_DEFAULT;
  const missing: Partial<Record<Program | 'linters', string>> = {};
  for (const program of programs) {
    const [advice] = await preparePrograms([program]);
    if (advice) missing[program] = advice;
    if (json) continue;
    console.log(advice ? `✗ ${advice}` : `✓ ${program}: ${locateProgram(program)?.path}`);
  }
  if (positionals.length === 0 && !setUp('--tools')) {
    missing.linters = "The maintainers' tools couldn't be installed. Only `npm test` needs them.";
    if (!json) console.log(`✗ ${missing.linters}`);
  }
  if (json) console.log(JSON.stringify({ missing }));
  else if (Object.keys(missing).length > 0) process.exitCode = 1;
}

function programNamed(name: string): Program {
  const program = PROGRAM_NAMES.find((known) => known === name.toLowerCase());
  if (program) return program;
  throw new Error(`There's no program ${JSON.stringify(name)}, only ${PROGRAM_NAMES.join(', ')}.`);
}

void command({ help: HELP, options: { json: 'boolean' }, accepts: 'words', run: download });
