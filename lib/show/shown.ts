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

/** One below the other. */
export function stack(...parts: Shown[]): Shown {
  return new Shown(
    parts.map(({ html }) => html).join(''),
    parts.map(({ text }) => text).join('\n'),
  );
}

export function paragraph(html: string): Shown {
  return new Shown(`<p>${html}</p>`, printable(unescape(html.replace(/<[^>]*>/g, ''))));
}

/** Shades that can be read on JupyterLab's white and on its black. */
export const COLOURS: Record<string, string> = {
  A: '#1c7fc0',
  B: '#c85801',
  C: '#048a64',
  violation: '#d0392b',
  grey: '#797979',
};

/** Letters as HTML, each client's in its colour. */
export function letters(ordering: string): string {
  return [...ordering]
    .map((letter) =>
      COLOURS[letter] ? `<b style="color:${COLOURS[letter]}">${letter}</b>` : bold(letter),
    )
    .join('');
}

export const bold = (text: string): string => `<b>${escape(text)}</b>`;
export const quiet = (text: string): string => `<span style="opacity:0.65">${escape(text)}</span>`;
/** With a type of its own: lodash's types would cost each notebook's first import 100 ms. */
export const escape: (text: string) => string = lodashEscape;

/** An SVG as an image, since notebooks strip an inline one from saved results. */
export function svgImage(svg: string, alt: string, attributes = 'style="max-width:100%"'): string {
  // btoa takes only Latin-1.
  const ascii = svg.replace(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`);
  return `<img alt="${escape(alt)}" ${attributes} src="data:image/svg+xml;base64,${btoa(ascii)}">`;
}

function forNotebook(html: string): string {
  // Jupyter would set what stands between two dollar signs, as in SQL's `$1 AND $2`, as a formula.
  const looksLikeTex = /\$|\\[([b]/.test(html);
  return (
    FOLDED + (looksLikeTex ? `<div class="mathjax_ignore tex2jax_ignore">${html}</div>` : html)
  );
}

interface TslabGlobal {
  __tslab__?: { require(name: 'tslab'): { display: { raw(type: string, data: unknown): void } } };
}

/**
 * Plain tslab only prints a cell's value, so the value has to display itself while it's being printed. The kernel's own
 * `require` gives the tslab that's running, and keeps it out of browser bundles.
 *
 * @returns false anywhere else.
 */
export function showOnTslab(type: string, data: unknown): boolean {
  const kernel = (globalThis as TslabGlobal).__tslab__;
  kernel?.require('tslab').display.raw(type, data);
  return kernel !== undefined;
}
