// Finds the characters that pasting brings into SQL and Lua, such as a non-breaking space. They look
// like a space or like nothing, but neither language treats them as whitespace. This module imports
// nothing, so that the course's servers can use it without loading `race`.

type Language = 'SQL' | 'Lua';

const INVISIBLE = /(?! )[\p{Z}\u0085\p{Default_Ignorable_Code_Point}]/gu;
const SPACE = /[\p{Z}\u0085]/u;
const NON_BREAKING_SPACE = /[\u00a0\u2007\u202f]/;

/** Matches a comment, which the first group captures, or quoted text. */
const COMMENT_OR_QUOTED: Record<Language, RegExp> = {
  SQL: /(--[^\n\r]*|\/\*[^]*?\*\/)|\bE'(?:[^'\\]|\\[^]|'')*'|'[^']*'|"[^"]*"|(?<![\w$])(\$(?:[a-z_]\w*)?\$)[^]*?\2/gi,
  Lua: /(--\[(=*)\[[^]*?\]\2\]|--[^\n\r]*)|\[(=*)\[[^]*?\]\3\]|'(?:[^'\\]|\\[^])*'|"(?:[^"\\]|\\[^])*"/g,
};

/** An excerpt includes up to this many characters on each side of the invisible character. */
const CONTEXT_LENGTH = 15;

/** Returns SQL as it looks: outside quotes, unusual spaces are ordinary, and zero-width characters are gone. */
export function asItLooks(sql: string): string {
  const code = hide(sql, 'SQL', 'comments and quotes');
  return sql.replace(INVISIBLE, (character: string, index: number) => {
    if (code[index] === ' ') return character;
    return SPACE.test(character) ? ' ' : '';
  });
}

/** An invisible character that may be the cause of a failure. */
export interface Invisible {
  /** Sentences that name the character, show where it is, and say what to do. */
  note: string;
  isQuoted: boolean;
}

/** Returns the first invisible character outside quotes, or else the first inside them. Comments don't count. */
export function findInvisible(source: string, language: Language): Invisible | undefined {
  const unquoted = hide(source, language, 'comments and quotes').search(INVISIBLE);
  const index = unquoted >= 0 ? unquoted : hide(source, language, 'comments').search(INVISIBLE);
  if (index < 0) return undefined;

  const character = String.fromCodePoint(source.codePointAt(index)!);
  const kind = NON_BREAKING_SPACE.test(character) ? 'a non-breaking space' : 'an unusual space';
  const [name, advice] = SPACE.test(character)
    ? [kind, 'Replace it with an ordinary space']
    : ['an invisible character', 'Delete it'];
  const subject = language === 'SQL' ? 'The SQL' : 'The Lua script';
  return {
    note: `${subject} contains ${name}, shown here as ${labelOf(character)}: \`${excerpt(source, index)}\`. ${advice}${unquoted < 0 ? ' unless it is intended' : ''}.`,
    isQuoted: unquoted < 0,
  };
}

/** Returns whether a warning is a note from `findInvisible`. */
export function isNoteOnInvisible(warning: string): boolean {
  return /^The .*, shown here as <U\+/.test(warning);
}

/** If an invisible character may have caused PostgreSQL's error, adds a note to the error and returns the character. */
export function annotateSqlError(error: unknown, sql: unknown): Invisible | undefined {
  // The classes 42 and 22 are syntax errors, unknown names and invalid values.
  if (typeof sql !== 'string' || !/^(42|22)/.test(Object(error).code)) return undefined;
  return annotate(error as Error, findInvisible(sql, 'SQL'));
}

/** Works like `annotateSqlError`, for Redis's reply to a command that runs or loads a script. */
export function annotateLuaError(
  reply: unknown,
  command: string,
  args: unknown[],
): Invisible | undefined {
  if (!(reply instanceof Error) || !/^(EVAL|EVAL_RO|SCRIPT)$/i.test(command)) return undefined;
  const script = args[/^SCRIPT$/i.test(command) ? 1 : 0];
  const found = findInvisible(String(script), 'Lua');
  return reply.message.startsWith('ERR') ? annotate(reply, found) : undefined;
}

function annotate(error: Error, found: Invisible | undefined): Invisible | undefined {
  if (!found) return undefined;
  const { message, stack } = error;
  error.message = `${message}. ${found.note}`;
  // A notebook shows the stack, which has its own copy of the message.
  error.stack = stack?.replace(message, () => error.message);
  return found;
}

/** Overwrites parts of the source with spaces, so that the rest keeps its position. */
function hide(
  source: string,
  language: Language,
  parts: 'comments' | 'comments and quotes',
): string {
  return source.replace(COMMENT_OR_QUOTED[language], (text: string, comment?: string) =>
    comment || parts === 'comments and quotes' ? ' '.repeat(text.length) : text,
  );
}

/** Returns the part of a line around an index, with a label in place of each invisible character. */
function excerpt(source: string, index: number): string {
  // A backtick would end the code span that the excerpt is shown in.
  const boundary = /[\p{Cc}`](?<!\u0085)/u;
  const before = source
    .slice(Math.max(0, index - CONTEXT_LENGTH), index)
    .split(boundary)
    .at(-1)!;
  const [rest] = source.slice(index, index + 1 + CONTEXT_LENGTH).split(boundary);
  return (before + rest).replace(INVISIBLE, labelOf).trim();
}

function labelOf(character: string): string {
  return `<U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}>`;
}
