// Shows the reader's grade at the top of a solution and at the end of its exercise.
import { type Grade, RESULT_SYMBOLS } from '../../../grade/score';
import type { Exercise } from '../course';
import { element, find, loadCourse, root } from '../site';
import { store } from '../work/browser-store';
import { laterChangeOf } from '../work/fingerprint';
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
  const button = find('button', section) as HTMLButtonElement;
  const note = find('.note', section);

  let shown = '';
  store.watch(() => {
    const grade = gradeOf(store, exercise);
    const notes = describeLaterChanges(exercise);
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

function describeLaterChanges(exercise: Exercise): string[] {
  const sources = sourcesOf(store, exercise);
  return exercise.cells.flatMap(({ question }, index) => {
    const change = question && laterChangeOf(index, sources);
    if (!change) return [];
    const [start] = sources[change.index].trim().split('\n');
    return `The grade for ${question} may differ from the result of its check, because a later cell redefines or may modify ${change.name}. That cell begins with “${start}”.`;
  });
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
