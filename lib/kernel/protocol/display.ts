import { randomUUID } from 'node:crypto';
import { inspect } from 'node:util';
import type { KernelMessage } from '@jupyterlab/services';

/** One output in several formats. It maps each MIME type to a text or, for a JSON type, to an object. */
export type Bundle = Record<string, string | { [key: string]: Json }>;
export type Metadata = Record<string, Json>;
type Json = string | number | boolean | null | Json[] | { [key: string]: Json };

/** An output that a cell displays while it runs. */
export interface Display {
  type: 'display_data' | 'update_display_data';
  content: KernelMessage.IDisplayDataMsg['content'];
}

/** A value can choose how it is displayed, with a method under this key that returns a `Bundle`. */
const DISPLAY = Symbol.for('Jupyter.display');
const ADD_AWAIT =
  "\nThe cell ended before this promise settled. To see its result, add `await` before the cell's last expression.";

/** Returns the output that displays a value. By default, that is the text that Node would print. */
export async function bundleOf(value: unknown): Promise<Bundle> {
  const display: unknown = Object(value)[DISPLAY];
  if (typeof display === 'function') return encodeBundle(await display.call(value));
  const text = inspect(value);
  return { 'text/plain': /^Promise \{\s+<pending>/.test(text) ? text + ADD_AWAIT : text };
}

/** A value can give its output metadata, with a method under this key that returns an object. */
const METADATA = Symbol.for('Jupyter.metadata');

/**
 * Returns the metadata for the output that displays a cell's value.
 *
 * @param code is passed to the value's method. It has the trimmed source of the cell, and then of
 *   every cell that defined a value which the cell reads. It is empty if no run from the top could
 *   compute that value, as `code-behind.ts` explains.
 */
export function metadataOf(value: unknown, code: string[]): Metadata {
  const metadata: unknown = Object(value)[METADATA];
  if (typeof metadata !== 'function') return {};
  return JSON.parse(JSON.stringify({ ...metadata.call(value, code) }));
}

/** Jupyter's protocol requires binary data in base64, and JSON as an object instead of a string. */
function encodeBundle(bundle: Record<string, unknown>): Bundle {
  const entries = Object.entries(bundle).map(([type, data]) => {
    if (data instanceof Uint8Array) return [type, Buffer.from(data).toString('base64')];
    return [type, typeof data === 'string' && /[/+]json$/.test(type) ? JSON.parse(data) : data];
  });
  // A value that JSON can't represent has to throw here, in its cell, and not in the kernel's thread.
  return JSON.parse(JSON.stringify(Object.fromEntries(entries)));
}

const MIME_TYPES = {
  javascript: 'text/javascript',
  html: 'text/html',
  markdown: 'text/markdown',
  latex: 'text/latex',
  svg: 'image/svg+xml',
  png: 'image/png',
  jpeg: 'image/jpeg',
  gif: 'image/gif',
  pdf: 'application/pdf',
  text: 'text/plain',
};

/** Returns the module that a cell gets when it imports `tslab`. It has tslab's display functions. */
export function tslab(
  publish: (type: Display['type'], content: Display['content']) => void,
): object {
  const displayAs = (display_id?: string) => {
    let message: Display['type'] = 'display_data';
    const raw = (type: string, value: unknown) => {
      const transient = { display_id };
      publish(message, { data: encodeBundle({ [type]: value }), metadata: {}, transient });
      if (display_id) message = 'update_display_data'; // Later calls replace this output.
    };
    const methods = Object.entries(MIME_TYPES).map(([name, type]) => [name, raw.bind(null, type)]);
    return { ...Object.fromEntries(methods), raw };
  };
  return { display: displayAs(), newDisplay: () => displayAs(randomUUID()) };
}

/**
 * One line of a cell's output that says what the cell is waiting for. Each report replaces the one
 * before. The metadata lets `course/progress.py` leave the line out of saved notebooks.
 */
export class ProgressLine {
  #displayId?: string;

  constructor(private readonly publish: (display: Display) => void) {}

  /** Displays the text in place of the previous report. */
  show(text: string): void {
    this.#send({ 'text/plain': text });
  }

  /** Hides the line. Jupyter cannot delete a single output, but it draws nothing for one without data. */
  remove(): void {
    if (this.#displayId) this.#send({});
    this.#displayId = undefined;
  }

  #send(data: Record<string, string>): void {
    const type = this.#displayId ? 'update_display_data' : 'display_data';
    const transient = { display_id: (this.#displayId ??= randomUUID()) };
    this.publish({ type, content: { data, metadata: { progress: true }, transient } });
  }
}
