import capitalize from 'lodash/capitalize';
import escape from 'lodash/escape';
import { isTask } from '../client/course';
import { typeset } from '../client/draw/typeset';
import { beadsOf } from './contents';
import { withCopyButtons } from './copy-button';
import { coverExplanation } from './cover';
import { getCourse, type Page, UNSAVED_WARNING } from './frame';
import type { Links } from './links';
import { balanced, Markdown } from './markdown';
import type { Cell, Notebook } from './notebook';
import { questions } from '../../grade/questions';
import { drawOutputs } from '../client/draw/output';
import { highlightedHtml } from '../client/editor/highlight';
import releasedAnchors from './released-anchors.json';

interface Surroundings {
  /** The lessons and exercises, in order. */
  course: Notebook[];
  links: Links;
  postgresSize: string;
}

/** Returns a notebook's page, which can be read before its script has loaded. */
export async function notebookPage(notebook: Notebook, around: Surroundings): Promise<Page> {
  const { name, kind, title, entry } = notebook;
  const body = `<main data-notebook="${name}" data-kind="${kind}" data-pagefind-body>
${UNSAVED_WARNING}
<p class="topic">${beadsOf(notebook)} <span data-pagefind-weight="10">${typeset(escape(entry.topic))}</span></p>
${await content(notebook, around)}
${kind === 'exercise' ? gradeSection(notebook, around.postgresSize) : ''}
${notebook.cells.some(({ type }) => type === 'code') ? downloads(notebook) : ''}
</main>
<nav>${neighbours(notebook, around.course)}</nav>`;
  const label = `${capitalize(kind)} ${entry.number}`;
  return { path: `${name}.html`, title, description: entry.topic, label, script: 'notebook', body };
}

async function content(notebook: Notebook, { links, postgresSize }: Surroundings): Promise<string> {
  const { name, title, problem, cells } = notebook;
  if (problem) return `<h1>${escape(title)}</h1><p>${escape(problem)}</p>`;
  const markdown = new Markdown(`${name}.ipynb`, links);
  const draw: Record<Cell['type'], (cell: Cell) => string | Promise<string>> = {
    markdown: ({ source }) => withCopyButtons(markdown.render(source)),
    code: (cell) => codeCell(cell, postgresSize),
    answer: answerCell,
    grade: () => gradeSection(notebook, postgresSize),
    raw: ({ source }) => `<pre translate="no">${escape(source)}</pre>`,
  };
  const firstOnServer = cells.find(({ needs }) => needs === 'server');
  const firstOnPostgres = cells.find(({ needs }) => needs === 'postgres');

  const drawn: string[] = [];
  for (const cell of cells) drawn.push(await draw[cell.type](cell));
  foldExplanations(cells, drawn);
  for (const [index, { id, type, coversExplanation }] of cells.entries()) {
    const text = type === 'code' ? index + 1 : index;
    if (!coversExplanation || cells[text]?.type !== 'markdown') continue;
    drawn[text] = coverExplanation(drawn[text], id);
  }
  const ids = cells.map(({ id }) => id);
  const moved = movedAnchors(name, ids, drawn.join(''));

  const parts: string[] = [];
  let isFolded = false;
  for (const [index, cell] of cells.entries()) {
    if (isFolded && cell.type === 'markdown' && /^##? /m.test(cell.source)) {
      parts.push('</details>');
      isFolded = false;
    }
    if (cell === firstOnServer) parts.push(aside(RECORDED));
    if (cell === firstOnPostgres) parts.push(aside(onPGlite(cells, postgresSize)));
    const anchors = moved.filter(({ cellIndex }) => cellIndex === index);
    parts.push(withAnchors(drawn[index], anchors));
    if (cell.foldsSection && notebook.kind === 'solution' && !isFolded) {
      parts.push('<details class="fold"><summary>Show the answer</summary>');
      isFolded = true;
    }
  }
  return parts.join('\n') + (isFolded ? '</details>' : '');
}

/**
 * Moves the paragraph that follows each hidden output into a fold directly below its cell. The
 * cell's result is shown when that fold is opened.
 */
function foldExplanations(cells: Cell[], drawn: string[]): void {
  for (const [index, { type, hidesOutput }] of cells.entries()) {
    if (type !== 'code' || !hidesOutput) continue;
    const [paragraph = ''] = /^<p>.*?<\/p>/s.exec(drawn[index + 1] ?? '') ?? [];
    if (paragraph) drawn[index + 1] = drawn[index + 1].slice(paragraph.length);
    const summary = `Show the result${paragraph && ' and its explanation'}`;
    drawn[index] +=
      `<details class="explanation"><summary data-pagefind-ignore>${summary}</summary>${paragraph}</details>`;
  }
}

/** The anchors go inside a section or a heading, so that they don't separate cells that are styled as neighbours. */
function withAnchors(html: string, anchors: { anchor: string }[]): string {
  const spans = anchors.map(({ anchor }) => `<span id="${anchor}"></span>`).join('');
  return html.replace(/^(<(section|h\d)\b[^>]*>)?/, `$&${spans}`);
}

const RECORDED = `Cells marked “Recorded” need something that a browser cannot provide, such as a Redis server, so this page shows their saved results. To edit and run them, ${getCourse('../')}.`;

function onPGlite(cells: Cell[], size: string): string {
  const hasPods = cells.some(({ source }) => /\bpods?\b/.test(source));
  const pods =
    ' Pods are simulated as async tasks instead of processes, so freezing a pod makes its task wait and sends no signal.';
  return `This page uses <a href="https://pglite.dev">PGlite</a>, a version of PostgreSQL that runs in your browser. PGlite is downloaded (${size}) when you first run a cell that needs it.${hasPods ? pods : ''}`;
}

const aside = (html: string) => `<p class="aside" data-pagefind-ignore>${html}</p>`;

/**
 * Returns the download buttons. A solution's page offers the exercise, because that is what the
 * reader hands in.
 */
function downloads({ entry, kind }: Notebook): string {
  const name = entry.file.replace(/\.ipynb$/, '');
  const what = kind === 'solution' ? 'your exercise' : 'this notebook';
  return aside(`Your edits are saved only in this browser. Download them if you want to hand them in or continue in JupyterLab.<br>
<button data-download="${name}">Download ${what}</button> <button data-download>Download all your work</button>`);
}

/** Returns the links to the previous and next pages. A solution links back to its exercise. */
function neighbours({ entry, kind }: Notebook, course: Notebook[]): string {
  const index = course.findIndex((each) => each.entry === entry);
  const previous = course[kind === 'solution' ? index : index - 1];
  return link('Back to', previous) + link('Next:', course[index + 1]);
}

function link(direction: string, notebook?: Notebook): string {
  if (!notebook) return '';
  const { name, kind, entry, title } = notebook;
  return `<a href="../${name}.html"><span>${direction} ${entry.optional ? 'optional ' : ''}${kind} ${entry.number} ${beadsOf(notebook)}</span>
<b>${typeset(escape(title))}</b></a>`;
}

// The functions below write the HTML of cells, which the scripts in `client/page/` make
// interactive.

const RESET = '<button class="reset" hidden></button>';
const VERSIONS = '<div class="versions"></div>';
const ERROR = '<pre class="error" data-part="error" role="alert" translate="no"></pre>';
const OVERRIDDEN = '<p class="notice" data-part="overridden" hidden></p>';

/**
 * Returns the HTML of a code cell, with its saved output and its buttons.
 *
 * @param postgresSize the size of the download, such as `5.2 MB`
 */
async function codeCell(cell: Cell, postgresSize: string): Promise<string> {
  if (cell.needs === 'server') return recordedCell(cell);
  const { source, question, needs } = cell;
  const saved = cell.hidesOutput || question ? '' : await savedOutput(cell);
  const kind = kindOf(cell, saved);
  const hint =
    (saved && kind !== 'task') || question
      ? ''
      : '<span class="keys">or press Shift + Enter</span>';
  const note =
    needs === 'postgres' ? `The first run downloads PostgreSQL (${postgresSize}).` : hint;
  const controls = `<div class="controls"><button data-part="run">${question ? 'Check' : 'Run'}</button><button data-part="stop" hidden>Stop</button><span class="note" data-part="note">${note}</span>${RESET}</div>${VERSIONS}`;
  const code = highlightedHtml(source);
  const output =
    result(saved) + (cell.hidesOutput ? `<template>${await savedOutput(cell)}</template>` : '');
  if (kind === 'figure' || kind === 'folded') {
    return section(cell, kind, output + foldedCode(sheet(code, ERROR + controls)));
  }
  if (kind === 'puzzle') {
    // The board is below the code, where the reader looks for the result of a fix.
    const board = `${escape(cell.id)}-board`;
    const skip = `<p class="aside" data-pagefind-ignore><a href="#${board}">Skip the code and go to the board</a></p>`;
    const below = `${ERROR}<div id="${board}">${output}</div>${controls}`;
    return section(cell, kind, skip + sheet(code, below));
  }
  return section(cell, kind, sheet(code, ERROR + (question ? OVERRIDDEN : '') + output + controls));
}

/** The search leaves this code out, because it may contain the answer to a task. */
const foldedCode = (html: string) =>
  `<details data-pagefind-ignore><summary>Show the code</summary>${html}</details>`;

/** Returns the HTML of a cell in which the reader answers in their own words. */
function answerCell({ id, source }: Cell): string {
  return `<section class="answer" id="${escape(id)}">${sheet(escape(source), RESET + VERSIONS)}</section>`;
}

/** Returns the empty section in which the page's script shows the grade. */
function gradeSection({ entry, kind, cells }: Notebook, postgresSize: string): string {
  const needsPostgres = cells.some(({ needs }) => needs === 'postgres');
  const atOnce = kind === 'solution' && !needsPostgres ? ' data-checks-at-once' : '';
  const note = needsPostgres ? `These checks download PostgreSQL (${postgresSize}).` : '';
  return `<section class="grade" data-exercise="${entry.number}"${atOnce} data-pagefind-ignore><div class="points" role="status"></div>
<div class="controls" hidden><button>Check the remaining answers</button><span class="note">${note}</span></div></section>`;
}

/** Returns the HTML of a cell's saved outputs, with all of its tags closed. */
export const savedOutput = async ({ outputs }: Cell): Promise<string> =>
  balanced(await drawOutputs(outputs));

async function recordedCell(cell: Cell): Promise<string> {
  const saved = result(await savedOutput(cell));
  const code = highlightedHtml(cell.source, false);
  if (isTask(cell.source)) {
    const label = `<p class="note">Recorded: this task needs a server, so it can only be solved in JupyterLab. To try it, ${getCourse('../')}.</p>`;
    return section(cell, 'recorded task', sheet(code, saved + label));
  }
  const label = '<p class="note">Recorded: this cell can only be run in JupyterLab.</p>';
  if (!cell.hidesSource) return section(cell, 'recorded', sheet(code, saved + label));
  return section(cell, 'recorded folded', saved + foldedCode(sheet(code, label)));
}

function kindOf(
  { question, source, hasResult, hidesSource, outputs }: Cell,
  saved: string,
): string {
  if (question) return 'check';
  if (isTask(source)) return 'task';
  if (saved.includes(' data-moves=')) return 'puzzle';
  if (hidesSource) return 'folded';
  // An illustration or the account game has no code that is worth reading or changing.
  if (saved && /^(figure|playScheduler)\(/m.test(source)) return 'figure';
  return hasResult || outputs.length > 0 ? 'shows' : 'declares';
}

function section(cell: Cell, kind: string, content: string): string {
  const { id, needs, question, declares, level } = cell;
  const answers = questions.filter(({ answer }) => declares.includes(answer));
  const data = Object.entries({
    needs,
    question,
    level: escape(level),
    answers: answers.map((each) => each.id).join(' '),
  })
    .filter(([, value]) => value)
    .map(([name, value]) => `data-${name}="${value}"`);
  return `<section class="cell ${kind}" id="${escape(id)}" ${data.join(' ')}>${content}</section>`;
}

const result = (html: string) =>
  `<div class="result" data-part="result" aria-live="polite" translate="no" data-pagefind-ignore>${html}</div>`;

/**
 * HTML drops a line break that directly follows `<pre>`, so we add one to protect the code's own.
 * A browser must not translate the code, because the reader's next key would save the translation.
 */
const sheet = (code: string, below: string) =>
  `<div class="sheet"><div class="code" translate="no" data-pagefind-weight="0.2"><pre>\n${code}</pre></div><div class="below" data-pagefind-ignore>${below}</div></div>`;

/**
 * For each notebook, the anchors of the earlier releases in page order, each with the id of its
 * cell. They keep old links working after a heading changes or a cell is removed.
 */
const RELEASED: Record<string, Record<string, string> | undefined> = releasedAnchors;

/**
 * Finds the cell to which each released anchor leads now. If its own cell has been removed, an anchor
 * leads to the next released cell that still exists, or else to the last cell.
 *
 * @param cellIds the ids of the notebook's present cells
 * @param html the present page, whose own anchors are left out of the result
 */
function movedAnchors(
  notebook: string,
  cellIds: string[],
  html: string,
): { anchor: string; cellIndex: number }[] {
  const released = Object.entries(RELEASED[notebook] ?? {});
  return released.flatMap(([anchor], position) => {
    if (html.includes(` id="${anchor}"`)) return [];
    const survivor = released.slice(position).find(([, id]) => cellIds.includes(id));
    return { anchor, cellIndex: survivor ? cellIds.indexOf(survivor[1]) : cellIds.length - 1 };
  });
}
