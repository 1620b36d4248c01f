// Recognises the edits after which a check gives no verdict.

export const RESTORE_CHECK =
  "This cell's check is missing, so your answer isn't checked. Copy your answer, and press Ctrl+Z (⌘Z on a Mac) in the cell until its original code returns, including `await check…`. Then paste your answer over only the code that it replaces. If you can't undo, `npm run reset -- NUMBER` restores the notebook with that number, and keeps a copy of yours.";

export const RENAME_CHECK =
  "Your code defines its own `check`, which hides the course's `check` function. Rename yours, run its cell, and then run this cell again.";

/** Returns whether a cell's id names a check, as `ts-task-token` and `ts-check-1-6-…` do, that none of the sources calls. */
export function lacksCheck(cellId: string, sources: string[]): boolean {
  const task = /^ts-(?:task|challenge)-([a-z-]+)$/.exec(cellId)?.[1].replaceAll('-', '');
  const question = /^ts-(?:await-)?check-(\d+-\d+)/.exec(cellId)?.[1].replace('-', '\\.');
  const call = task ? `check\\w*${task}\\s*\\(` : question && `check\\s*\\(\\s*.${question}`;
  return call !== undefined && !new RegExp(call, 'i').test(sources.join());
}

/** Returns whether a cell is the check of an exercise's question. */
export const checksQuestion = (source: string): boolean => /^await check\('\d+\.\d+'/.test(source);
