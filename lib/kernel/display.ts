import { randomUUID } from 'node:crypto';
import { inspect } from 'node:util';
import type { KernelMessage } from '@jupyterlab/services';

/** One output in several forms: from MIME type to text or, for JSON types, to an object. */
export type Bundle = Record<string, string | { [key: string]: Json }>;
type Json = string | number | boolean | null | Json[] | { [key: string]: Json };

/** What a cell shows while it runs. */
export interface Display {
  type: 'display_data' | 'update_display_data';
  content: KernelMessage.IDisplayDataMsg['content'];
}

/** A value says itself how it's shown, through a method of this name that returns a `Bundle`. */
const DISPLAY = Symbol.for('Jupyter.display');

export async function bundleOf(value: unknown): Promise<Bundle> {
  const display: unknown = Object(value)[DISPLAY];
  if (typeof display !== 'function') return { 'text/plain': inspect(value) };
  return inForm(await display.call(value));
}

/** Jupyter wants bytes in base64, and JSON as objects. */
function inForm(bundle: Record<string, unknown>): Bundle {
  const entries = Object.entries(bundle).map(([type, data]) => {
    if (data instanceof Uint8Array) return [type, Buffer.from(data).toString('base64')];
    return [type, typeof data === 'string' && /[/+]json$/.test(type) ? JSON.parse(data) : data];
  });
  // A value that JSON can't represent has to throw here, in its cell, and not in the kernel's thread.
  return JSON.parse(JSON.stringify(Object.fromEntries(entries)));
}

const TYPES = {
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

/** What cells get for `import * as tslab from 'tslab'`: its display functions. */
export function tslab(
  publish: (type: Display['type'], content: Display['content']) => void,
): object {
  const displayAs = (display_id?: string) => {
    let message: Display['type'] = 'display_data';
    const raw = (type: string, value: unknown) => {
      const transient = { display_id };
      publish(message, { data: inForm({ [type]: value }), metadata: {}, transient });
      if (display_id) message = 'update_display_data'; // takes the place of the one before
    };
    const methods = Object.entries(TYPES).map(([name, type]) => [name, raw.bind(null, type)]);
    return { ...Object.fromEntries(methods), raw };
  };
  return { display: displayAs(), newDisplay: () => displayAs(crypto.randomUUID()) };
}

/**
 * One line of a cell's output that says what the cell is waiting for. Each report replaces the one
 * before. The metadata lets `course/progress.py` leave the line out of saved notebooks.
 */
export class ProgressLine {
  #displayId?: string;

  constructor(private readonly publish: (display: Display) => void) {}

  show(text: string): void {
    this.#send({ 'text/plain': text });
  }

  /** Jupyter cannot delete a single output, but it draws nothing for one that has no data. */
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
