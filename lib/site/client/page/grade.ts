// Shows the reader's grade at the top of a solution and at the end of its exercise.
import { type Grade, RESULT_SYMBOLS } from '../../../grade/score';
import type { Exercise } from '../course';
import { element, find, loadCourse, root } from '../site';
import { store } from '../work/browser-store';
import { gradeOf, sourcesOf } from '../work/marks';
import { showProgress } from './cell';
import { checkAnswers } from './check-answers';

/**
 * Draws an exercise's grade in `section`, redraws it whenever the saved work changes, and connects
 * the button that checks the remaining answers.
 */
export async function showGrade(section: HTMLElement): Promise<void> {
  const { exercises } = await loadCourse();
  const exercise = exercises.find(({ number }) => number === section.dataset.exercise);
  if (!exercise) return;
  const { describeForGrade } = await import('../work/later-changes');
  const button = find('button', section) as HTMLButtonElement;
  const note = find('.note', section);

  let shown = '';
  store.watch(() => {
    const grade = gradeOf(store, exercise);
    const notes = describeForGrade(exercise.cells, sourcesOf(store, exercise));
    if (JSON.stringify([grade, notes]) === shown) return;
    shown = JSON.stringify([grade, notes]);
    find('.points', section).replaceChildren(
      ...drawGrade(exercise, grade),
      ...notes.map((text) => element('p', {}, text)),
    );
    find('.controls', section).hidden = !grade.questions.some(
      ({ result }) => result === 'not checked',
    );
  });
  button.onclick = async () => {
    button.disabled = true;
    try {
      await checkAnswers(exercise, (progress) => showProgress(note, progress));
      note.textContent = '';
    } catch (error) {
      note.textContent = (error as Error).message;
    }
    button.disabled = false;
  };
  if ('checksAtOnce' in section.dataset) button.click();
}

function drawGrade({ name, cells }: Exercise, grade: Grade): HTMLElement[] {
  const rows = grade.questions.map(({ id, title, result, points, of }) => {
    const anchor = cells.find(({ question }) => question === id)?.id ?? '';
    const link = element('a', { href: `${root}${name}.html#${anchor}` }, `${id} ${title}`);
    const words = `${RESULT_SYMBOLS[result]} ${result}`;
    const mark = result === 'failed' ? element('span', { className: 'failed' }, words) : words;
    const columns = [link, mark, `${points} of ${of}`];
    return element('tr', {}, ...columns.map((column) => element('td', {}, column)));
  });
  const total = `Grade for the answers saved in this browser: ${grade.points} of ${grade.of} points`;
  return [element('p', {}, element('b', {}, total)), element('table', {}, ...rows)];
}
