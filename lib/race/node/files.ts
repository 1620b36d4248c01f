// Keeps the times of real files consistent with the simulated clock, and warns about writes.
// Undocumented: This file relies on Node's `process.binding('fs')`.
import { constants } from 'node:fs';
import { resolve } from 'node:path';
import { START_MS } from '../core/globals';
import { running } from '../core/host';
import type { Patches } from '../core/patches';
import { realProcess } from './process';

/** Node's native file functions that change a file, with the position of its path in the arguments. */
const WRITES: Record<string, number> = {
  open: 0,
  openFileHandle: 0,
  writeFileUtf8: 0,
  mkdir: 0,
  mkdtemp: 0,
  rmdir: 0,
  rmSync: 0,
  unlink: 0,
  utimes: 0,
  rename: 1,
  copyFile: 1,
  cpSyncOverrideFile: 1,
  cpSyncCopyDir: 1,
  link: 1,
  symlink: 1,
};
/** Node 26 also writes through these native classes. Their method `run` gets the path, if there is one. */
const WRITE_JOBS = ['WriteFileJob', 'CpDirJob'];
const WRITE_FLAGS = constants.O_WRONLY | constants.O_RDWR | constants.O_CREAT;

/** Where a native `stat` result has the seconds of its four times. The nanoseconds follow each. */
const TIME_FIELDS = [10, 12, 14, 16];
/** The file system's clock is coarser than `Date.now`, and a network drive's may be a little off. */
const CLOCK_TOLERANCE_MS = 1_000;

const WARNING =
  'A client wrote to the file system. race does not schedule file operations or reset files ' +
  'between runs, so races on files were not tried, and one run may have affected the next. To ' +
  'test such races, put a stand-in for the files into inMemory.';

type NativeFunctions = Record<string, unknown>;
type StatFields = Float64Array | BigInt64Array;

/**
 * Intercepts the native functions beneath node:fs. Patching node:fs itself would miss libraries
 * such as graceful-fs, which copy its functions when they are loaded.
 */
export class Files {
  readonly #realNow = Date.now;
  readonly #realStartMs = Date.now();
  /** The simulated time of the last write to each path. */
  readonly #writtenAtMs = new Map<string, number>();
  /** The paths whose times were set with `utimes`, and which have not been written since. */
  readonly #setExplicitly = new Set<string>();
  #lastWriteMs = START_MS;

  /** Patches the functions that write files or read their times. */
  intercept(patches: Patches): void {
    const native = nativeFunctions();
    for (const name of Object.keys(WRITES).filter((each) => each in native)) {
      patches.intercept(native, name, (callReal, args) => {
        if (!name.startsWith('open') || Number(args[1]) & WRITE_FLAGS)
          this.#noteWrite(name, args[WRITES[name]]);
        return callReal();
      });
    }
    for (const name of WRITE_JOBS.filter((each) => each in native)) {
      patches.intercept(Object(native[name]).prototype, 'run', (callReal, [file]) => {
        this.#noteWrite(name, file);
        return callReal();
      });
    }
    for (const name of ['stat', 'lstat', 'fstat'].filter((each) => each in native)) {
      patches.intercept(native, name, (callReal, args) =>
        running.actor ? this.#stat(callReal, args, running.actor.nowMs()) : callReal(),
      );
    }
  }

  #noteWrite(name: string, file: unknown): void {
    const { actor } = running;
    if (!actor) return;
    actor.warn?.(WARNING);
    this.#lastWriteMs = actor.nowMs();
    const path = resolve(String(file));
    this.#writtenAtMs.set(path, this.#lastWriteMs);
    if (name === 'utimes') this.#setExplicitly.add(path);
    else this.#setExplicitly.delete(path);
  }

  /** The result is returned, promised, or passed to the `oncomplete` of a request object. */
  #stat(callReal: () => unknown, [file, , request]: unknown[], nowMs: number): unknown {
    const translate = (fields?: StatFields): StatFields | undefined => {
      if (ArrayBuffer.isView(fields)) this.#translate(fields, file, nowMs);
      return fields;
    };
    const { oncomplete } = Object(request);
    if (oncomplete) {
      Object(request).oncomplete = (error: unknown, fields?: StatFields): void =>
        oncomplete.call(request, error, translate(fields));
    }
    const result = callReal();
    if (typeof request === 'symbol') return (result as Promise<StatFields>).then(translate);
    return translate(result as StatFields | undefined);
  }

  #translate(fields: StatFields, file: unknown, nowMs: number): void {
    const path = resolve(String(file));
    // A file descriptor doesn't tell us its path, so it gets the time of the last write to any file.
    const writtenAtMs = typeof file === 'number' ? this.#lastWriteMs : this.#writtenAtMs.get(path);
    const convert = typeof fields[0] === 'bigint' ? BigInt : Number;
    for (const index of TIME_FIELDS) {
      const realMs = Number(fields[index]) * 1_000 + Number(fields[index + 1]) / 1e6;
      // A time in the real future was set with `utimes`, from the simulated clock.
      if (realMs > this.#realNow() + CLOCK_TOLERANCE_MS) continue;
      const ageAtStartMs = Math.round(this.#realStartMs - realMs);
      if (ageAtStartMs > CLOCK_TOLERANCE_MS && this.#setExplicitly.has(path)) continue;
      // An older file keeps the age that it had when the search began.
      const ms =
        ageAtStartMs > CLOCK_TOLERANCE_MS
          ? START_MS - ageAtStartMs
          : Math.min(nowMs, writtenAtMs ?? START_MS);
      fields[index] = convert(Math.floor(ms / 1_000));
      fields[index + 1] = convert((ms % 1_000) * 1e6);
    }
  }
}

/** Node's permission model denies access to them, in which case files keep their real times. */
function nativeFunctions(): NativeFunctions {
  try {
    return Reflect.get(realProcess, 'binding')('fs');
  } catch {
    return {};
  }
}
