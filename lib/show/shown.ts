// `Shown`, the result type of everything in this directory, and the helpers that build its HTML.
// Undocumented: This file and grade/questions/check.ts rely on tslab's global `__tslab__`.
import lodashEscape from 'lodash/escape';
import unescape from 'lodash/unescape';
import { printable } from './text';

/** JupyterLab shows this line in place of a saved result that's folded. */
const FOLDED = '<!-- Run this cell to see the result -->\n';

/** A result that a notebook draws and a terminal prints. */
export class Shown {
  constructor(
    readonly html: string,
    readonly text: string,
  ) {}

  [Symbol.for('Jupyter.display')](): Record<string, string> {
    return { 'text/html': forNotebook(this.html), 'text/plain': this.text };
  }

  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return showOnTslab('text/html', forNotebook(this.html)) ? '' : this.text;
  }
}

/** Returns a result that shows the parts one below the other. */
export function stack(...parts: Shown[]): Shown {
  return new Shown(
    parts.map(({ html }) => html).join(''),
    parts.map(({ text }) => text).join('\n'),
  );
}

/** Returns a paragraph of HTML, whose text form is the same content without the tags. */
export function paragraph(html: string): Shown {
  return new Shown(`<p>${html}</p>`, printable(unescape(html.replace(/<[^>]*>/g, ''))));
}

/** Colours that are legible in both the light and the dark theme of JupyterLab. */
export const COLOURS: Record<string, string> = {
  A: '#1c7fc0',
  B: '#c85801',
  C: '#048a64',
  violation: '#d0392b',
  grey: '#797979',
};

/** Returns an ordering as HTML, with each client's letters in that client's colour. */
export function colouredOrdering(ordering: string): string {
  return [...ordering]
    .map((letter) =>
      COLOURS[letter] ? `<b style="color:${COLOURS[letter]}">${letter}</b>` : bold(letter),
    )
    .join('');
}

/** Returns the text as bold HTML. */
export const bold = (text: string): string => `<b>${escape(text)}</b>`;
/** Returns the text as bold HTML in the colour of a violation. */
export const alarming = (text: string): string =>
  `<b style="color:${COLOURS.violation}">${escape(text)}</b>`;
/** Returns the text as faint HTML. */
export const quiet = (text: string): string => `<span style="opacity:0.65">${escape(text)}</span>`;
/**
 * Returns the text with HTML's special characters escaped. The type is written out because loading
 * lodash's types would add 100 ms to each notebook's first import.
 */
export const escape: (text: string) => string = lodashEscape;

/** Returns JSON that is safe in an attribute between single quotation marks. */
export function jsonAttribute(data: object): string {
  return JSON.stringify(data).replace(
    /['&<>]/g,
    (character) => `\\u00${character.charCodeAt(0).toString(16)}`,
  );
}

/** Returns an `<img>` element for an SVG, because Jupyter removes inline SVG from saved outputs. */
export function svgImage(svg: string, alt: string, attributes = 'style="max-width:100%"'): string {
  // btoa takes only Latin-1.
  const ascii = svg.replace(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`);
  return `<img alt="${escape(alt)}" ${attributes} src="data:image/svg+xml;base64,${btoa(ascii)}">`;
}

function forNotebook(html: string): string {
  // Jupyter would typeset the text between two dollar signs, as in SQL's `$1 AND $2`, as a formula.
  const looksLikeTex = /\$|\\[([b]/.test(html);
  return (
    FOLDED + (looksLikeTex ? `<div class="mathjax_ignore tex2jax_ignore">${html}</div>` : html)
  );
}

interface TslabGlobal {
  __tslab__?: { require(name: 'tslab'): { display: { raw(type: string, data: unknown): void } } };
}

/**
 * Displays data if the kernel is plain tslab, and returns whether it is. That kernel only prints a
 * cell's value, so the value has to display itself while it is being printed. Using the kernel's
 * own `require` finds the running copy of tslab, and keeps tslab out of browser bundles.
 */
export function showOnTslab(type: string, data: unknown): boolean {
  const kernel = (globalThis as TslabGlobal).__tslab__;
  kernel?.require('tslab').display.raw(type, data);
  return kernel !== undefined;
}
