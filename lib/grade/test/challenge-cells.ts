import assert from 'node:assert/strict';
import path from 'node:path';
import { compileCell } from '../../kernel/compiler/compile';
import { Cells } from '../../kernel/runner/run';
import { LIBRARY_ROOT } from '../../root';
import { isChallenge } from '../challenges';
import type { Checked } from '../checks/verdict';
import { EXERCISES } from '../runner/cells';
import { type Notebook, parseNotebook, sourceOf } from '../runner/read-notebook';
import { shipped } from '../../test/shipped';

/** Returns an exercise's solution as it was shipped. */
export function solutionOf(exercise: number): Notebook {
  return parseNotebook(shipped(EXERCISES[exercise - 1].solution!));
}

/** Returns the model answer and the stub of an exercise's challenge. */
export function challengeOf(exercise: number): { model: string; stub: string } {
  const cell = solutionOf(exercise).cells.find((each) => isChallenge({ source: sourceOf(each) }));
  assert.ok(cell, `Exercise ${exercise} has no challenge.`);
  return { model: sourceOf(cell), stub: Object(cell.metadata?.lease_lab).stub.join('') };
}

/** Runs a challenge's cell on its own, after making these replacements, and returns its result. */
export async function runChallenge(
  source: string,
  ...changes: [from: string, to: string][]
): Promise<Checked> {
  for (const [from, to] of changes) {
    assert.ok(source.includes(from), `The cell doesn't contain ${from}`);
    source = source.replace(from, () => to);
  }
  const cells = new Cells(path.join(LIBRARY_ROOT, 'exercises'));
  await cells.run(compileCell(source.replace(/^await check/m, 'const checked = $&')));
  return cells.names.checked as Checked;
}
