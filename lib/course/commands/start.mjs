// `npm start` opens the course in JupyterLab.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { command, fromCaller, handOver } from './command.mjs';
import { SHARED_RELEASE } from '../update/installation.mjs';

const HELP = `npm start                   installs what's missing, and opens the course in JupyterLab
npm start -- --no-browser   only prints the address
npm start -- --port N       uses that port instead of the first free one from 8888
npm start -- --folder DIR   shows the notebooks of another directory

Other options go to JupyterLab, and --help-all lists them.`;

await command({
  help: HELP,
  options: { folder: 'string', port: 'string' },
  accepts: 'anything',
  run({ folder, port }, args) {
    if (port !== undefined) args.unshift(`--port=${port}`);
    if (folder !== undefined) args.unshift(...optionsForFolder(folder));
    handOver('python', ['-m', 'jupyterlab', '--config=lib/course/jupyterlab/config.py', ...args]);
    if (args.some((arg) => /^(-h|--help|--help-all|--version)$/.test(arg))) return;
    if (existsSync(SHARED_RELEASE)) return; // `npm run share` has already built the pages.
    // Some lessons show the game, which is one of the pages. They are built in the background, so
    // that JupyterLab doesn't have to wait for them.
    const pages = spawn('nice', [process.execPath, 'lib/dist/course/commands/site.js'], {
      stdio: ['ignore', 'ignore', 'inherit'], // Its advice is only meant for `npm run site`.
    });
    process.on('exit', () => pages.kill());
  },
});

/** Returns JupyterLab's options for showing another directory. @param {string} name */
function optionsForFolder(name) {
  if (!name) throw new Error(`--folder needs the name of a directory.\n\n${HELP}`);
  const folder = fromCaller(name);
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new Error(`--folder names ${folder}, which isn't a directory.`);
  }
  if (!['lib', '../lib'].some((lib) => existsSync(join(folder, lib, 'index.ts')))) {
    console.error(
      `Notebooks directly in ${folder} can't import '../lib'. To run them, copy that directory into ${resolve('.')}.`,
    );
  }
  // The course's layout would hide the file browser behind a Course panel that this folder may lack.
  const layout = createHash('sha256').update(folder).digest('hex').slice(0, 16);
  // This is only a default, because JupyterLab refuses an option that the user also passes.
  const { env } = process;
  env.JUPYTERLAB_WORKSPACES_DIR ||= join(env.JUPYTER_CONFIG_DIR ?? '', 'lab/folders', layout);
  return [`--ServerApp.root_dir=${folder}`];
}
