// Reads the course's files through Jupyter's server.
/** @import { App } from './api.js' */
/** @import { SavedCell } from './progress.mjs' */

/**
 * A notebook in `lib/manifest.json`, whose fields `lib/manifest.ts` explains.
 *
 * @typedef {{ number: string, kind: string, file: string, solution?: string, topic: string, section?: string, optional?: boolean, checks?: number }} Entry
 */

/** Asking for text spares the server from validating a notebook. @param {App} app @param {string} path */
async function readJson({ serviceManager }, path) {
  const options = { type: 'file', format: 'text', content: true };
  const { content } = await serviceManager.contents.get(path, options);
  return JSON.parse(String(content).trimStart()); // Trimming also removes a byte order mark.
}

/**
 * Returns the course's notebooks, or `undefined` if the course isn't JupyterLab's root directory.
 *
 * @param {App} app @returns {Promise<Entry[] | undefined>}
 */
export async function readCourse(app) {
  const manifest = await readJson(app, 'lib/manifest.json').catch(() => undefined);
  const isCourse = manifest?.notebooks?.[0]?.file === 'notebooks/00-start-here.ipynb';
  return isCourse ? manifest.notebooks : undefined;
}

/** Returns the paths of these notebooks and their solutions. @param {Entry[]} course */
export function filesOf(course) {
  return course.flatMap(({ file, solution }) => (solution ? [file, solution] : [file]));
}

/** The cells that the course's notebooks have on disk. */
export class SavedNotebooks {
  /** @type {Map<string, { modified?: string, cells?: SavedCell[] }>} */
  #files = new Map();
  #refreshing = Promise.resolve();
  #app;
  #paths;

  /** @param {App} app @param {Entry[]} course */
  constructor(app, course) {
    this.#app = app;
    this.#paths = filesOf(course);
  }

  /** Returns `undefined` for a notebook that is missing or damaged. @param {string} path */
  cellsOf(path) {
    return this.#files.get(path)?.cells;
  }

  /** Reads the files that have changed. Calls take turns, so that an old reply can't replace a newer one. */
  refresh() {
    return (this.#refreshing = this.#refreshing.then(() => this.#readChanges()));
  }

  async #readChanges() {
    const { contents } = this.#app.serviceManager;
    const directories = [...new Set(this.#paths.map((path) => path.split('/')[0]))];
    const listings = await Promise.allSettled(directories.map((name) => contents.get(name)));
    // If the server has stopped, the last state that we know is better than an empty course.
    if (listings.every(({ status }) => status === 'rejected')) return;
    const listed = /** @type {{ path: string, last_modified: string }[]} */ (
      listings.flatMap((listing) => (listing.status === 'fulfilled' ? listing.value.content : []))
    );
    const reads = this.#paths.map(async (path) => {
      const modified = listed.find((file) => file.path === path)?.last_modified;
      if (modified === this.#files.get(path)?.modified) return;
      const notebook = await readJson(this.#app, path).catch(() => undefined);
      const isReadable = Array.isArray(notebook?.cells);
      this.#files.set(path, isReadable ? { modified, cells: notebook.cells } : {});
    });
    await Promise.all(reads);
  }
}
