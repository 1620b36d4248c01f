// Recognises the cells of the exercises' challenges. A grade leaves them out, so that nothing in
// them can cost a point.

/** Matches the cell as the course wrote it: it first imports its check, and later calls it. */
const CHALLENGE_SOURCE =
  /^\s*import\s*\{\s*(checkPredictions|checkFencedJob|checkLeaseLock)\b[^]*\b\1\(/;

/**
 * Returns whether a code cell holds a challenge. Its source counts as well as its id, because a
 * copy of the cell gets a new id, and some editors save no ids.
 */
export function isChallenge({ id, source }: { id?: string; source: string }): boolean {
  return Boolean(id?.startsWith('ts-challenge-')) || CHALLENGE_SOURCE.test(source);
}
