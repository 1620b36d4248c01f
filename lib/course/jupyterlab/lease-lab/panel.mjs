// The Course panel, which lists the notebooks with the learner's progress.
import { SavedNotebooks } from './course.mjs';
import { forEachPanel, openNotebook, panelsIn } from './notebooks.mjs';
import { checksIn, describeProgress, progressOf, titleOf } from './progress.mjs';
/** @import { App, Packages } from './api.js' */
/** @import { Entry } from './course.mjs' */
/** @typedef {{ entry: Entry, button: HTMLElement, title: HTMLElement, status: HTMLElement }} Row */

const TYPING_PAUSE_MS = 300;

/** @param {App} app @param {Packages} packages @param {Entry[]} course */
export function addCoursePanel(app, { Widget }, course) {
  const { shell, docRegistry, serviceManager } = app;
  const href = new URL('panel.css', import.meta.url).href;
  add(document.head, 'link', { rel: 'stylesheet', href });
  const panel = new Widget({ tag: 'nav' });
  panel.id = 'lease-lab-course';
  panel.title.label = panel.title.caption = panel.node.ariaLabel = 'Course';
  shell.add(panel, 'left', { rank: 0 });

  const rows = addRows(app, panel.node, course);
  const saved = new SavedNotebooks(app, course);
  const draw = () => rows.forEach((row) => showProgress(app, row, saved));
  const refresh = () => void saved.refresh().then(draw);
  let timer = 0;
  forEachPanel(docRegistry, (_, { model }) =>
    model.contentChanged.connect(() => {
      clearTimeout(timer);
      timer = window.setTimeout(draw, TYPING_PAUSE_MS);
    }),
  );
  serviceManager.contents.fileChanged.connect(refresh);
  // The learner may be returning from another window, or from `npm run reset` or `npm run update`.
  window.addEventListener('focus', refresh);
  const mark = () => markCurrent(rows, shell.currentWidget?.context?.path);
  shell.currentChanged.connect(() => {
    mark();
    refresh();
  });
  // The current row can be scrolled into view only once the panel is visible and has its titles.
  new ResizeObserver(mark).observe(panel.node);
  void saved.refresh().then(draw).then(mark);
  return panel;
}

/** @param {HTMLElement} parent @param {string} tag @param {object} [properties] */
function add(parent, tag, properties) {
  return parent.appendChild(Object.assign(document.createElement(tag), properties));
}

/** @param {App} app @param {HTMLElement} node @param {Entry[]} course @returns {Row[]} */
function addRows(app, node, course) {
  const core = course.filter(({ optional }) => !optional);
  const others = course.filter(({ optional }) => optional);
  return [...core, ...others].map((entry) => {
    const heading = entry.optional ? entry === others[0] && 'Optional lessons' : entry.section;
    if (heading) add(node, 'h2', { textContent: heading });
    const button = add(node, 'button', { onclick: () => openNotebook(app, entry.file) });
    button.dataset.file = entry.file;
    add(button, 'span', { textContent: entry.kind === 'lesson' ? entry.number : '' });
    return { entry, button, title: add(button, 'span'), status: add(button, 'small') };
  });
}

/** A solution counts as its exercise. @param {Row[]} rows @param {string | undefined} path */
function markCurrent(rows, path) {
  for (const { entry, button } of rows) {
    const isCurrent = path !== undefined && [entry.file, entry.solution].includes(path);
    button.ariaCurrent = isCurrent ? 'page' : null;
    if (isCurrent) button.scrollIntoView({ block: 'nearest' });
  }
}

/** @param {App} app @param {Row} row @param {SavedNotebooks} saved */
function showProgress({ shell }, { entry, title, status }, saved) {
  const { file, solution, topic, kind, checks = 0 } = entry;
  const cells = saved.cellsOf(file);
  title.textContent = (cells && titleOf(cells)) ?? topic;
  // The manifest's count still holds if the learner has deleted a check's cell.
  const total = Math.max(checks, checksIn(cells ?? []).length);
  if (!cells || total === 0) {
    status.textContent = cells ? '' : "The file is missing or can't be read.";
    status.className = '';
    return;
  }
  const graded = solution ? saved.cellsOf(solution) : undefined;
  let progress = progressOf(cells, graded);
  // An edit withdraws a pass at once. However, a new pass has to be saved first, as it does for a grade.
  const context = panelsIn(shell).find((tab) => tab.context.path === file)?.context;
  if (context?.isReady && context.model.dirty) {
    const unsaved = progressOf(context.model.toJSON().cells, graded);
    if (unsaved.passed < progress.passed) progress = unsaved;
  }
  status.textContent = describeProgress(progress, total, kind === 'lesson' ? 'task' : 'question');
  status.className = progress.passed >= total ? 'lease-lab-done' : '';
}
