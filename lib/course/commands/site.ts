import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { OutputDirectory } from '../../site/build/output-directory';
import { writeGame } from '../../site/build/game-page';

const HELP = `npm run site                 writes the course as pages into lib/dist/pages
npm run site -- <directory>  writes them there, in place of older ones
npm run site -- --game       writes only the game`;

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: { help: { type: 'boolean', short: 'h' }, game: { type: 'boolean' } },
    allowPositionals: true,
  });
  if (values.help) return console.log(HELP);
  const named = positionals[0] || undefined;
  const isTaken = named !== undefined && existsSync(named) && readdirSync(named).length > 0;
  if (isTaken && !existsSync(join(named, 'play.html'))) {
    throw new Error(`${named} holds something else. Name a directory that's new or empty.`);
  }

  const out = new OutputDirectory(named ?? 'lib/dist/pages');
  // Lessons in JupyterLab show the game, so it comes first, before the rest is even loaded.
  await writeGame(out);
  if (values.game) return;
  const { writePages } = await import('../../site/build/write-pages');
  await writePages(out);
  out.removeOlderFiles();
  console.log(`The course is in ${relative('.', out.path)}, as pages.`);
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
