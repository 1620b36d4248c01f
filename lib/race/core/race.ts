import { Environment } from './environment';
import { RaceError } from './errors';
import { parseOrdering } from './moves';
import { type RaceOptions, type RaceShared, type Settings, settingsOf } from './options';
import { reportText } from './report';
import type { RaceResult } from './result';
import { Search } from './search';
import { MAX_DELAY_MS } from './timers';

const PROGRESS_EVERY_MS = 5_000;
const OUT_OF_TIME = Symbol('out of time');
/** Where the course's kernel keeps the signal of its Stop button. */
const STOP_SIGNAL = Symbol.for('Jupyter.stopSignal');

/** Searches take turns, since each replaces the global clocks. */
let lastSearch: Promise<unknown> = Promise.resolve();

/**
 * Runs ordinary async functions in every ordering of their requests, timers and faults.
 *
 * @throws RaceError if the code escapes the scheduler or doesn't repeat
 * @example
 * await race({
 *   shared: { account: inMemory(() => new Account()) },
 *   clients: { A: deposit, B: deposit },
 *   atEnd: { 'no deposit is lost': ({ account }) => account.balance === 120 },
 * });
 */
export async function race<Shared extends RaceShared>(
  options: RaceOptions<Shared>,
): Promise<RaceResult> {
  const settings = settingsOf(options);
  const stopButton: AbortSignal | undefined = Reflect.get(globalThis, STOP_SIGNAL);
  const signals = [settings.signal, stopButton].filter((signal) => signal !== undefined);
  const thisSearch = lastSearch.then(() => runSearch(settings, signals));
  lastSearch = thisSearch.catch(() => {});

  const result = await thisSearch;
  const asText = { value: () => reportText(result), configurable: true };
  return Object.defineProperties(result, {
    toString: asText,
    [Symbol.for('nodejs.util.inspect.custom')]: asText,
  });
}

/**
 * Runs `race`, and returns the result if it is `ok`. Use it in tests.
 *
 * @throws RaceError if the result isn't `ok`, which includes a search that a limit has stopped
 */
export async function assertNoRace<Shared extends RaceShared>(
  options: RaceOptions<Shared>,
): Promise<RaceResult> {
  const result = await race(options);
  if (result.ok) return result;
  const failure = result.counterexample?.failure;
  const cause = failure?.kind === 'threw' ? { cause: failure.error } : {};
  throw new RaceError(reportText(result), { result, ...cause });
}

async function runSearch(settings: Settings, signals: AbortSignal[]): Promise<RaceResult> {
  const { replay, maxMs, onProgress } = settings;
  for (const signal of signals) signal.throwIfAborted();
  // A mistyped ordering has to be refused before any resource is reset.
  const moves = replay === undefined ? undefined : parseOrdering(replay, settings.faults);
  const environment = new Environment(settings);
  const search = new Search(environment);
  const onAbort = (): void => environment.stop(signals.find(({ aborted }) => aborted)?.reason);
  try {
    for (const signal of signals) signal.addEventListener('abort', onAbort);
    await environment.open();
    environment.host.every(PROGRESS_EVERY_MS, () => onProgress(search.progress));
    environment.host.every(Math.min(maxMs, MAX_DELAY_MS), () => environment.stop(OUT_OF_TIME));
    await environment.untilStopped(() => (moves ? search.replay(moves) : search.explore()));
    return search.result();
  } catch (error) {
    if (error !== OUT_OF_TIME) throw error;
    search.runOutOfTime();
    return search.result();
  } finally {
    for (const signal of signals) signal.removeEventListener('abort', onAbort);
    await environment.close();
  }
}
