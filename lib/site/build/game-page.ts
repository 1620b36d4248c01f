import { bundle } from './bundle';
import { frame } from './frame';
import type { OutputDirectory } from './output-directory';

const BODY = `<main>
<h1>Play the scheduler</h1>
<p>In this game you decide in which order two clients take their steps, and you try to corrupt the data that their lock is meant to protect.</p>
<section class="game sheet" tabindex="-1"></section>
<p>Lesson 03 explains <a href="notebooks/03-the-paused-holder.html">why a client cannot prevent the lost update by itself</a>, and lesson 04 shows <a href="notebooks/04-fencing-tokens.html">how fencing tokens protect the data</a>.</p>
</main>`;

/** Writes the game and the style sheet, which don't depend on any notebook. */
export async function writeGame(out: OutputDirectory): Promise<void> {
  const path = 'play.html';
  out.write(
    path,
    frame({ path, title: 'Play the scheduler', label: 'Game', script: 'play', body: BODY }),
  );
  await bundle(out, ['entries/play.ts', 'styles/site.css']);
}
