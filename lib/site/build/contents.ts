import escape from 'lodash/escape';
import partition from 'lodash/partition';
import type { ManifestEntry } from '../../manifest';
import { runOrdering } from '../../sim/account';
import { beads } from '../client/draw/beads';
import { drawRunOnPage } from '../client/draw/run';
import { typeset } from '../client/draw/typeset';
import { getCourse, type Page, UNSAVED_WARNING } from './frame';
import type { Notebook } from './notebook';

const DESCRIPTION =
  'A hands-on course on how distributed locks fail, and how fencing tokens and conditional writes protect your data when they do.';

/** Returns the start page, which shows a lost update and then lists the course. */
export function contentsPage(course: Notebook[]): Page {
  const [optional, core] = partition(course, ({ entry }) => entry.optional);
  const body = `<main class="contents">
${UNSAVED_WARNING}
${opening(core[0])}
<p class="bookmark"></p>
<h2>The game</h2>
<p>You choose the order of the steps, and try to make a design fail. The first level takes two minutes, and the last chapter recreates bugs in real systems, one of which caused an outage at AWS.</p>
<p class="begin"><a class="to-game" href="play.html">Play the scheduler</a></p>
<h2>Core course</h2>
<p>The lessons show how fencing tokens and conditional writes protect your data when a lock fails. In most of them you can edit the code and run it in your browser. You need to know JavaScript, including <code translate="no">async</code> and <code translate="no">await</code>, and basic SQL. If you have about two and a half hours, read the lessons whose numbers are <mark>highlighted</mark>.</p>
<div role="search"><input id="search" type="search" placeholder="Search the course" aria-label="Search the course"><div class="hits" aria-live="polite"></div></div>
${core.map((notebook) => sectionHeading(notebook) + row(notebook)).join('\n')}
${optional.length > 0 ? OPTIONAL_HEADING : ''}
${optional.map(row).join('\n')}
<p class="aside">The symbols next to a title summarise a run from that lesson. A dot is a step of client A ${beads('A')} or client B ${beads('B')}, and a hatched bar ${beads('P')} is a pause. A cross ${beads('A!')} is a rejected request, a diamond ${beads('F')} is an event such as a restart, and a red ring ${beads('A*')} marks the step at which the run goes wrong.</p>
<p class="aside">You can solve all four exercises on these pages and see your grade. Exercises 1 to 3 end with an optional challenge: predicting four new runs, writing a whole fenced job, and writing a lease lock. Cells that need Redis, etcd, ZooKeeper, Kubernetes or several connections to PostgreSQL cannot run in a browser, so they show recorded results. To run those cells yourself, ${getCourse('')}.<br>
<button data-download>Download all your work</button></p>
</main>`;
  const page = { path: 'index.html', title: 'Lease Lab', description: DESCRIPTION };
  return { ...page, script: 'contents', body };
}

/** Returns the first screen, which has to fit a phone: a lost update, and two ways to begin. */
function opening({ name, entry }: Notebook): string {
  const { rows, finalBalance } = runOrdering('AAPBBBA', { storage: 'NONE' });
  // Tokens play no part in this run, and a visitor hasn't heard of them yet.
  const withoutTokens = rows.map((each) => ({
    ...each,
    token: undefined,
    storage: each.storage && { balance: each.storage.balance },
  }));
  const move = (client: string) =>
    `<a class="${client}" href="play.html#NONE,${client}"><b class="${client}">${client}</b> requests the lock</a>`;
  return `<div class="opening">
<h1>Lease Lab</h1>
<p>A hands-on course on how distributed locks fail, and how to protect your data.</p>
<figure><figcaption>An account holds 100. Client <b class="A">A</b> adds 50 and <b class="B">B</b> adds 10. Both use a lock, but the balance ends at <b>${finalBalance}</b> instead of 160.</figcaption>
<div class="result" translate="no">${typeset(drawRunOnPage({ rows: withoutTokens }))}</div></figure>
<div class="begin"><p>Can you lose an update? Make the first move:</p>
${move('A')}${move('B')}
<a class="start" href="${name}.html">Start lesson ${entry.number}</a></div>
</div>`;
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
<span><span class="title">${escape(title)}</span> <span class="topic">${escape(entry.topic)}</span> <span class="time">${timeOf(entry)} <b class="progress"></b></span></span> ${beadsOf(notebook)}</a>`);
}

function timeOf({ minutes, taskMinutes }: ManifestEntry): string {
  if (!minutes) return '';
  return `${minutes} min${taskMinutes ? `, or ${minutes + taskMinutes} min with tasks` : ''}`;
}
