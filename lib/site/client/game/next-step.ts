// Works out how far a puzzle's party has got in the steps that the briefing lists. A saved graph
// doesn't record this, so it is derived from the party's moves.
import type { Briefing } from '../../../explore/puzzle';
import type { MoveGraph } from '../../../show/move-graph';
import { positionAfter } from './graph';

type Party = Briefing['parties'][number];

/**
 * Returns the index of a party's next step, or undefined if the party can't move now. A party takes
 * its steps in order, and returns to its first step when it retries. A move whose label begins like
 * that of the first move is a retry, unless the list repeats the first step here and the previous
 * move was accepted.
 */
export function nextStepOf(graph: MoveGraph, party: Party, ordering: string): number | undefined {
  const { letters, steps } = party;
  const rowAfter = (played: string, letter: string): MoveGraph['rows'][number] =>
    graph.rows[positionAfter(graph, played).moves[letter][0]];
  const next = [...letters].find((letter) => letter in positionAfter(graph, ordering).moves);
  if (next === undefined) return undefined;
  const moves = [...ordering, next].flatMap((letter, i) =>
    letters.includes(letter) ? rowAfter(ordering.slice(0, i), letter) : [],
  );
  const labels = moves.map(({ says, tries = says }) => tries);
  let index = 0;
  for (let i = 1; i < moves.length; i += 1) {
    const isListed = steps[index + 1] === steps[0] && !moves[i - 1].refused;
    const isRetry = labels[i].startsWith(labels[0]) && !isListed;
    index = isRetry ? 0 : Math.min(index + 1, steps.length - 1);
  }
  return index;
}
