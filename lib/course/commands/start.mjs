import { spawn } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { handOver, runCommand } from './command.mjs';

const HELP = `npm start                   installs what's missing, and opens the course in JupyterLab
npm start -- --no-browser   only prints the address
npm start -- --port N       listens there, not on the first free port from 8888 on
npm start -- --folder DIR   shows the notebooks of another directory

Other options go to JupyterLab, and --help-all lists them.`;

await runCommand(() => {
  const args = process.argv.slice(2).flatMap((arg) => arg.split(/(?<=^--folder)=/));
  if (args.includes('--help') || args.includes('-h')) return console.log(HELP);
  const at = args.indexOf('--folder');
  if (at >= 0) args.splice(at, 2, ...optionsForFolder(args[at + 1]));
  handOver('python', ['-m', 'jupyterlab', '--config=lib/course/jupyterlab/config.py', ...args]);
  if (args.includes('--help-all') || args.includes('--version')) return;
  // Lessons show the game, which is one of the pages. JupyterLab needn't wait for them.
  const pages = spawn('nice', [process.execPath, 'lib/dist/course/commands/site.js'], {
    stdio: 'inherit',
  });
  process.on('exit', () => pages.kill());
});

/** @param {string | undefined} name */
function optionsForFolder(name) {
  if (!name) throw new Error(`--folder takes a directory.\n\n${HELP}`);
  const folder = resolve(process.env.INIT_CWD ?? '', name);
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new Error(`--folder names ${folder}, which isn't a directory.`);
  }
  if (!['lib', '../lib'].some((lib) => existsSync(join(folder, lib, 'index.ts')))) {
    console.error(
      `Notebooks directly in ${folder} can't import '../lib'. To run them, copy that directory into ${resolve('.')}.`,
    );
  }
  const isCourse = existsSync(join(folder, 'notebooks/00-start-here.ipynb'));
  return [`--ServerApp.root_dir=${folder}`, ...(isCourse ? [] : ['--LabApp.default_url=/lab'])];
}
