// The contract between the scheduler and what clients share.
import { formatValue, shorten } from './format';

/** Something that clients share. Clients use it through a `Handle`, properties through a `View`. */
export interface RaceResource<Handle = unknown, View = unknown> {
  /**
   * Called once for a search, to connect and to check that the resource can be used. It must not
   * change any of the user's data, because another resource may still be refused.
   */
  open(scheduler: Scheduler): Promise<OpenResource<Handle, View>>;
}

/** The simulated time of a run: what `Date.now()` gives a client. */
export interface RaceClock {
  nowMs(): number;
}

/** What a resource may ask of the search. */
export interface Scheduler {
  clock: RaceClock;
  /** The most steps that one run may have. */
  readonly maxSteps?: number;
  /** Runs a resource's own code in simulated time, until its promises have nothing left to do. */
  turn(action: () => void): Promise<void>;
  /** Runs code that isn't scheduled but reads the simulated clock: a property, or a set-up. */
  observe<Value>(action: () => Value): Promise<Awaited<Value>>;
  /** Ends the search. The error is returned for throwing, but catching it changes nothing. */
  refuse(reason: string): Error;
  /** Records behaviour that the search can't cover. From then on, runs may fail to repeat. */
  reportGap(gap: string): void;
  /** Records a reason to doubt a pass. */
  warn(warning: string): void;
}

export interface OpenResource<Handle = unknown, View = unknown> {
  /** Restores the initial state, before each run. */
  reset(): Promise<View>;
  /** Gives one client access for one run. Its requests go to `submit`, which holds them back. */
  connect(submit: (request: Request) => void, client?: string): Access<Handle>;
  /** Called after `reset` in a run that may be shown. The inspector serves until the next reset. */
  inspect?(): Inspector;
  /**
   * For `merge`: returns a text that covers everything on which later requests and properties can
   * depend, apart from the time. It is called between steps. If it returns `undefined`, two states
   * are only merged if the resource has received the same requests since its last fingerprint.
   */
  fingerprint?(): Promise<string | undefined> | string | undefined;
  /** Its requests are SQL statements, so a pass says which races in and between them it left out. */
  runsStatements?: boolean;
  /** Returns sentences about how the simulation may have caused the failure of the latest run. */
  advise?(): string[];
  /** Whether a request has read the server's clock, so that a pass has to say that it stood still. */
  hasReadClock?(): boolean;
  /** Called when a run has reached its end. */
  afterRun?(): void;
  /** Called when the search ends, for findings that can only be judged after all runs. */
  findings?(): { gaps: string[]; warnings: string[] };
  /** Releases the resource when the search ends, which may be in the middle of a request. */
  close(): Promise<void>;
}

export interface Access<Handle = unknown> {
  handle: Handle;
  /** Controls the client's sessions, on a server whose locks end with the connection. */
  sessions?: { areOpen(): boolean; drop(): Promise<void> };
  /** Describes what the client waits for inside the handle, such as 'a connection from its pool'. */
  waitsFor?(): string | undefined;
  /** Returns a sentence once the real driver would have ended the process. The client then crashes. */
  exitReason?(): string | undefined;
  /** For `merge`: covers what the client can change through the handle without a request. */
  fingerprint?(): string | undefined;
}

export type Reply<Value = unknown> = { value: Value } | { error: unknown };

export interface Request<Value = unknown> {
  /**
   * Names the request. It must be the same in a repeated run, so it has no arguments, which may be
   * random.
   */
  command: string;
  /** Requests on one connection keep their order. */
  connection?: object;
  /**
   * Performs the request, and resolves when the resource is idle again. If the request has to wait
   * for a lock, `answer` is called later, during the step that releases the lock.
   */
  send(answer: (reply: Reply<Value>) => void): Promise<void>;
  /** Hands the reply to the client's code. */
  deliver(reply: Reply<Value>): void;
  /** Called when the request or its reply is lost, to do what the broken connection would do. */
  dropConnection?(): Promise<void>;
  /**
   * Called for the fault `delayed`, just before the client gets its error. The client has given up
   * the connection, but the server keeps it until a later step calls `send` and `dropConnection`.
   */
  delay?(): void;
  /**
   * The driver sends this request again if the connection breaks before its reply arrives. In that
   * case, `send` is called, then `dropConnection`, and in a later step `send` once more.
   */
  isResent?: boolean;
  /** If the request still waits after `ms` of simulated time, `expire` has to answer it. */
  timeout?: { ms: number; expire(): void };
  /**
   * Returns a text that is equal for two requests only if they have the same effect and reply on a
   * resource with the same fingerprint, whichever client sends them, and also when they are lost.
   */
  fingerprint?(): string | undefined;
  /** Covers all that a client can learn from a reply. By default, the whole reply is compared. */
  replyFingerprint?(reply: Reply<Value>): string | undefined;
  /** Other clients and properties can't tell whether this request has been sent, as with BEGIN. */
  isLocal?: boolean;
  /** An argument contains a function, through which the resource can affect the client directly. */
  passesFunction?: boolean;
  /** Is set if the request is a transaction by itself, whose commit can be a separate step. */
  autocommit?: Autocommit;
  /** Whether this reply shows that the resource is as it was. In doubt, it returns false. */
  changedNothing?(reply: Reply<Value>): boolean;
  describe(): string;
  describeReply(value: Value): string;
  /** Whether a reply that isn't an error still means that the request was rejected. */
  isRejection?(value: Value): boolean;
}

export interface Autocommit {
  /** Is shared by all requests with the same text. Once `neverWrites` is set, none commits slowly. */
  statement: { neverWrites: boolean };
  /** Does what `send` does, but doesn't commit. */
  sendUncommitted(answer: (reply: Reply) => void): Promise<Uncommitted>;
}

/** A `write` may also be a lock that ends with the commit. An `exclusive` one keeps readers out. */
export type Pending = 'nothing' | 'write' | 'exclusive';

/** The open transaction of a single request. */
export interface Uncommitted {
  /** Asks the server what the commit would change. */
  findPending(): Promise<Pending>;
  /** Whether another request is waiting for the commit. */
  isBlocking(): boolean;
  /** Ends the transaction, and answers with the reply that the client is to get. */
  commit(answer: (reply: Reply) => void): Promise<void>;
}

/** Returns a `submit` for properties, which sends requests in order without holding any back. */
function sendAtOnce(): (request: Request) => void {
  let previous = Promise.resolve();
  return (request) => {
    previous = previous
      .then(() => request.send(request.deliver))
      .catch((error: unknown) => request.deliver({ error }));
  };
}

// The optional part of a resource's contract, which lets a report explain a run. The search only
// inspects the runs that it may show, so that all other runs stay fast.

/** Observes one resource during one run, without changing what the clients see. */
export interface Inspector {
  /** Returns the resource's state after a step of `client`, and what that step wrote. */
  afterStep(client?: string): Promise<Snapshot>;
  /** Returns what properties have read since the previous call of either method. */
  takeReads(): Read[];
}

export interface Snapshot {
  /** The formatted fields of an object in memory. */
  fields?: Record<string, string>;
  /** The fields, keys or tables that the step wrote, even if it wrote the same value again. */
  written: string[];
  /** The fields, keys or tables for which the inspector can't tell whether the step wrote them. */
  maybeWritten: string[];
  locks?: HeldLock[];
  /** The inspector is sure that the step changed no data, so a long report may leave it out. */
  isUnchanged?: boolean;
}

export interface HeldLock {
  name: string;
  holder: string;
  /** The simulated time of expiry, counted from the start of the run. */
  expiresAtMs?: number;
}

/** A field that a property read, or a request that it sent. */
export interface Read {
  field?: string;
  request?: string;
  value: string;
  /** The words that may name the fields, keys or tables that were read. */
  names: string[];
}

/** Sends the requests of properties, and keeps them with their replies while it is switched on. */
export class ReadLog {
  isOn = false;
  #reads: Read[] = [];

  /** @param namesIn finds the words of a request that may name a key or a table */
  constructor(private readonly namesIn: (request: string) => string[]) {}

  /** Returns a `submit` for the client that properties use. */
  createSubmit(): (request: Request) => void {
    const submit = sendAtOnce();
    return (request) => submit(this.isOn ? this.#logged(request) : request);
  }

  /** Returns the logged reads, and empties the log. */
  take(): Read[] {
    return this.#reads.splice(0);
  }

  #logged(request: Request): Request {
    return {
      ...request,
      deliver: (reply) => {
        const text = request.describe();
        const value =
          'value' in reply ? request.describeReply(reply.value) : formatValue(reply.error);
        this.#reads.push({ request: shorten(text, 200), value, names: this.namesIn(text) });
        request.deliver(reply);
      },
    };
  }
}
