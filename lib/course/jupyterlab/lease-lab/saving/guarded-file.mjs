// Conditional writes to one file, as in lesson 08.
import { typedIn } from './work.mjs';
/** @import { Disk, Notebook } from './saving-ports.js' */

/** A file that is replaced only if this tab has loaded, written or copied the version that it holds. */
export class GuardedFile {
  /** @type {Disk} */
  #disk;
  /** The version that this tab may replace. @type {string | undefined} */
  #knownVersion;
  /** The cells' text in each of our writes that no read has found yet. @type {Set<string | undefined>} */
  #unconfirmedWrites = new Set();

  /**
   * @param {Disk} disk
   * @param {() => string} path returns the file's present path
   * @param {string} [knownVersion]
   */
  constructor(disk, path, knownVersion) {
    this.#disk = disk;
    this.path = path;
    this.#knownVersion = knownVersion;
  }

  /**
   * Allows the next write to replace a version.
   *
   * @param {string | undefined} version
   */
  accept(version) {
    this.#knownVersion = version;
    this.#unconfirmedWrites.clear();
  }

  /** Returns the file, with whether somebody else has changed it, or `undefined` if it is missing. */
  async read() {
    const file = await this.#disk.read(this.path());
    if (!file) return undefined;
    if (this.#isOwnWrite(file.text)) this.accept(file.version);
    const { version, text, pairedText } = file;
    return { version, text: pairedText ?? text, isForeign: version !== this.#knownVersion };
  }

  /**
   * Replaces the file and returns true, unless somebody else has changed it.
   *
   * @param {Notebook | string} content
   * @returns {Promise<boolean>}
   */
  async write(content) {
    const file = await this.read();
    if (file?.isForeign) return false;
    this.#unconfirmedWrites.add(typedIn(content));
    const isWritten = await this.#disk.write(this.path(), content, file?.version);
    // The file changed after our read, so we look at it again.
    if (!isWritten) return this.write(content);
    // Our write has created a version that we don't know yet. If this read fails, the next one learns it.
    this.#knownVersion = undefined;
    await this.read().catch(() => {});
    return true;
  }

  /**
   * The reply to a write has no version, and it may be lost, so we recognise our own writes by their
   * text. A truncated file counts as ours too if we have tried to write it, because a full disk has that effect.
   *
   * @param {string} text
   */
  #isOwnWrite(text) {
    const typed = typedIn(text);
    if (typed === undefined) return isTruncated(text) && this.#unconfirmedWrites.size > 0;
    return this.#unconfirmedWrites.has(typed);
  }
}

/** Jupyter puts a notebook's outer braces on lines of their own. @param {string} text */
const isTruncated = (text) => text === '' || (text.startsWith('{\n') && !text.includes('\n}'));
