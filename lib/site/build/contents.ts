import escape from 'lodash/escape';
import partition from 'lodash/partition';
import { beads } from '../client/draw/beads';
import { typeset } from '../client/draw/typeset';
import { GET_COURSE, type Page, UNSAVED_WARNING } from './frame';
import type { Notebook } from './notebook';

/** Returns the start page, which lists the core course and then the optional lessons. */
export function contentsPage(course: Notebook[]): Page {
  const [optional, core] = partition(course, ({ entry }) => entry.optional);
  const body = `<main class="contents">
${UNSAVED_WARNING}
${beads('AAPBBBA*')}
<h1>Lease Lab</h1>
<p>This course explains how distributed locks fail, and how fencing tokens and conditional writes protect your data when they do.</p>
<p>In most lessons you can edit the code and run it in your browser, and a little JavaScript is all that you need to know. If you have two hours, read the lessons whose numbers are <mark>highlighted</mark>. If you have only two minutes, <a href="play.html">play the scheduler</a>, a game in which you make two clients lose an update.</p>
<p class="bookmark"></p>
<div role="search"><input id="search" type="search" placeholder="Search the course" aria-label="Search the course"><div class="hits" aria-live="polite"></div></div>
<h2>Core course</h2>
<p class="aside">The symbols next to a title summarise a run from that lesson. A dot is a step of client A ${beads('A')} or client B ${beads('B')}, and a hatched bar ${beads('P')} is a pause. A cross ${beads('A!')} is a rejected request, a diamond ${beads('F')} is an event such as a restart, and a red ring ${beads('A*')} marks the step at which the run goes wrong.</p>
${core.map((notebook) => sectionHeading(notebook) + row(notebook)).join('\n')}
${optional.length > 0 ? OPTIONAL_HEADING : ''}
${optional.map(row).join('\n')}
<p class="aside">You can solve all four exercises on these pages and see your grade. Cells that need Redis, etcd, ZooKeeper, Kubernetes or several connections to PostgreSQL cannot run in a browser, so they show recorded results. To run those cells yourself, ${GET_COURSE}.<br>
<button data-download>Download all your work</button></p>
</main>`;
  return { path: 'index.html', title: 'Lease Lab', script: 'contents', body };
}

/** Returns the row of symbols that summarises a notebook's run, or '' if it has none. */
export const beadsOf = ({ entry }: Notebook): string => (entry.beads ? beads(entry.beads) : '');

const OPTIONAL_HEADING = `<h2>Optional lessons</h2>
<p>These lessons go deeper into individual topics. You can skip them and still complete the core course.</p>`;

function sectionHeading({ entry: { section } }: Notebook): string {
  if (!section) return '';
  return typeset(`<h3>${escape(section)}</h3>\n`);
}

function row(notebook: Notebook): string {
  const { name, title, kind, entry } = notebook;
  const number = entry.shortPath ? `<mark>${entry.number}</mark>` : entry.number;
  // An exercise has its number in its title.
  return typeset(`<a href="${name}.html" data-notebook="${name}"><span>${kind === 'lesson' ? number : ''}</span>
<span><span class="title">${escape(title)}</span> <span class="topic">${escape(entry.topic)} <b class="progress"></b></span></span> ${beadsOf(notebook)}</a>`);
}
