import { RaceError } from './errors';
import type { RaceFaults } from './faults';
import { count, formatValue } from './format';
import type { RaceResource } from './resource';
import type { RaceOutcome, RaceProgress } from './result';

export interface RaceOptions<Shared extends RaceShared = RaceShared> {
  /** What the clients share, by name: `inMemory(…)`, `onRedis(…)` or `onPostgres(…)`. */
  shared: Shared;
  /** The code that runs concurrently. A name is one capital letter, other than P and T. */
  clients: Record<string, RaceClient<NoInference<Shared>>>;
  faults?: RaceFaults;
  /** What must be true at the start and after every step. */
  invariants?: Record<string, RaceProperty<NoInference<Shared>>>;
  /** What must be true at the end of every ordering. */
  atEnd?: Record<string, RaceProperty<NoInference<Shared>>>;
  /** What must be true at the end of at least one, so that nothing holds vacuously. */
  sometimes?: Record<string, RaceProperty<NoInference<Shared>>>;
  /** Plays only this ordering. When it is used up, the clients finish one after another. */
  replay?: string;
  /** Plays only the orderings with up to this many preemptions and faults. */
  upTo?: number;
  /** Goes on after a failure, to count the orderings that fail. */
  countAll?: boolean;
  /**
   * Explores each state only once, however many orderings lead to it. This is much faster, but it
   * requires that clients and properties keep no state outside `shared`.
   */
  merge?: boolean;
  /**
   * Which orderings with a slow commit are tried on PostgreSQL, once the others have passed. In
   * those, one write outside a transaction commits in a later step. 'simplest' by default.
   */
  slowCommits?: 'simplest' | 'all' | 'none';
  /** Chooses the numbers that `Math.random` returns, and the random tokens. 0 by default. */
  seed?: number;
  /** The most runs that the search may play. 100,000 by default. */
  maxOrderings?: number;
  /** The most states that a search with `merge` may store. 1,000,000 by default. */
  maxStates?: number;
  /** The most steps in one run. 200 by default. */
  maxSteps?: number;
  /** The most real time that the whole search may take, in ms. 60,000 by default. */
  maxMs?: number;
  /** Called every five seconds. By default, it prints a line to the standard error stream. */
  onProgress?(progress: RaceProgress): void;
  /** Ends the search, which then rejects with the signal's reason. */
  signal?: AbortSignal;
}

export type RaceShared = Record<string, RaceResource>;

export type RaceClient<Shared> = (shared: RaceHandles<Shared>, name: string) => unknown;

export type RaceProperty<Shared> = (
  shared: RaceViews<Shared>,
  outcome: RaceOutcome,
) => boolean | Promise<boolean>;

/** The shared resources as a client gets them. */
export type RaceHandles<Shared> = {
  [Name in keyof Shared]: Shared[Name] extends RaceResource<infer Handle, unknown> ? Handle : never;
};

/** The shared resources as a property gets them: its requests are answered at once. */
export type RaceViews<Shared> = {
  [Name in keyof Shared]: Shared[Name] extends RaceResource<unknown, infer View> ? View : never;
};

/** TypeScript's `NoInfer`, which tslab's compiler is too old for. */
export type NoInference<Type> = [Type][Type extends unknown ? 0 : never];

/** Options that are checked, with the defaults filled in. */
export interface Settings extends Required<Omit<RaceOptions, 'replay' | 'signal'>> {
  faults: Required<RaceFaults>;
  /** The caller didn't set `faults.slow`, and so may not expect its effects. */
  isSlowByDefault: boolean;
  replay?: string;
  signal?: AbortSignal;
}

const DEFAULTS: Omit<Settings, 'isSlowByDefault'> = {
  shared: {},
  clients: {},
  faults: {
    pauses: [],
    lost: 0,
    late: 0,
    delayed: 0,
    skew: [],
    slow: 1,
    crashes: 0,
    disconnects: 0,
  },
  invariants: {},
  atEnd: {},
  sometimes: {},
  replay: undefined,
  upTo: Infinity,
  countAll: false,
  merge: false,
  slowCommits: 'simplest',
  seed: 0,
  maxOrderings: 100_000,
  maxStates: 1_000_000,
  maxSteps: 200,
  maxMs: 60_000,
  onProgress({ orderings, violations }) {
    // JupyterLab shows stderr as an error, so a notebook uses its kernel's progress line instead.
    const report: (text: string) => void =
      Reflect.get(globalThis, Symbol.for('Jupyter.progress')) ?? console.error;
    report(`race: ${count(orderings, 'ordering')} so far, ${count(violations, 'failure')}`);
  },
  signal: undefined,
};

/** Checks strictly, because a misspelt property or fault would be a pass that tested nothing. */
export function settingsOf(options: unknown): Settings {
  const given = withDefaults('options', options, DEFAULTS);
  const settings: Settings = {
    ...given,
    faults: withDefaults('faults', given.faults, DEFAULTS.faults),
    isSlowByDefault: (options as RaceOptions).faults?.slow === undefined,
  };
  checkFunctions(settings);
  checkParticipants(settings);
  checkNumbers(settings);
  const { replay = '', merge, slowCommits } = settings;
  if (typeof merge !== 'boolean') reject('merge', 'true or false', merge);
  if (!['simplest', 'all', 'none'].includes(slowCommits)) {
    reject('slowCommits', "'simplest', 'all' or 'none'", slowCommits);
  }
  if (typeof replay !== 'string') reject('replay', "an ordering, such as 'ABAB'", replay);
  return settings;
}

function withDefaults<Full extends object>(what: string, given: unknown, defaults: Full): Full {
  const known = Object.keys(defaults);
  const entries = entriesOf(what, given);
  for (const [name] of entries) {
    if (known.includes(name)) continue;
    throw new RaceError(`'${name}' isn't one of the ${what}: ${known.join(', ')}.`);
  }
  return { ...defaults, ...Object.fromEntries(entries.filter(([, value]) => value !== undefined)) };
}

function checkFunctions(settings: Settings): void {
  for (const group of ['clients', 'invariants', 'atEnd', 'sometimes'] as const) {
    for (const [name, value] of entriesOf(group, settings[group])) {
      if (typeof value !== 'function') reject(`'${name}' in ${group}`, 'a function', value);
    }
  }
}

function checkParticipants({ shared, clients }: Settings): void {
  for (const [name, resource] of entriesOf('shared', shared)) {
    if (typeof Object(resource).open === 'function') continue;
    throw new RaceError(
      `shared.${name} must come from inMemory, onRedis, onPostgres or clientState.`,
    );
  }
  if (Object.keys(shared).length === 0)
    throw new RaceError(
      'There is nothing under shared. Add what the clients share, such as inMemory(…).',
    );
  if (Object.keys(clients).length === 0)
    throw new RaceError(
      'There is nothing under clients. Add a function for each client, such as { A: deposit }.',
    );
  for (const name of Object.keys(clients)) {
    if (/^[A-Z]$/.test(name) && name !== 'P' && name !== 'T') continue;
    reject("A client's name", 'one capital letter other than P and T', name);
  }
}

function checkNumbers(settings: Settings): void {
  const { faults, upTo, seed, maxOrderings, maxStates, maxSteps, maxMs } = settings;
  const { pauses, skew, ...counts } = faults;
  if (!Array.isArray(skew) || !skew.every((ms) => Number.isSafeInteger(ms) && ms !== 0)) {
    reject('skew', 'a list of whole milliseconds other than 0, such as [2000]', skew);
  }
  if (!Number.isSafeInteger(seed) || seed < 0) reject('seed', 'a whole number from 0', seed);
  if (!Array.isArray(pauses) || !pauses.every((ms) => Number.isSafeInteger(ms) && ms > 0)) {
    reject('pauses', 'a list of whole milliseconds, such as [1000]', pauses);
  }
  const checkAtLeast = (least: number, values: Record<string, number>): void => {
    for (const [name, value] of Object.entries(values)) {
      const isWhole = Number.isInteger(value) || value === Infinity;
      if (!isWhole || value < least) reject(name, `a whole number from ${least}`, value);
    }
  };
  checkAtLeast(0, { ...counts, upTo });
  checkAtLeast(1, { maxOrderings, maxStates, maxSteps, maxMs });
}

function entriesOf(what: string, value: unknown): [string, unknown][] {
  const isRecord = Object.prototype.toString.call(value) === '[object Object]';
  return isRecord ? Object.entries(value as object) : reject(what, 'an object with names', value);
}

function reject(what: string, expected: string, value: unknown): never {
  throw new RaceError(`${what} must be ${expected}, not ${formatValue(value)}.`);
}
