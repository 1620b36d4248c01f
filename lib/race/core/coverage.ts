import { isInjected } from './faults';
import { formatValue, shorten } from './format';
import { Histories } from './histories';
import type { Move, Mover } from './moves';
import type { Settings } from './options';
import type { RaceFaults } from './faults';
import type { OpenResource, Reply, Request } from './resource';
import type { RaceResult, RaceStep } from './result';

/** What a search has really exercised, so that a pass claims no more than that. */
export class Coverage {
  readonly gaps = new Set<string>();
  readonly warnings = new Set<string>();
  readonly histories = new Histories();
  usesRandom = false;
  /** A client has sent a request that could commit slowly. */
  hasAutocommit = false;

  /** The most faults of each kind that one run had. */
  readonly #faults: RaceFaults = {};
  readonly #activeClients = new Set<string>();
  readonly #succeeded = new Set<string>();
  /** The last error of each command. */
  readonly #errors = new Map<string, unknown>();
  #difference?: string;
  /** A request has changed a resource, or may have. */
  #hasChange = false;

  /** Records that a client's request got a reply, and whether the reply was an error. */
  addReply(client: string, request: Request, reply: Reply): void {
    const { command } = request;
    this.hasAutocommit ||= request.autocommit !== undefined;
    this.#hasChange ||= !request.changedNothing?.(reply);
    this.#activeClients.add(client);
    if ('value' in reply) this.#succeeded.add(command);
    else if (!isInjected(reply.error)) this.#errors.set(command, reply.error);
  }

  /**
   * Records a fault, if its run now has more of that kind than any earlier run.
   *
   * @param spent a run's faults so far, the newest last
   */
  addFault(kind: keyof RaceFaults, spent: Move<Mover>[]): void {
    const faults = this.#faults;
    const ofKind = spent.filter(({ spends }) => spends === kind);
    if (kind !== 'pauses' && kind !== 'skew') {
      faults[kind] = Math.max(faults[kind] ?? 0, ofKind.length);
    } else if (ofKind.length > (faults[kind]?.length ?? 0)) {
      faults[kind] = ofKind.flatMap(({ action }) => ('ms' in action ? action.ms : []));
    }
  }

  /** Compares the replies in two runs of one ordering. */
  compareRepeat(first: RaceStep[], again: RaceStep[]): void {
    const index = first.findIndex(({ reply }, at) => reply !== again[at]?.reply);
    if (index < 0) return;
    const quote = (text = 'nothing'): string => shorten(text, 60);
    this.#difference =
      `The reply to ${quote(first[index].request)} was ${quote(first[index].reply)} in the first run, but ` +
      `${quote(again[index]?.reply)} when that run was repeated. Unless the reply is a generated id, ` +
      'some state survives the reset, which can hide a race.';
  }

  /**
   * Returns the faults that were injected, with the gaps and warnings for the result.
   *
   * @param hasFailed the search found a failure, so there is no pass to cast doubt on
   */
  summary(
    { clients }: Settings,
    resources: Iterable<OpenResource>,
    hasFailed: boolean,
  ): Pick<RaceResult, 'faults' | 'gaps' | 'warnings'> {
    // Clients that catch every error would pass any test, so we report requests that never succeed.
    const gaps = [...this.gaps];
    if (this.#succeeded.size === 0) gaps.push('No request ever succeeded, so nothing was tested.');
    const warnings = Object.keys(clients)
      .filter((name) => !this.#activeClients.has(name))
      .map(
        (name) =>
          `No request from client ${name} ever reached a shared resource, so that client was not tested.`,
      );
    for (const [command, error] of this.#errors) {
      if (this.#succeeded.has(command)) continue;
      warnings.push(
        `Every ${command} request failed. The last error was ${shorten(formatValue(error), 200)}`,
      );
    }
    if (this.#difference) warnings.push(this.#difference);
    if (this.usesRandom) {
      warnings.push(
        'Math.random returned the same numbers in every run. To try other numbers, change the seed option.',
      );
    }
    const findings = [...resources].flatMap((resource) => resource.findings?.() ?? []);
    const doubts = hasFailed ? [] : [this.#doubtsAboutClients(), ...findings];
    return {
      faults: this.#faults,
      gaps: [...gaps, ...doubts.flatMap((each) => each.gaps)],
      warnings: [...warnings, ...this.warnings, ...doubts.flatMap((each) => each.warnings)],
    };
  }

  /** Returns a warning for a pass, if no request has changed anything. */
  doubtsAboutChanges(): string[] {
    if (this.#hasChange || this.#succeeded.size === 0) return [];
    return [
      'No client changed anything in any run, so the properties may hold only because nothing ' +
        'happened. Add a property under sometimes to show that the work gets done.',
    ];
  }

  #doubtsAboutClients(): { gaps: string[]; warnings: string[] } {
    const { differentBehaviour, differentArguments } = this.histories;
    if (differentBehaviour) {
      const gap =
        `${differentBehaviour} It must be using a variable or a file that other clients or earlier ` +
        "runs can change, and separate processes wouldn't share a variable. Create that state " +
        'inside the client, or put it under shared.';
      return { gaps: [gap], warnings: [] };
    }
    const warning =
      `${differentArguments} Unless the difference is a generated id, the client is using a ` +
      'variable that other clients or earlier runs can change, which can hide a race.';
    return { gaps: [], warnings: differentArguments ? [warning] : [] };
  }
}
