// Finds a cell below a check that may make the grade differ from that check's result. It needs the
// cells' compiler, which is large, so only the pages that show a grade import this file.
import memoize from 'lodash/memoize';
import { findLaterChanges } from '../../../grade/runner/run/later-change';
import { referencesOf } from '../../../kernel/compiler/references';
import { originOf } from '../../../kernel/notebook/origin';
import type { CodeCell } from '../course';
import { namesOf, parseCell } from '../worker/compile';

type CellFacts = Parameters<typeof findLaterChanges>[1][number];

/** Returns a function that finds the later cell for the check at a position, and the name that the cell changes. */
export function laterChangesIn(
  sources: string[],
): (check: number) => { index: number; name: string } | undefined {
  const cells = sources.map((source) => ({ ...factsOf(source) }));
  return (check) => {
    const answer = cells[check].uses?.find((name) => name !== 'check') ?? '';
    const [above, below] = [cells.slice(0, check), cells.slice(check)];
    const redefinition = originOf(answer, below);
    if (redefinition) return { index: cells.indexOf(redefinition), name: answer };
    const change = findLaterChanges(answer, above, below).at(0);
    return change && { index: cells.indexOf(change.cell), name: change.name };
  };
}

/** Returns a note for each question whose grade may differ from the result of its check. */
export function describeForGrade(cells: Pick<CodeCell, 'question'>[], sources: string[]): string[] {
  const changeAfter = laterChangesIn(sources);
  return cells.flatMap(({ question }, index) => {
    const change = question && changeAfter(index);
    if (!change) return [];
    const [start] = sources[change.index].trim().split('\n');
    return `The grade for ${question} may differ from the result of its check, because a later cell redefines or may modify ${change.name}. That cell begins with “${start}”.`;
  });
}

/** This runs for every cell after each key press, so it remembers its results. */
const factsOf = memoize((source: string): CellFacts => {
  try {
    const { program, code } = parseCell(source);
    const defined = program.body.flatMap(namesOf).map(({ name }) => name);
    return { ...referencesOf(program, code), defined };
  } catch {
    return { defined: [] }; // A cell with a syntax error doesn't run, so it changes nothing.
  }
});
