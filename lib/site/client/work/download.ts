import { strToU8, zipSync } from 'fflate';
import { element, fetchJson, find, findAll, loadCourse } from '../site';
import { store } from './browser-store';
import { DRAFTS, savedDrafts } from './drafts';
import { type NotebookFile, withDrafts } from './notebook-file';

const NOT_GRADABLE =
  "A notebook couldn't be loaded, so your edits to it will be in a text file, which can't be graded. Download your work again when you are online.";

/** Connects the download buttons, and warns while the browser refuses to save. */
export function offerDownloads(): void {
  for (const button of findAll('[data-download]')) {
    const { download: notebook } = button.dataset;
    button.onclick = () => (notebook ? downloadNotebook(notebook) : downloadAll());
  }
  store.watch(() => (find('.unsaved').hidden = !store.hasUnsaved(DRAFTS)));
  addEventListener('beforeunload', (event) => {
    if (store.hasUnsaved(DRAFTS)) event.preventDefault();
  });
}

async function downloadNotebook(notebook: string): Promise<void> {
  const [path, text] = await fileOf(notebook);
  if (path.endsWith('.txt')) alert(NOT_GRADABLE);
  save(path.split('/').at(-1)!, text);
}

/**
 * Downloads a zip of all exercises and edited lessons, in the layout that `npm run grade` reads.
 */
async function downloadAll(): Promise<void> {
  const { exercises } = await loadCourse().catch(() => ({ exercises: [] }));
  const edited = store.keysAfter(DRAFTS).map((key) => key.split(':')[0]);
  const names = new Set([...exercises.map(({ name }) => name), ...edited]);
  const files = await Promise.all([...names].map(fileOf));
  const earlier = [...names].flatMap((name) =>
    [...savedDrafts(store, name)].flatMap(([id, draft]) =>
      (draft.earlier ?? []).map((text) => labelled(`${name}, ${id}`, text)),
    ),
  );
  if (files.some(([path]) => path.endsWith('.txt'))) alert(NOT_GRADABLE);
  if (earlier.length > 0) files.push(['earlier-versions.txt', earlier.join('')]);
  const zip = zipSync(Object.fromEntries(files.map(([path, text]) => [path, strToU8(text)])));
  save('lease-lab-work.zip', zip as Uint8Array<ArrayBuffer>);
}

/**
 * Returns a notebook with the reader's edits. If the notebook can't be loaded, for example when
 * offline, it returns a text file with only the edits.
 */
async function fileOf(notebook: string): Promise<[path: string, text: string]> {
  const drafts = savedDrafts(store, notebook);
  const path = `${notebook}.ipynb`;
  try {
    return [path, withDrafts(await fetchJson<NotebookFile>(path), drafts)];
  } catch {
    const texts = [...drafts].map(([id, { text }]) => (text ? labelled(id, text) : ''));
    return [
      `${notebook}.txt`,
      `${path} could not be loaded, so this file contains only the cells that you edited.\n\n${texts.join('')}`,
    ];
  }
}

const labelled = (label: string, text: string) => `--- ${label}\n${text}\n\n`;

function save(name: string, content: BlobPart): void {
  element('a', { download: name, href: URL.createObjectURL(new Blob([content])) }).click();
}
