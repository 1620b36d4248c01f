// Lesson 16's RedBeat puzzle: schedulers use a lock in Redis to decide which of them sends the tasks.
import { type Briefing, defineWorld, puzzleWorld } from '../../explore/puzzle';
import type { Letters, World } from '../../explore/world';
import { hasBody, validFunction } from '../design';

type Reply = 'granted' | 'busy' | 'error';
type Design = (reply: Reply) => unknown;

const BRIEFING: Briefing = {
  goal: 'make the tasks run twice',
  harms: {
    'the tasks are sent at most once':
      'Two schedulers have sent the same tasks, so every task runs twice.',
    'the tasks are sent': 'No scheduler ever sends the tasks.',
  },
  parties: [
    ...['A', 'B'].map((scheduler) => ({
      name: `Scheduler ${scheduler}`,
      letters: scheduler,
      steps: [
        'requests the lock',
        'decides from the reply whether to read the schedule from Redis and send the tasks',
      ],
    })),
    { name: 'Redis', letters: 'R', steps: ['goes offline', 'comes back online'] },
  ],
};

/**
 * Returns the world of RedBeat's schedulers, in which the lock never expires.
 *
 * @param onReply returns 'run', 'stand by' or 'retry' for the reply to a request for the lock.
 */
export function redbeatSchedulers(onReply: Design): World<unknown> {
  return puzzleWorld<Design>(
    {
      validate: (design) => validFunction(design, 'onReply', ['run', 'stand by', 'retry']),
      original: (reply) => (reply === 'busy' ? 'stand by' : 'run'),
      isUnedited: (design) =>
        hasBody(design, "if (reply === 'busy') return 'stand by'; return 'run';"),
      briefing: () => BRIEFING,
      board: (design) => schedule(design, { A: 2, B: 2, R: 2 }),
      larger: [
        {
          when: 'each scheduler has an extra step in which to retry',
          world: (design) => schedule(design, { A: 3, B: 3, R: 2 }),
        },
        {
          when: 'there are three schedulers',
          world: (design) => schedule(design, { A: 2, B: 2, C: 2, R: 2 }),
        },
      ],
    },
    onReply,
  );
}

/** @param letters R is Redis, and every other letter is a scheduler. */
function schedule(onReply: Design, letters: Letters): World<unknown> {
  const schedulers = Object.keys(letters).filter((letter) => letter !== 'R');
  return defineWorld({
    letters,
    start: () => ({
      lock: '',
      online: true,
      'sent by': [] as string[],
      stage: Object.fromEntries<Reply | 'new' | 'done'>(schedulers.map((each) => [each, 'new'])),
    }),
    step(state, who) {
      if (who === 'R') {
        state.online = !state.online;
        return state.online ? 'comes back online' : 'goes offline';
      }
      const stage = state.stage[who];
      if (stage === 'done') return undefined;
      const action = stage === 'new' ? 'request' : onReply(stage);
      if (action === 'request' || action === 'retry') {
        const reply = state.lock ? 'busy' : 'granted';
        state.stage[who] = state.online ? reply : 'error';
        if (state.stage[who] === 'granted') state.lock = who;
        const tries = action === 'retry' ? 'requests the lock again' : 'requests the lock';
        return { tries, says: `${tries}: ${state.stage[who]}` };
      }
      state.stage[who] = 'done';
      const tries = 'decides whether to send the tasks';
      if (action === 'stand by') return { tries, says: 'stands by', to: '' };
      if (!state.online) return { tries, says: "can't read the schedule" };
      state['sent by'].push(who);
      return { tries, says: 'sends the tasks', to: 'workers' };
    },
    invariants: { 'the tasks are sent at most once': (state) => state['sent by'].length < 2 },
    sometimes: { 'the tasks are sent': (state) => state['sent by'].length > 0 },
    diagram: {
      servers: ['Redis', 'workers'],
      actors: { R: 'Redis' },
      columns: ['lock', 'online', 'sent by'],
    },
  });
}
