import type { LockOrStorage, TraceEvent, TraceRow } from './trace';

/** An event of the simulator, which always names its step. */
export type AccountEvent = TraceEvent<LockOrStorage> & Required<Pick<TraceEvent, 'step'>>;

type Sentence = Pick<TraceRow, 'says' | 'aside'>;

/** Puts an event into words. */
export function narrate(event: AccountEvent): Sentence {
  const { who, value, lease } = event;
  switch (event.step) {
    case 'acquire':
      if (event.refused) return waiting('has to wait', event);
      return {
        says: event.startsOver ? 'starts over and gets the lock' : 'gets the lock',
        aside: until(lease),
      };
    case 'wait':
      return waiting('waits', event);
    case 'renew':
      return event.expired
        ? { says: "can't renew its lease:", aside: "it's over" }
        : { says: 'renews its lease', aside: until(lease) };
    case 'check':
      return {
        says: 'checks its lease:',
        aside: event.expired ? "it's over" : `${seconds(event.leftMs)} left`,
      };
    case 'read':
      return event.refused ? refusal("can't read", event) : { says: `reads ${value}` };
    case 'write':
      return event.refused ? refusal(`can't write ${value}`, event) : written(event);
    case 'release':
      return { says: 'gives the lock back' };
    case 'pause':
      return { says: who === 'All' ? 'pause' : 'pauses', aside: `for ${seconds(event.pauseMs)}` };
    case 'restart':
      return { says: 'is restarted:', aside: 'its steps are used up' };
  }
}

export function seconds(ms = 0): string {
  return `${ms / 1_000} s`;
}

function waiting(verb: string, { who, heldBy }: TraceEvent): Sentence {
  const lock = heldBy?.holder === who ? 'its own lock' : 'the lock';
  return { says: `${verb} for ${lock}`, aside: until(heldBy) };
}

function refusal(says: string, { stale }: TraceEvent): Sentence {
  if (!stale) return { says };
  const comparison = stale.what === 'token' ? 'is older than' : 'is now';
  return { says: `${says}:`, aside: `${stale.what} ${stale.sent} ${comparison} ${stale.current}` };
}

function written({ value, lost, overwrote = [] }: TraceEvent): Sentence {
  if (!lost) return { says: `writes ${value}` };
  return { says: `writes ${value}: ${lost} ${overwrote.length > 1 ? 'are' : 'is'} lost` };
}

function until(lease?: { expiresAtMs: number }): string | undefined {
  return lease && `until ${seconds(lease.expiresAtMs)}`;
}
