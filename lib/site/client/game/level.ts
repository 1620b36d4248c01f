import type { Briefing } from '../../../explore/puzzle';
import type { RunPicture } from '../../../show/draw-run';
import type { MoveGraph } from '../../../show/move-graph';

/** A level as the game's page lists it. */
export interface ListedLevel {
  /** The level's permanent name in addresses and in saved progress. */
  name: string;
  title: string;
  story: string;
  chapter: string;
  /** The number of the lesson that explains the level, its address from the site's root, and a puzzle's cell. */
  lesson: { number: string; address: string; cellId?: string };
  /** What the player learns by completing the level. An older version of a lesson has none. */
  ending?: { fix: string; incident?: { text: string; url: string } };
  /** The moves of a lesson's puzzle. A level of the account game has none. */
  graph?: MoveGraph;
  /** The moves of the same puzzle with the lesson's fix. */
  fixed?: MoveGraph;
  /** What a client has to do if the fixed design rejects its step, as words that follow its name. */
  afterRejection?: string;
}

/** The label of a step. Its `colour` is `A`, `B` or `C`, or '' for grey. */
export interface Move {
  who: string;
  says: string;
  colour: string;
}

/** How a game has ended. */
export interface Outcome {
  verdict: string;
  /** What has gone wrong, or what else the player should know. It never reveals a fix. */
  detail: string;
  /** Whether the player has nothing left to find here, and should be offered the next level. */
  isComplete: boolean;
}

/** A winning ordering, played to its end against the fixed design. */
export interface Replay {
  /** Whether it shows another ordering than the player's. */
  isSubstitute?: boolean;
  run: RunPicture;
  verdict: string;
}

/** What the board needs to know about a level. A position is the ordering that leads to it. */
export interface Level {
  /** The level's entry in the list. A learner's own model has none. */
  listed?: ListedLevel;
  story: string;
  /** The words that follow "Your goal is to". */
  goal: string;
  /** What each party does, in order. */
  parties: Briefing['parties'];
  /** For each letter, the labels for which its button needs room. */
  labels: Record<string, Move[]>;
  /** The designs that the player can switch to without the list of levels. */
  variants?: { id: string; label: string; link: string; isCurrent: boolean }[];
  /** Returns the URL fragment of a position. */
  link(ordering: string): string;
  /** Returns the possible steps by their letters. The game is over if there are none. */
  moves(ordering: string): Record<string, Move>;
  /** Returns the index of each party's next step, or undefined for a party that can't move now. */
  nextSteps(ordering: string): (number | undefined)[];
  /** Returns the diagram so far, and the ordering as the HTML of its beads. */
  run(ordering: string): RunPicture & { beads: string };
  /** Returns the prospects of a position, as a fraction and in a few words. */
  odds(ordering: string): { share: number; text: string };
  /** Judges a game that is over. */
  outcome(ordering: string): Outcome;
  /** Returns undefined if the level has no fixed design. */
  replay(ordering: string): Replay | undefined;
  /** Returns a sentence about the shortest win. */
  par(): string;
  /** Returns the HTML that says how to repeat the run in a lesson. */
  asCode?(ordering: string): string;
  /** Saves what the player has achieved by reaching a position. */
  remember(ordering: string): void;
}
