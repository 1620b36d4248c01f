// A level that plays the graph of moves which `findTheRace` has computed for a model.
import groupBy from 'lodash/groupBy';
import mapValues from 'lodash/mapValues';
import uniqBy from 'lodash/uniqBy';
import { diagramOf } from '../../../show/diagram';
import { clientColour } from '../../../show/lanes';
import type { MoveGraph } from '../../../show/move-graph';
import type { TraceRow } from '../../../sim/trace';
import { drawBeads } from '../draw/beads';
import { chanceOfWinning, fewestSteps, positionAfter, replayOn } from './graph';
import type { Level, ListedLevel, Move, Replay } from './level';
import { nextStepOf } from './next-step';
import { rememberWin } from './progress';

/** Returns the level for a graph. Only a win on a level that is `listed` is saved. */
export function modelLevel(graph: MoveGraph, listed?: ListedLevel): Level {
  const { rows, goals, briefing, positions } = graph;
  const parties = briefing?.parties ?? [];
  const { clients } = diagramOf(graph);
  const violationAfter = (ordering: string) => positionAfter(graph, ordering).violates;
  const moveOf = ([row]: [number, number]): Move => {
    const { who, says, tries = says } = rows[row];
    return { who, says: tries, colour: clientColour(who, clients) ?? '' };
  };
  const allMoves = positions.flatMap(({ moves }) => Object.entries(moves));

  return {
    listed,
    story: listed?.story ?? '',
    goal: briefing?.goal ?? `violate the property ${goals.map((name) => `“${name}”`).join(' or ')}`,
    parties,
    labels: mapValues(groupBy(allMoves, 0), (moves) =>
      uniqBy(
        moves.map(([, move]) => moveOf(move)),
        'says',
      ),
    ),
    link: (ordering) => `#${listed?.name ?? 'model'},${ordering}`,
    moves: (ordering) => mapValues(positionAfter(graph, ordering).moves, moveOf),
    nextSteps: (ordering) => parties.map((party) => nextStepOf(graph, party, ordering)),
    run(ordering) {
      const played = rowsOf(graph, ordering);
      const isWon = violationAfter(ordering) !== undefined;
      const marked = played.slice(1, ordering.length + 1).map(({ who, refused }, i) => ({
        kind: clientColour(who, clients) ?? 'event',
        mark: isWon && i === ordering.length - 1 ? '*' : refused ? '!' : '',
      }));
      return { rows: played, ...lanesOf(graph), beads: drawBeads(marked, [...ordering]) };
    },
    odds(ordering) {
      const share = chanceOfWinning(graph, ordering);
      return { share, text: `${percentage(share)} of random games win` };
    },
    outcome(ordering) {
      const violates = violationAfter(ordering);
      if (violates === undefined) {
        const detail = 'Nothing went wrong in this ordering.';
        return { verdict: 'The run has ended.', detail, isComplete: false };
      }
      const verdict = `You won in ${stepCount(ordering.length)}.`;
      return { verdict, detail: harmOf(graph, violates), isComplete: true };
    },
    replay: (ordering) => listed?.fixed && replay(listed.fixed, ordering, listed.afterRejection),
    par: () => `The shortest winning ordering has ${stepCount(fewestSteps(graph))}.`,
    remember(ordering) {
      if (listed && violationAfter(ordering) !== undefined) rememberWin(listed.name, ordering);
    },
  };
}

/** All lanes are drawn from the start, so that the diagram doesn't shift during the game. */
function lanesOf(graph: MoveGraph): { lanes: string[]; servers: string[] } {
  const { lanes, clients } = diagramOf(graph);
  return { lanes, servers: lanes.filter((lane) => !clients.includes(lane)) };
}

/** Returns a row for the start, for each step, and for the world's `end` if that has run. */
function rowsOf(graph: MoveGraph, ordering: string): TraceRow[] {
  const { violates, end } = positionAfter(graph, ordering);
  const steps = [...ordering].map(
    (letter, i) => positionAfter(graph, ordering.slice(0, i)).moves[letter][0],
  );
  const rows = [0, ...steps, ...(end === undefined ? [] : [end])].map((row) => graph.rows[row]);
  if (violates === undefined) return rows;
  // The harm would squeeze the diagram's columns, so it is named below the diagram.
  return [...rows.slice(0, -1), { ...rows.at(-1)!, muted: false, violation: 'Your goal is met.' }];
}

function harmOf({ briefing }: MoveGraph, property: string): string {
  return briefing?.harms[property] ?? `The property “${property}” is violated.`;
}

function replay(fixed: MoveGraph, ordering: string, afterRejection?: string): Replay {
  const { kept, added } = replayOn(fixed, ordering);
  const { violates } = positionAfter(fixed, kept + added);
  const rows = rowsOf(fixed, kept + added);
  const says = 'Your ordering ends here, and the remaining steps follow.';
  if (added) rows.splice(kept.length + 1, 0, { atMs: 0, who: '', says, muted: true });
  const dropped = ordering.length - kept.length;
  const rejected = rows.findLast(({ refused }) => refused);
  const sentences = [
    violates === undefined
      ? 'With the fix, the run reaches its end and nothing goes wrong.'
      : harmOf(fixed, violates),
    rejected && afterRejection && `${rejected.who} ${afterRejection}`,
    dropped > 0 &&
      `The replay leaves out ${dropped} of your steps, which the fix made impossible at that point.`,
  ];
  return { run: { rows, ...lanesOf(fixed) }, verdict: sentences.filter(Boolean).join(' ') };
}

const stepCount = (steps: number): string => `${steps} ${steps === 1 ? 'step' : 'steps'}`;

/** Two significant digits keep a small chance from being rounded to 0%. */
const percentage = (share: number): string => `${Number((share * 100).toPrecision(2))}%`;
