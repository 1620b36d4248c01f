/**
 * Returns the letters that a key may stand for, with the best match first. A key of a non-Latin layout
 * also stands for the Latin letter that it has in shortcuts. The JupyterLab extension has the same
 * rule, and its `keys.unit.test.ts` tests both copies.
 */
export function lettersOf({ key, keyCode }: { key: string; keyCode: number }): string[] {
  const letters = [key, key.toUpperCase(), key.toLowerCase()];
  const latin = String.fromCharCode(keyCode);
  if (/[\p{ASCII}\p{Script=Latin}]/u.test(key) || !/[A-Z]/.test(latin)) return letters;
  const cases = [latin.toLowerCase(), latin];
  return [...letters, ...(key === key.toLowerCase() ? cases : cases.reverse())];
}
