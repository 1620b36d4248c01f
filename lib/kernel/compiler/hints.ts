/**
 * Adds the compiler's hints, such as "Did you forget to use 'await'?", to a type error's first line.
 * The other related messages, such as "'a' is declared here.", mean nothing without their locations.
 */
export function withHints(message: string, related: string[]): string {
  const hints = new Set(related.filter((text) => text.endsWith('?') && !message.includes(text)));
  return message.replace(/.*/, (firstLine) => [firstLine, ...hints].join(' '));
}
