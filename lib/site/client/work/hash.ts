/**
 * Returns the FNV-1a hash of a text. Saved work contains these hashes, so the algorithm must not
 * change.
 */
export function hash(text: string): string {
  let sum = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193);
  return (sum >>> 0).toString(36);
}
