// Keeps a solution's answers folded, and tells its tab from the exercise's.
import { forEachPanel, isSolution } from '../common/notebooks.mjs';
/** @import { App } from '../api.js' */

/**
 * "Run and advance" selects the next cell even if it is folded, which unfolds it. On a folded
 * question in a solution, we advance to the next visible cell instead. JupyterLab has no way to
 * replace a command, and a keyboard shortcut wouldn't cover the toolbar or the menu.
 *
 * @param {App} app
 */
export function skipFoldedAnswers({ commands, shell }) {
  const execute = commands.execute.bind(commands);
  commands.execute = (id, args) => {
    const { context, content } = shell.currentWidget ?? {};
    const wouldUnfoldAnswer =
      id === 'notebook:run-cell-and-select-next' &&
      isSolution(context) &&
      content?.activeCell?.headingCollapsed;
    if (!wouldUnfoldAnswer) return execute(id, args);
    void execute('notebook:run-cell', args);
    return execute('notebook:move-cursor-down', args);
  };
}

/**
 * A solution has the same file name as its exercise, so its tab gets a prefix. The prefix is only a
 * style, because JupyterLab renames the file if a tab's label changes. The rule isn't in
 * `custom.css`, which on a hub applies only inside a notebook.
 *
 * @param {App} app
 */
export function labelSolutions({ docRegistry }) {
  const style = document.createElement('style');
  style.textContent = `.lease-lab-solution .lm-TabBar-tabLabel::before { content: 'Solution: '; font-weight: 600; }`;
  document.head.append(style);
  forEachPanel(docRegistry, ({ title }, context) => {
    if (isSolution(context)) title.className += ' lease-lab-solution';
  });
}
