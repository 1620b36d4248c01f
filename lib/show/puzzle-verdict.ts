// Tells a learner whether their design for a puzzle is correct, and if it isn't, why not.
import isEqual from 'lodash/isEqual';
import type { Exploration, PropertyResult } from '../explore/explore';
import { judge, type Judgement, malformed } from '../explore/judge';
import { type Puzzle, puzzleOf } from '../explore/puzzle';
import { mustHold, type World } from '../explore/world';
import { pictureOf } from './counterexample';
import { moveGraph } from './move-graph';
import { playModel } from './play-scheduler';
import { withVerdict } from './record';
import { bold, escape, paragraph, Shown, stack } from './shown';
import { words } from './words';

/** What is shown for a race on the board. Any other failure is always drawn. */
type View = 'board' | 'failing run';
type Failure = Extract<Judgement, { kind: 'fails' }>;

const SHORTENED = 'Your list is long, so the game leaves out repeated steps that change nothing.';
const NO_DIFFERENCE = 'Your change makes no difference to the outcome of any ordering in the game.';

/** Returns the verdict on a puzzle's design, and the counts of the world that decided it. */
export function puzzleVerdict(board: World<unknown>, view: View): [Shown, Exploration] {
  const show = (judgement: Judgement): [Shown, Exploration] => [
    verdictOf(judgement, puzzleOf(board)!, view),
    judgement.result,
  ];
  try {
    return show(judge(board));
  } catch (error) {
    // Drawing runs the design again, so a design that keeps state may be noticed only now.
    return show(malformed(error));
  }
}

function verdictOf(judgement: Judgement, puzzle: Puzzle, view: View): Shown {
  if (judgement.kind === 'malformed') {
    return failing(headline('✗', "Your design can't be tested.", judgement.problem));
  }
  if (judgement.kind === 'fails') return failureOf(judgement, puzzle, view);
  const larger = puzzle.larger.map(({ when }) => `when ${when}`);
  const list = new Intl.ListFormat('en-GB').format(larger);
  const also = list && ` It also works ${list}.`;
  const detail = `It works in every ordering of the game.${also}`;
  return withVerdict(headline('✓', 'Your design passes.', detail), 'passed');
}

function failureOf(failure: Failure, puzzle: Puzzle, view: View): Shown {
  const { result, when } = failure;
  const failed = result.properties.filter(({ ok }) => !ok);
  const violated = failed.filter(mustHold);
  const where = when ? `It works in the game, but not when ${when}. ` : '';
  const notCorrect = (reason: string): Shown =>
    headline('✗', 'Your design is not correct yet.', where + reason);

  if (violated.length === 0) {
    const harm = failed.length > 0 ? harmOf(failed[0], puzzle) : 'No step does anything.';
    const reason = when ? harm : `It avoids the race, but it doesn't do its job. ${harm}`;
    return failing(notCorrect(reason));
  }
  const note = puzzle.isShortened ? [paragraph(SHORTENED)] : [];
  const race = when ? undefined : raceOf(failure, violated, puzzle);
  if (!race) return failing(notCorrect(harmOf(violated[0], puzzle)), ...note, run(violated[0]));

  // The original design is the puzzle's unsolved state, so it isn't recorded as a failed attempt.
  const isOriginal = race.playsLikeOriginal && !puzzle.hasEditedCode;
  const show = isOriginal ? stack : failing;
  const effect = race.playsLikeOriginal ? `${NO_DIFFERENCE} ` : '';
  const verdict = (goal: string): Shown =>
    isOriginal
      ? headline('○', 'This design has a race.', goal)
      : headline('✗', 'Your design still has a race.', effect + goal);
  if (view === 'failing run') return show(verdict(''), ...note, run(race.property));
  // Plain text can't be folded, so it leaves the answer out.
  const folded = new Shown(
    `<details><summary>Show a failing ordering</summary>${run(race.property).html}</details>`,
    'To see a failing ordering, replace `findTheRace` with `explore`, and run the cell again.',
  );
  const lead = isOriginal
    ? 'Your goal is to'
    : 'To see the race, play the game with this design and try to';
  const goal = `${lead} ${puzzle.briefing.goal}.`;
  return show(verdict(goal), ...note, playModel(race.graph), folded);

  function run(property: PropertyResult): Shown {
    const { failsIn, counterexample = '' } = property;
    const count =
      failsIn === result.orderings
        ? 'every ordering'
        : `${words(failsIn)} of ${words(result.orderings)} orderings`;
    return stack(
      paragraph(`The design fails in ${count}, such as this one:`),
      pictureOf(failure.world, counterexample, property, harmOf(property, puzzle)),
    );
  }
}

/** Returns the board's race, or undefined unless the briefing's goal can be both won and missed. */
function raceOf(
  { world, result }: Failure,
  violated: PropertyResult[],
  { original }: Puzzle,
): { graph: object; property: PropertyResult; playsLikeOriginal: boolean } | undefined {
  const [graph, originalGraph] = [moveGraph(world), moveGraph(original)!];
  const property = violated.find(({ name }) => originalGraph.goals.includes(name));
  if (!graph || !property || result.violations === result.orderings) return undefined;
  return { graph, property, playsLikeOriginal: isEqual(graph, originalGraph) };
}

const failing = (...parts: Shown[]): Shown => withVerdict(stack(...parts), 'failed');

const harmOf = ({ name }: PropertyResult, { briefing }: Puzzle): string =>
  briefing.harms[name] ?? `It fails the requirement "${name}".`;

/** @param detail plain text, in which backticks enclose code. */
function headline(mark: string, verdict: string, detail: string): Shown {
  const html = escape(detail).replace(/`([^`]+)`/g, '<code>$1</code>');
  return paragraph(`${mark} ${bold(verdict)} ${html}`.trim());
}
