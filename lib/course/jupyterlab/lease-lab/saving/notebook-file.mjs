// Decides when an open notebook is saved and reloaded. It knows nothing of JupyterLab, so
// `notebook-file.unit.test.ts` can run it under `race`.
import { GuardedFile } from './guarded-file.mjs';
import { hasTextOf, isNotebook, workIn } from './work.mjs';
/** @import { Disk, Notebook, State, Tab } from './saving-ports.js' */

/** How long an edit waits to be saved, and how long a failed save waits to be retried. */
const SAVE_DELAY_MS = 1_000;

/** @typedef {{ notebook: Notebook, file: GuardedFile }} KeptVersion */

/**
 * The owner of an open notebook's file. It performs one action at a time, and follows three rules:
 *
 * 1. A file is replaced only if this tab has loaded, written or copied the version that it holds.
 *    Otherwise, the tab saves to a copy. `GuardedFile` enforces this rule.
 * 2. The tab's cells are replaced only if they have been saved, to the file or to a copy.
 * 3. The tab is saved only after every copy that `keep` was asked for has been written.
 */
export class NotebookFile {
  /** @type {Tab} */
  #tab;
  /** @type {Disk} */
  #disk;
  /** @type {GuardedFile} */
  #file;
  /** Where the tab saves during a conflict. There is a conflict exactly while this is set. @type {GuardedFile | undefined} */
  #copy;
  /** The copies that `keep` has yet to write. @type {{ kept: KeptVersion, resolve: (path: string) => void }[]} */
  #dueCopies = [];
  /** @type {KeptVersion | undefined} */
  #lastKept;
  /** The cells and outputs that were last loaded or written, if they are known. @type {string | undefined} */
  #savedWork;
  /** Why the last write failed. @type {Error | undefined} */
  #error;
  /** @type {'saving' | 'loading' | undefined} */
  #activity;
  /** The end of the last action that was requested. @type {Promise<unknown>} */
  #queue = Promise.resolve();
  #isSavePlanned = false;

  /**
   * @param {Tab} tab
   * @param {Disk} disk
   * @param {{ version: string, isEdited: boolean }} loaded the version that the tab has loaded, and whether the tab has been edited since
   */
  constructor(tab, disk, { version, isEdited }) {
    this.#tab = tab;
    this.#disk = disk;
    this.#file = new GuardedFile(disk, tab.path, version);
    this.#savedWork = isEdited ? undefined : workIn(tab.notebook());
  }

  /** Reports the state, and plans a save if one is needed. The tab calls this after each change. */
  update() {
    if (!this.#tab.isOpen()) return;
    const isUnsaved = this.#isUnsaved();
    this.#tab.report({
      state: this.#state(isUnsaved),
      differsFromFile: isUnsaved || this.#copy !== undefined,
      copyPath: this.#copy?.path(),
      error: this.#error,
    });
    // An action that is under way calls this method again when it ends.
    if (isUnsaved && !this.#activity && this.#tab.autosaves()) this.#planSave();
  }

  /**
   * Saves the tab to its file or, if somebody else has changed the file, to a copy. It returns whether
   * the tab may close, which it mustn't while it has a failure or a conflict to show.
   */
  async save() {
    await this.#inTurn('saving', () => this.#save()).catch(() => {});
    return !this.#tab.isOpen() || !(this.#error || this.#copy);
  }

  /** Saves any unsaved work. It ignores a failure, because the state shows it and a retry follows. */
  async autosave() {
    const isDue = () => this.#tab.isOpen() && this.#tab.autosaves() && this.#isUnsaved();
    const saveIfDue = async () => {
      if (isDue()) await this.#save();
    };
    if (isDue()) await this.#inTurn('saving', saveIfDue).catch(() => {});
  }

  /** Loads a file that somebody else has changed, unless the tab has work of its own or is busy. */
  async refresh() {
    const isIdle = () =>
      this.#tab.isOpen() && !this.#tab.isBusy() && !this.#copy && !this.#isUnsaved();
    const loadIfChanged = async () => {
      const file = await this.#file.read();
      // If the file is missing or damaged, the tab may be the last copy, so it stays as it is.
      if (file?.isForeign && isNotebook(file.text)) await this.#load(isIdle);
    };
    if (isIdle()) await this.#inTurn('loading', loadIfChanged).catch(() => {});
  }

  /** Loads the file. If the tab has work that the file lacks, it returns the path of a copy with that work. */
  useFile() {
    return this.#inTurn('loading', async () => {
      // If the learner types during the load, we have to save and load again.
      for (;;) {
        if (this.#copy || this.#isUnsaved()) await this.#saveToCopy();
        const copyPath = this.#copy?.path();
        if (await this.#load(() => !this.#isUnsaved())) return copyPath;
      }
    });
  }

  /** Ends a conflict by saving the tab to its file, and returns the path of a copy of the replaced version. */
  useTab() {
    return this.#inTurn('saving', async () => {
      let copyPath;
      // The save ends the conflict, unless the file has changed again. We then copy that version too.
      while (this.#copy) {
        copyPath = await this.#copyFile();
        await this.#save();
      }
      return copyPath;
    });
  }

  /**
   * Copies the file before the server replaces it with a checkpoint, and returns the copy's path.
   *
   * @param {() => Promise<unknown>} restore
   */
  restoreCheckpoint(restore) {
    return this.#inTurn('loading', async () => {
      const copyPath = await this.#copyFile();
      await restore();
      return copyPath;
    });
  }

  /**
   * Copies a version of the notebook whose cells the tab has just lost, and returns the copy's path
   * once it has been written. The state shows a failure, and the next save retries the copy.
   *
   * @param {Notebook} notebook @param {Notebook['cells']} lostCells
   * @returns {Promise<string>}
   */
  keep(notebook, lostCells) {
    const last = this.#lastKept;
    // A series of removals shares one copy. We write it again, because it may have been deleted.
    const isInLast = last && lostCells.every((cell) => hasTextOf(last.notebook, cell));
    const kept = isInLast ? last : { notebook, file: this.#newCopy() };
    this.#lastKept = kept;
    return new Promise((resolve) => {
      this.#dueCopies.push({ kept, resolve });
      this.#inTurn('saving', () => this.#writeDueCopies()).catch(() => {});
    });
  }

  async #writeDueCopies() {
    while (this.#dueCopies.length > 0) {
      const [{ kept, resolve }] = this.#dueCopies;
      while (!(await this.#write(kept.file, kept.notebook))) kept.file = this.#newCopy();
      this.#dueCopies.shift();
      resolve(kept.file.path());
    }
  }

  #isUnsaved() {
    return this.#dueCopies.length > 0 || workIn(this.#tab.notebook()) !== this.#savedWork;
  }

  /**
   * @param {boolean} isUnsaved
   * @returns {State}
   */
  #state(isUnsaved) {
    if (this.#error) return 'failed';
    if (this.#copy && this.#activity !== 'loading') return 'conflict';
    return this.#activity ?? (isUnsaved ? 'edited' : 'saved');
  }

  #planSave() {
    if (this.#isSavePlanned) return;
    this.#isSavePlanned = true;
    this.#tab.setTimeout(() => {
      this.#isSavePlanned = false;
      return this.autosave();
    }, SAVE_DELAY_MS);
  }

  /**
   * Performs an action once all earlier actions have ended.
   *
   * @template Result
   * @param {'saving' | 'loading'} activity
   * @param {() => Promise<Result>} action
   */
  #inTurn(activity, action) {
    const turn = this.#queue.then(async () => {
      if (!this.#tab.isOpen()) return undefined;
      this.#activity = activity;
      this.update();
      try {
        return await action();
      } finally {
        this.#activity = undefined;
        this.update();
      }
    });
    this.#queue = turn.catch(() => {});
    return turn;
  }

  async #save() {
    if (await this.#saveTo(this.#file)) this.#copy = undefined;
    else await this.#saveToCopy();
  }

  /** If somebody else has changed our copy, we leave it to them and start another. */
  async #saveToCopy() {
    this.#copy ??= this.#newCopy();
    while (!(await this.#saveTo(this.#copy))) this.#copy = this.#newCopy();
  }

  /**
   * Writes the tab's cells to a file and returns true, unless somebody else has changed that file.
   *
   * @param {GuardedFile} file
   */
  async #saveTo(file) {
    const notebook = this.#tab.notebook();
    const work = workIn(notebook);
    // A write that reports an error may still have taken effect, so the saved work is now unknown.
    this.#savedWork = undefined;
    await this.#writeDueCopies();
    if (!(await this.#write(file, notebook))) return false;
    this.#savedWork = work;
    this.#error = undefined;
    return true;
  }

  /** After a failure, the tab counts as unsaved until a save succeeds. @param {GuardedFile} file @param {Notebook} notebook */
  async #write(file, notebook) {
    try {
      return await file.write(notebook);
    } catch (error) {
      this.#error = /** @type {Error} */ (error);
      this.#savedWork = undefined;
      throw error;
    }
  }

  /** Copies the file as text, because it may not be a valid notebook, and returns the copy's path. */
  async #copyFile() {
    const file = await this.#file.read();
    if (!file) return undefined;
    let copy = this.#newCopy();
    while (!(await copy.write(file.text))) copy = this.#newCopy();
    this.#file.accept(file.version);
    return copy.path();
  }

  #newCopy() {
    const path = this.#tab.newCopyPath();
    return new GuardedFile(this.#disk, () => path);
  }

  /**
   * Replaces the tab's cells with the file's, and returns whether it did.
   *
   * @param {() => boolean} isSafe is asked once the file has arrived, because the learner may have typed meanwhile
   */
  async #load(isSafe) {
    const { notebook, version } = await this.#disk.load(this.#file.path());
    if (!isSafe()) return false;
    this.#tab.show(notebook);
    this.#file.accept(version);
    this.#savedWork = workIn(this.#tab.notebook());
    this.#copy = undefined;
    return true;
  }
}
