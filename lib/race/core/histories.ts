// A client stands for a process, so its behaviour should depend only on what it has been told. This
// file numbers those histories, and notices when the same history leads to different behaviour.
import { shorten } from './format';

/** Gives each distinct text a small number, which is cheaper to store and to compare. */
export class Ids {
  readonly #ids = new Map<string, number>();

  /** Returns the number of a text, and assigns the next number if the text is new. */
  of(text: string): number {
    let id = this.#ids.get(text);
    if (id === undefined) this.#ids.set(text, (id = this.#ids.size));
    return id;
  }
}

/** What a client did in one turn, which lasts from a reply or a timer until it waits again. */
export interface Reaction {
  /** A phrase such as 'sent GET', which leaves out arguments. */
  summary: string;
  /** The requests with their arguments. */
  requests: string;
  /** Covers the arguments in full, where `requests` may have shortened them. */
  details: string;
}

/** Numbers the clients' histories, and remembers how a client first reacted to each of them. */
export class Histories {
  readonly ids = new Ids();
  /** Describes the first time that a client took a different course after the same history. */
  differentBehaviour?: string;
  /** Describes the first time that only the arguments of its requests differed. */
  differentArguments?: string;
  readonly #reactions = new Map<string, Reaction>();

  /** Returns the number of a history that continues with one more event. */
  extend(history: number, event: string): number {
    return this.ids.of(`${history} ${event}`);
  }

  /**
   * Records a client's reaction, or notes how it differs from the first one to the same cause.
   *
   * @param cause covers the client's history, the event that began its turn, and the time
   */
  compare(client: string, cause: string, reaction: Reaction): void {
    const first = this.#reactions.get(cause);
    const describe = (one: string, another: string): string =>
      `After the same replies, client ${client} ${shorten(one, 120)} in one run, ` +
      `but ${shorten(another, 120)} in another.`;
    if (!first) this.#reactions.set(cause, reaction);
    else if (first.summary !== reaction.summary) {
      this.differentBehaviour ??= describe(first.summary, reaction.summary);
    } else if (first.details !== reaction.details) {
      this.differentArguments ??= describe(`sent ${first.requests}`, `sent ${reaction.requests}`);
    }
  }
}
