import { lettersOf } from '../game/letters';
import { element } from '../site';
import { store } from '../work/browser-store';
import { DRAFTS } from '../work/drafts';

const SAVED = 'Your edits are saved in this browser. The page saves them as you type.';

/** Makes Ctrl+S and ⌘S in a cell confirm that the work is saved, until the next key or click. */
export function confirmSaveKey(): void {
  const status = element('p', { className: 'saved', role: 'status' });
  document.body.append(status);
  addEventListener('pointerdown', () => status.replaceChildren());
  addEventListener('keydown', (event) => {
    const isSave =
      (event.ctrlKey || event.metaKey) && !event.shiftKey && lettersOf(event).includes('s');
    status.replaceChildren();
    if (!isSave || !(event.target as Element).closest('.sheet')) return;
    event.preventDefault();
    // While an edit is unsaved, the page already shows a warning in the same place.
    if (!store.hasUnsaved(DRAFTS)) status.textContent = SAVED;
  });
}
