// The script of a lesson, an exercise or a solution.
import { Cell } from '../page/cell';
import { connectCopyButtons } from '../page/copy';
import { Cover } from '../page/cover';
import { showGrade } from '../page/grade';
import { revealPredictions, revealWhilePrinting, uncoverWhenAnswered } from '../page/reveal';
import { confirmSaveKey } from '../page/save-key';
import { connectField, showOrphans } from '../page/saved-field';
import { Session } from '../page/session';
import { find, findAll } from '../site';
import { store } from '../work/browser-store';
import { offerDownloads } from '../work/download';
import { Draft, draftKey, migrateDrafts } from '../work/drafts';
import { trackReading } from '../work/reading';

const { notebook = '', kind } = find('main').dataset;
const draftOf = (section: HTMLElement) =>
  new Draft(store, draftKey(notebook, section.id), find('.code > pre', section).textContent);

migrateDrafts(store);
const cells = findAll('section.cell').map(
  (section, index) => new Cell(section, index, draftOf(section)),
);
const session = new Session(cells, notebook, kind === 'exercise');

for (const cell of cells.filter(({ needs }) => needs !== 'server')) {
  cell.part('run').onclick = () => session.run(cell);
  cell.part('stop').onclick = () => session.stop(cell);
}
const editable = cells.filter((cell) => cell.isEditable);
for (const cell of editable) {
  connectField(cell.section, cell.draft, {
    label: 'Code',
    onChange: () => session.changed(cell),
    code: {
      run: () => session.run(cell),
      inPage: () => ({ sources: session.sources, index: cell.index }),
    },
  });
}
const answers = findAll('section.answer');
for (const answer of answers) connectField(answer, draftOf(answer), { label: 'Your answer' });

showOrphans(
  notebook,
  [...editable.map(({ section }) => section), ...answers].map(({ id }) => id),
);
store.watch(() => session.showSavedVerdicts());
for (const section of findAll('section.grade')) void showGrade(section);
offerDownloads();
confirmSaveKey();
connectCopyButtons();
if (kind !== 'solution') trackReading(notebook);
revealPredictions(cells, session);
Cover.connectPredictions().forEach(uncoverWhenAnswered);
revealWhilePrinting(cells);
