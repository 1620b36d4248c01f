// One run of the simulator: the clock, the lock service, the storage service and the clients.
//
// To see what a client does, read the methods `acquire`, `read` and `write`. Their calls of
// `this.record` only add rows to the trace, so you can skip those on a first reading.
import { FakeClock } from './clock';
import { type Lease, LeaseLockService } from './lease';
import { type AccountEvent, narrate } from './narrate';
import { type AccountStorage, ProtectedAccount } from './storage';
import type { AccountOptions, LockOrStorage, Step, Trace, TraceEvent, TraceRow } from './trace';

/** What a client remembers between its steps. */
export interface AccountClient {
  name: string;
  /** The index of the client's next step in the run's `steps`. */
  next: number;
  /** The last lease that the client acquired, which may have expired since. */
  lease?: Lease;
  /** The reply to the client's last read, and the clients whose deposits that balance included. */
  lastRead?: { balance: number; version?: number; included: string };
  /** The client's last attempt failed, so its next `acquire` is a retry. */
  startsOver?: boolean;
  /** Storage has accepted the client's write. */
  done?: boolean;
}

/** The time on the clock when a run begins. */
export const START_MS = 1_000;
export const START_BALANCE = 100;
export const LEASE_MS = 10_000;
/** A pause is longer than a lease, so it always makes the current lease expire. */
export const PAUSE_MS = 15_000;
/**
 * The amount that each client deposits. Every set of clients has a different sum, so a balance
 * shows whose deposits it includes.
 */
export const ADDS: Readonly<Record<string, number>> = {
  A: 50,
  B: 10,
  C: 5,
  D: 2,
  E: 1,
  F: 100,
  G: 200,
  H: 400,
  I: 1_000,
  J: 2_000,
};
/** `finish` gives up after this many failures, because a custom rule may reject every request. */
const MAX_ATTEMPTS = 4;

/** A run in which each client deposits into the same account. It is the state of `accountWorld`. */
export class AccountRun {
  /** The number of requests that storage has rejected. */
  refusals = 0;
  /** The steps that have been taken so far, as one letter each. */
  private ordering = '';
  readonly clock = new FakeClock(START_MS);
  readonly lock = new LeaseLockService(this.clock, LEASE_MS);
  readonly storage: AccountStorage;
  readonly clients: Record<string, AccountClient> = {};
  readonly steps: readonly Step[];
  /** The names of the clients whose deposits the balance includes, such as `BA`. */
  included = '';
  /** The sum of all deposits that storage has accepted, including those that were overwritten. */
  private acceptedTotal = 0;
  private readonly startBalance: number;
  private readonly record?: (event: Omit<AccountEvent, 'atMs'>) => void;

  /**
   * Creates a run in which no step has been taken yet.
   *
   * @param rows an array that receives the rows of the trace. Omit it if you need only the result,
   *   because the run is then about ten times as fast.
   */
  constructor(
    readonly options: AccountOptions,
    private readonly rows?: TraceRow<LockOrStorage>[],
  ) {
    const { storage, steps = ['acquire', 'read', 'write'], convention = 'start-over' } = options;
    if (convention !== 'start-over' && convention !== 'continue') {
      throw new Error(`There is no convention called ${convention}. Use start-over or continue.`);
    }
    this.storage =
      typeof storage === 'function' ? storage() : new ProtectedAccount(START_BALANCE, storage);
    this.startBalance = this.storage.balance;
    this.steps = steps;
    if (rows) this.record = (event) => rows.push(this.row({ atMs: this.clock.nowMs(), ...event }));
  }

  /** Whether a deposit that storage accepted is missing from the balance. */
  get lostUpdate(): boolean {
    return this.storage.balance !== this.startBalance + this.acceptedTotal;
  }

  /** Returns the trace of the run so far. Later steps don't change it. */
  trace(): Trace<LockOrStorage> {
    const { rows = [], storage, lostUpdate, refusals, ordering: word, options } = this;
    return { rows: [...rows], finalBalance: storage.balance, lostUpdate, refusals, word, options };
  }

  /** Runs one letter of an ordering: a pause for P, and otherwise that client's next step. */
  step(letter: string): void {
    if (letter === 'P') return this.pause(this.record ? this.pausedClient() : 'All', PAUSE_MS);
    const { done, next } = this.client(letter);
    if (!done && next < this.steps.length) this.take(letter, this.steps[next]);
  }

  /** Advances the clock by `ms` milliseconds, and records that as a pause of `who`. */
  pause(who: string, ms: number): void {
    this.record?.({ who, step: 'pause', pauses: true, pauseMs: ms });
    this.ordering += ms === PAUSE_MS ? 'P' : '?';
    this.clock.advanceMs(ms);
  }

  /** Makes a client take the given step, and returns whether the step succeeded. */
  take(name: string, step: Step): boolean {
    const client = this.client(name);
    if (client.done) {
      throw new Error(
        `${name} has already finished its job, so it can't take another step. Use another client.`,
      );
    }
    this.ordering += step === this.steps[client.next] ? name : '?';
    return this.advance(client, step);
  }

  /**
   * Lets the unfinished clients finish one after another, as the `convention` says. A client that
   * finds the lock held waits until that lease has expired.
   */
  finish(): void {
    for (const name of Object.keys(this.clients).sort()) {
      const client = this.clients[name];
      if (client.done) continue;
      if (client.next > 0 && this.options.convention !== 'continue') this.restart(client);
      let attemptsLeft = MAX_ATTEMPTS;
      while (!client.done && attemptsLeft > 0 && client.next < this.steps.length) {
        const step = this.steps[client.next];
        if (step === 'acquire') this.waitForLock(name);
        if (!this.advance(client, step)) attemptsLeft -= 1;
      }
    }
  }

  /** Returns the client with this name, and adds it to the run if it is new. */
  client(name: string): AccountClient {
    return (this.clients[name] ??= newClient(name));
  }

  /** Performs a step and, if it succeeds, moves the client on to the following step of its job. */
  private advance(client: AccountClient, step: Step): boolean {
    const succeeded = this.perform(client, step);
    // An `AccountStory` may take a step that isn't part of the job, so `next` may stay as it is.
    const index = this.steps.indexOf(step, client.next);
    if (succeeded && index >= 0) client.next = index + 1;
    return succeeded;
  }

  private perform(client: AccountClient, step: Step): boolean {
    if (step === 'acquire') return this.acquire(client);
    if (step === 'read') return this.read(client);
    if (step === 'write') return this.write(client);
    if (step === 'check') return this.check(client);
    if (step === 'renew') return this.renew(client);
    throw new Error(`There is no step called ${step}. Use acquire, read, check, renew or write.`);
  }

  private acquire(client: AccountClient): boolean {
    const { name: who, startsOver } = client;
    const reply = this.lock.acquire(who);
    if (reply.kind === 'held') {
      this.record?.({
        who,
        step: 'acquire',
        to: 'lock',
        refused: true,
        heldBy: reply,
        startsOver,
      });
      return false;
    }
    const { lease } = reply;
    this.record?.({ who, step: 'acquire', to: 'lock', token: lease.token, lease, startsOver });
    client.lease = lease;
    client.startsOver = false;
    return true;
  }

  private read(client: AccountClient): boolean {
    const reply = this.storage.read(client.lease?.token ?? 0);
    if (reply.kind === 'rejected') return this.handleRejection(client, 'read', reply);
    const { balance, version } = reply;
    this.record?.({ ...requestEvent(client, 'read'), value: balance });
    client.lastRead = { balance, version, included: this.included };
    return true;
  }

  private write(client: AccountClient): boolean {
    const { name, lease, lastRead } = client;
    if (!lastRead) throw new Error(`${name} can't write yet: it hasn't read the balance.`);
    const value = lastRead.balance + ADDS[name];
    const reply = this.storage.write(lease?.token ?? 0, value, lastRead);
    if (reply.kind === 'rejected') return this.handleRejection(client, 'write', reply, value);
    this.record?.({
      ...requestEvent(client, 'write'),
      value,
      ...this.overwritten(lastRead.included),
    });
    this.acceptedTotal += ADDS[name];
    this.included = lastRead.included + name;
    client.done = true;
    const released = this.release(client);
    if (released) this.record?.({ ...requestEvent(client, 'release', 'lock'), ...released });
    return true;
  }

  /** Releases the client's lease if it is still valid, and returns what the trace says about that. */
  private release({ lease }: AccountClient): Pick<TraceEvent, 'lease'> | undefined {
    if (!lease || this.lock.release(lease).kind === 'lost') return undefined;
    return { lease: { ...lease, expiresAtMs: this.clock.nowMs() } };
  }

  private renew(client: AccountClient): boolean {
    const reply = this.lock.renew(leaseOf(client));
    if (reply.kind === 'lost') {
      this.record?.({ ...requestEvent(client, 'renew', 'lock'), expired: true });
      return this.prepareRetry(client);
    }
    this.record?.({ ...requestEvent(client, 'renew', 'lock'), lease: reply.lease });
    client.lease = reply.lease;
    return true;
  }

  /** Confirms the lease by comparing it with the clock, without sending a request. */
  private check(client: AccountClient): boolean {
    const leftMs = Math.max(0, leaseOf(client).expiresAtMs - this.clock.nowMs());
    this.record?.({ who: client.name, step: 'check', leftMs, expired: leftMs === 0 });
    return leftMs > 0 || this.prepareRetry(client);
  }

  /**
   * Returns the deposits that a write removes, which are those that the writer's read didn't
   * include.
   */
  private overwritten(includedInRead: string): Pick<TraceEvent, 'lost' | 'overwrote'> {
    const overwrote = [...this.included].filter((other) => !includedInRead.includes(other));
    return { overwrote, lost: overwrote.map((other) => `${other}'s ${ADDS[other]}`).join(' and ') };
  }

  private handleRejection(
    client: AccountClient,
    step: Step,
    reply: ComparedValues,
    value?: number,
  ): false {
    this.refusals += 1;
    const released = this.release(client);
    this.record?.({
      ...requestEvent(client, step),
      value,
      refused: true,
      stale: staleValue(client, reply),
      ...released,
    });
    return this.prepareRetry(client);
  }

  /** Abandons the attempt of a client that is in the middle of its job when the ordering ends. */
  private restart(client: AccountClient): void {
    const released = this.release(client);
    this.record?.({ who: client.name, step: 'restart', ...released });
    this.prepareRetry(client);
    client.startsOver = false;
  }

  /** Sends a client whose lease has ended back to its first step. Returns false, for a failed step. */
  private prepareRetry(client: AccountClient): false {
    if (client.lease) client.startsOver = true;
    client.next = 0;
    return false;
  }

  private waitForLock(who: string): void {
    const lease = this.lock.current();
    if (!lease) return;
    this.record?.({ who, step: 'wait', heldBy: lease });
    this.clock.advanceMs(lease.expiresAtMs - this.clock.nowMs());
  }

  /**
   * Returns the client that the trace shows as pausing. A P advances the clock for everyone, but it
   * matters most to the lock's holder, or else to the only client that is in the middle of its job.
   */
  private pausedClient(): string {
    const inProgress = Object.values(this.clients).filter(({ next, done }) => next > 0 && !done);
    return this.lock.current()?.holder ?? (inProgress.length === 1 ? inProgress[0].name : 'All');
  }

  private row(event: AccountEvent): TraceRow<LockOrStorage> {
    const expiresAtMs = this.clients[event.who]?.lease?.expiresAtMs ?? Infinity;
    const late = event.to === 'storage' && expiresAtMs <= event.atMs;
    return { ...event, ...narrate(event), late, storage: this.storedValues() };
  }

  /** Returns the values for the trace's columns. A learner's class may have any of these fields. */
  private storedValues(): Record<string, number> {
    const storage: AccountStorage & ComparedValues & { highest?: number } = this.storage;
    if (storage instanceof ProtectedAccount) return storage.contents();
    const { balance, highestToken = storage.highest, version } = storage;
    return {
      balance,
      ...(typeof highestToken === 'number' && { highestToken }),
      ...(typeof version === 'number' && { version }),
    };
  }
}

/** The values that a storage service may compare a request with. */
interface ComparedValues {
  highestToken?: number;
  version?: number;
}

function newClient(name: string): AccountClient {
  if (name in ADDS) return { name, next: 0 };
  throw new Error(`There is no client called ${name}. Use A to J, or P for a pause.`);
}

function requestEvent(
  { name, lease }: AccountClient,
  step: AccountEvent['step'],
  to: LockOrStorage = 'storage',
): Omit<AccountEvent, 'atMs'> {
  return { who: name, step, to, token: lease?.token };
}

function leaseOf({ name, lease }: AccountClient): Lease {
  if (!lease) throw new Error(`${name} has no lease yet: let it acquire the lock first.`);
  return lease;
}

/** Works out from a rejection whether the client's token or its version was stale. */
function staleValue(
  { lease, lastRead }: AccountClient,
  { highestToken = 0, version }: ComparedValues,
): TraceEvent['stale'] {
  if (lease && lease.token < highestToken) {
    return { what: 'token', sent: lease.token, current: highestToken };
  }
  if (lastRead && version !== undefined && version !== lastRead.version) {
    return { what: 'version', sent: lastRead.version, current: version };
  }
  return undefined;
}
