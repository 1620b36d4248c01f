// Makes text from a learner's code or files safe to show in a terminal, a spreadsheet or an SVG.

/** Control characters, the marks that reverse the direction of text, and what XML doesn't allow. */
const UNSAFE = /[\p{Cc}\p{Bidi_Control}\p{Cs}\ufffe\uffff]/gu;

// oxlint-disable-next-line no-control-regex -- Finding control characters is its purpose.
const TERMINAL_CODES = /\x1b\[[0-?]*[ -/]*[@-~]/g;

/** Returns the text with its unsafe characters written as escapes, such as `\u001b`. Line breaks stay. */
export function printable(text: string): string {
  return text.replace(UNSAFE, (character) => {
    if (character === '\n') return character;
    return character === '\t' ? '\\t' : escapeOf(character);
  });
}

/**
 * Returns the text on one line, with its line breaks and other unsafe characters written as escapes.
 * The escapes are those of JSON, so JSON text keeps its meaning.
 */
export function printableLine(text: string): string {
  return text.replace(UNSAFE, escapeOf);
}

/** Returns the text on one line, without colour codes, and with a space for each run of unsafe characters. */
export function flatten(text: string): string {
  return text.replace(TERMINAL_CODES, '').replace(UNSAFE, ' ').replace(/\s+/g, ' ');
}

function escapeOf(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
