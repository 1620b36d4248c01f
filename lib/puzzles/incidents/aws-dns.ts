// Lesson 16's AWS puzzle: independent workers apply numbered plans to one DNS record.
import { type Briefing, defineWorld, puzzleWorld } from '../../explore/puzzle';
import type { World } from '../../explore/world';
import { hasBody, validFunction } from '../design';

interface Design {
  acceptsPlan: (plan: number, active: number) => unknown;
  deletesPlan: (plan: number, mine: number, active: number) => unknown;
}

const BRIEFING: Briefing = {
  goal: 'make the service unreachable',
  harms: {
    'the active plan exists':
      'The active plan has been deleted, so the DNS record has no addresses and the service is unreachable.',
    'the newest plan ends up active':
      'All the workers have finished, but the DNS record does not use the newest plan.',
    'the oldest plan is deleted':
      'All the workers have finished, but the oldest plan has not been deleted.',
    'every plan can be applied':
      "One worker's plan is never applied, even when it is newer than the active plan.",
  },
  parties: ['A', 'B'].map((worker, i) => ({
    name: `Worker ${worker}`,
    letters: worker,
    steps: [
      `compares plan ${i + 1} with the active plan, and stops unless plan ${i + 1} is newer`,
      `asks DNS to apply plan ${i + 1}`,
      'cleans up the stored plans',
    ],
  })),
};

/**
 * Returns the world of AWS's DNS workers. DNS evaluates each function in the same atomic step as
 * the change that it allows.
 *
 * @param acceptsPlan returns true if DNS lets a worker's plan replace the active plan.
 * @param deletesPlan returns true if the worker that has applied plan `mine` deletes a stored plan.
 */
export function awsDns(
  acceptsPlan: Design['acceptsPlan'],
  deletesPlan: Design['deletesPlan'],
): World<unknown> {
  return puzzleWorld<Design>(
    {
      validate: (design) => ({
        acceptsPlan: validFunction(design.acceptsPlan, 'acceptsPlan'),
        deletesPlan: validFunction(design.deletesPlan, 'deletesPlan'),
      }),
      original: { acceptsPlan: () => true, deletesPlan: (plan, mine) => plan < mine },
      isUnedited: (design) =>
        hasBody(design.acceptsPlan, 'true') && hasBody(design.deletesPlan, 'plan < mine'),
      briefing: () => BRIEFING,
      board: (design) => record(design, 0, { A: 1, B: 2 }),
      larger: [
        {
          when: 'three workers have plans 9, 10 and 500, and plan 8 is active',
          world: (design) => record(design, 8, { A: 9, B: 10, C: 500 }),
        },
      ],
    },
    { acceptsPlan, deletesPlan },
  );
}

/** @param planOf each worker's plan. */
function record(design: Design, oldest: number, planOf: Record<string, number>): World<unknown> {
  const workers = Object.keys(planOf);
  const plans = [oldest, ...Object.values(planOf)];
  return defineWorld({
    letters: Object.fromEntries(workers.map((worker) => [worker, 3])),
    start: () => ({
      active: oldest,
      plans: [...plans],
      stage: Object.fromEntries(workers.map((worker) => [worker, 'new'])),
    }),
    step(dns, worker) {
      const { stage } = dns;
      const mine = planOf[worker];
      if (stage[worker] === 'new') {
        stage[worker] = mine > dns.active ? 'newer' : 'outdated';
        const tries = `compares plan ${mine} with the active plan`;
        return { tries, says: `finds that plan ${mine} is ${stage[worker]}` };
      }
      if (stage[worker] === 'newer') {
        const tries = `applies plan ${mine}`;
        const isAccepted = design.acceptsPlan(mine, dns.active);
        stage[worker] = isAccepted ? 'applied' : 'rejected';
        if (!isAccepted)
          return { tries, says: `tries to apply plan ${mine}, which DNS rejects`, rejected: true };
        dns.active = mine;
        return tries;
      }
      if (stage[worker] === 'outdated') return undefined;
      const tries = 'cleans up the stored plans';
      if (stage[worker] === 'rejected') return { tries, says: 'skips the clean-up', to: '' };
      const deleted = dns.plans.filter((plan) => design.deletesPlan(plan, mine, dns.active));
      dns.plans = dns.plans.filter((plan) => !deleted.includes(plan));
      return { tries, says: `deletes ${namesOf(deleted)}` };
    },
    invariants: { 'the active plan exists': (dns) => dns.plans.includes(dns.active) },
    atEnd: {
      'the newest plan ends up active': ({ active }) => active === Math.max(...plans),
      'the oldest plan is deleted': (dns) => !dns.plans.includes(oldest),
    },
    sometimes: {
      'every plan can be applied': ({ stage }) => workers.every((w) => stage[w] === 'applied'),
    },
    diagram: { servers: ['DNS'], columns: ['active', 'plans'] },
  });
}

function namesOf(plans: number[]): string {
  if (plans.length === 0) return 'no plan';
  if (plans.length === 1) return `plan ${plans[0]}`;
  return `plans ${plans.slice(0, -1).join(', ')} and ${plans.at(-1)}`;
}
