// Reads the course's files through Jupyter's server.
import { passedAnswerPath, readPassedAnswer } from './passed-answers.mjs';
/** @import { App } from '../api.js' */
/** @import { SavedCell, Verdict } from '../common/verdicts.mjs' */

/**
 * A notebook in `lib/manifest.json`, whose fields `lib/manifest.ts` explains.
 *
 * @typedef {{ number: string, kind: string, file: string, solution?: string, topic: string, section?: string, optional?: boolean, shortPath?: boolean, tasks?: string[], answers?: Record<string, string> }} Entry
 */

/** A notebook is incomplete while it is being saved, so it gets this many more tries. */
const RETRIES = 3;
const RETRY_DELAY_MS = 200;

/** Asking for text spares the server from validating a notebook. @param {App} app @param {string} path */
async function readText({ serviceManager }, path) {
  const options = { type: 'file', format: 'text', content: true };
  const { content } = await serviceManager.contents.get(path, options);
  return String(content).trimStart(); // Trimming also removes a byte order mark.
}

/** @param {App} app @param {string} path */
const readJson = async (app, path) => JSON.parse(await readText(app, path));

/** A request that got no reply says nothing about its file. @param {unknown} error */
function ignoreUnlessOffline(error) {
  if (error instanceof TypeError) throw error; // `fetch` reports a network failure in this way.
  return undefined;
}

/** @param {App} app @param {string} path @returns {Promise<SavedCell[] | undefined>} */
async function readCells(app, path, retries = RETRIES) {
  const notebook = await readJson(app, path).catch(ignoreUnlessOffline);
  if (Array.isArray(notebook?.cells)) return notebook.cells;
  if (retries === 0) return undefined;
  await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS));
  return readCells(app, path, retries - 1);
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

/** @param {string} path */
const directoryOf = (path) => path.replace(/\/[^/]*$/, '');

/** What the course's notebooks and their passed answers contain on disk. */
export class SavedWork {
  /** @type {Map<string, { modified?: string, cells?: SavedCell[], pass?: Verdict }>} */
  #files = new Map();
  #refreshing = Promise.resolve();
  #app;
  #notebooks;

  /** @param {App} app @param {Entry[]} course */
  constructor(app, course) {
    this.#app = app;
    this.#notebooks = filesOf(course);
  }

  /** Returns `undefined` for a notebook that is missing or damaged. @param {string} path */
  cellsOf(path) {
    return this.#files.get(path)?.cells;
  }

  /** Returns the last pass of one of a notebook's checks. @param {string} path @param {string} name */
  passOf(path, name) {
    return this.#files.get(passedAnswerPath(path, name))?.pass;
  }

  /** Reads the files that have changed. Calls take turns, so that an old reply can't replace a newer one. */
  refresh() {
    // If the server can't be reached, the last state that we know is better than an empty course.
    const read = () => this.#readChanges().catch(console.warn);
    return (this.#refreshing = this.#refreshing.then(read));
  }

  /** Waits for the reads that are under way. */
  untilRefreshed() {
    return this.#refreshing;
  }

  async #readChanges() {
    const listed = await this.#list(this.#notebooks.map(directoryOf));
    // A hub replies with an error to every request while the student's server is stopped.
    if (listed.size === 0) return;
    const directories = this.#notebooks.map((path) => directoryOf(passedAnswerPath(path, '')));
    const passes = await this.#list(directories.filter((path) => listed.has(path)));
    const files = new Map([...listed, ...passes]);
    for (const path of this.#files.keys()) if (!files.has(path)) this.#files.delete(path);

    const reads = [...files].map(async ([path, modified]) => {
      if (modified === this.#files.get(path)?.modified) return;
      if (this.#notebooks.includes(path)) {
        const cells = await readCells(this.#app, path);
        this.#files.set(path, cells ? { modified, cells } : {});
      } else if (passes.has(path)) {
        const pass = await readText(this.#app, path).then(readPassedAnswer, ignoreUnlessOffline);
        this.#files.set(path, pass ? { modified, pass } : {});
      }
    });
    await Promise.all(reads);
  }

  /** Returns the time of each file's last change, by its path. @param {string[]} directories */
  async #list(directories) {
    const { contents } = this.#app.serviceManager;
    const listings = await Promise.all(
      [...new Set(directories)].map((path) => contents.get(path).catch(ignoreUnlessOffline)),
    );
    const files = /** @type {{ path: string, last_modified: string }[]} */ (
      listings.flatMap((listing) => listing?.content ?? [])
    );
    return new Map(files.map(({ path, last_modified }) => [path, last_modified]));
  }
}
