// Turns the simulator's events into the sentences that timelines and tables show.
import type { LockOrStorage, TraceEvent, TraceRow } from './trace';

/** An event of the simulator, which always names its step. */
export type AccountEvent = TraceEvent<LockOrStorage> & Required<Pick<TraceEvent, 'step'>>;

type Sentence = Pick<TraceRow, 'says' | 'aside'>;

/** Returns the description of an event, without its subject, as in `reads 100`. */
export function narrate(event: AccountEvent): Sentence {
  const { who, value, lease } = event;
  switch (event.step) {
    case 'acquire':
      if (event.refused)
        return {
          says: 'fails to acquire the lock,',
          aside: `which is held ${until(event.heldBy)}`,
        };
      return {
        says: event.startsOver ? 'retries and acquires the lock' : 'acquires the lock',
        aside: until(lease),
      };
    case 'wait':
      return waiting(event);
    case 'renew':
      return event.expired
        ? { says: 'fails to renew its lease,', aside: 'which has expired' }
        : { says: 'renews its lease', aside: until(lease) };
    case 'check':
      return event.expired
        ? { says: 'finds that its lease has expired' }
        : { says: 'confirms its lease', aside: `(${seconds(event.leftMs)} left)` };
    case 'read':
      return event.refused ? rejection('tries to read', event) : { says: `reads ${value}` };
    case 'write':
      return event.refused ? rejection(`tries to write ${value}`, event) : written(event);
    case 'release':
      return { says: 'releases the lock' };
    case 'pause':
      return { says: who === 'All' ? 'pause' : 'pauses', aside: `for ${seconds(event.pauseMs)}` };
    case 'restart':
      return {
        says: lease ? 'abandons its attempt and releases the lock,' : 'abandons its attempt,',
        aside: 'because the ordering has ended',
      };
  }
}

/** Formats milliseconds as seconds, as in `1.5 s`. */
export function seconds(ms = 0): string {
  return `${ms / 1_000} s`;
}

function waiting({ who, heldBy }: TraceEvent): Sentence {
  const says = heldBy?.holder === who ? 'waits for its earlier lease' : 'waits for the lock';
  return { says, aside: until(heldBy) };
}

function rejection(attempt: string, { stale, lease }: TraceEvent): Sentence {
  const says = `${attempt}: rejected`;
  const release = 'so it releases the lock';
  if (!stale) return lease ? { says: `${says},`, aside: release } : { says };
  const { what, sent, current } = stale;
  const reason =
    what === 'token'
      ? `(token ${sent} is lower than ${current})`
      : `(the version has changed from ${sent} to ${current})`;
  return { says, aside: lease ? `${reason}, ${release}` : reason };
}

function written({ value, overwrote = [] }: TraceEvent): Sentence {
  if (overwrote.length === 0) return { says: `writes ${value}` };
  return { says: `writes ${value}, overwriting ${depositsOf(overwrote)}` };
}

/** Returns a phrase for some clients' deposits, such as `B's deposit` or `A's and B's deposits`. */
export function depositsOf(clients: readonly string[]): string {
  const owners = clients.map((client) => `${client}'s`).join(' and ');
  return `${owners} ${clients.length > 1 ? 'deposits' : 'deposit'}`;
}

function until(lease?: { expiresAtMs: number }): string | undefined {
  return lease && `until ${seconds(lease.expiresAtMs)}`;
}
