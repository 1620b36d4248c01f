import type { EditorOptions } from '../editor/editor';
import { Field } from '../editor/field';
import { element, find } from '../site';
import { store } from '../work/browser-store';
import { Draft, draftKey, savedDrafts } from '../work/drafts';

type Options = Omit<EditorOptions, 'onInput'> & { onChange?(): void };

/** Makes a cell's text editable, saves it after every key, and shows changes from other tabs. */
export function connectField(section: HTMLElement, draft: Draft, options: Options): void {
  const field = new Field(find('.code > pre', section), {
    ...options,
    onInput(text, before) {
      draft.type(text, before);
      options.onChange?.();
    },
  });
  const reset = find('.reset', section);
  reset.onclick = () => draft.replace(draft.isEdited ? draft.original : draft.earlier.at(-1)!);

  let shown = '';
  store.watch(() => {
    const { text, isEdited, isOutdated, earlier } = draft;
    if (field.text !== text) {
      field.text = text;
      options.onChange?.();
    }
    const state = JSON.stringify([isEdited, isOutdated, earlier]);
    if (state === shown) return;
    shown = state;
    reset.hidden = !isEdited && earlier.length === 0;
    reset.textContent = isEdited ? 'Reset' : 'Undo reset';
    find('.versions', section).replaceChildren(...updateNotice(draft), ...earlierVersions(draft));
    if (isEdited) section.querySelector(':scope > details')?.setAttribute('open', '');
  });
}

/** Shows what was typed into cells that this page no longer lets the reader edit. */
export function showOrphans(notebook: string, editableIds: string[]): void {
  const orphans = [...savedDrafts(store, notebook)].filter(
    ([id, { text, earlier = [] }]) => !editableIds.includes(id) && (text || earlier.length > 0),
  );
  if (orphans.length === 0) return;
  const notice = element(
    'section',
    { className: 'notice orphans' },
    element(
      'p',
      {},
      'The course has been updated, and some cells that you had edited are no longer editable on this page. Your versions are kept below, so that you can copy what you need.',
    ),
  );
  for (const [id, { text, earlier = [] }] of orphans) {
    const texts = [text, ...earlier].flatMap((each) => (each ? codeBlock(each) : []));
    const remove = () => {
      store.set(draftKey(notebook, id), undefined);
      entry.remove();
      notice.hidden = !notice.querySelector('pre');
    };
    const entry = element('div', {}, ...texts, deleteButton(remove));
    notice.append(entry);
  }
  find('main').prepend(notice);
}

function updateNotice(draft: Draft): HTMLElement[] {
  if (!draft.isOutdated) return [];
  return [
    element(
      'div',
      { className: 'notice' },
      element(
        'p',
        {},
        'The course has changed this cell since you edited it. The page still uses your version, but the surrounding text now describes this new version:',
      ),
      codeBlock(draft.original),
      button('Keep my version', () => draft.acknowledgeUpdate()),
      button('Use the new version', () => draft.replace(draft.original)),
    ),
  ];
}

function earlierVersions(draft: Draft): HTMLElement[] {
  if (draft.earlier.length === 0) return [];
  const entries = draft.earlier
    .toReversed()
    .flatMap((text) => [
      codeBlock(text),
      button('Restore', () => draft.replace(text)),
      deleteButton(() => draft.discard(text)),
    ]);
  const summary = element('summary', {}, `Your earlier versions (${draft.earlier.length})`);
  return [element('details', {}, summary, element('div', {}, ...entries))];
}

const codeBlock = (text: string): HTMLElement => element('pre', { translate: false }, text);

const button = (label: string, onclick: () => void) => element('button', { onclick }, label);

function deleteButton(remove: () => void): HTMLElement {
  return button('Delete', () => {
    if (confirm('Do you want to delete this text permanently?')) remove();
  });
}
