import { unchangingSteps } from './fold';
import type { HeldLock, Inspector, OpenResource, Read } from './resource';
import type { RaceEvidence, RaceLockChange, RaceOutcome, RaceStep } from './result';

type Views = Record<string, unknown>;

interface Inspected {
  inspector: Inspector;
  locks: HeldLock[];
  /** The last step that may have written each field, key or table. */
  lastWrites: Map<string, { step: number; isCertain: boolean }>;
}

/** Adds fields and locks to the steps of a recorded run, and finds what its properties read. */
export class RunInspector {
  /** What the violated property read, or else what the last property to be evaluated read. */
  evidence: RaceEvidence = { reads: [] };
  readonly #resources = new Map<string, Inspected>();
  #inspectedSteps = 0;

  constructor(private readonly steps: RaceStep[]) {}

  /** Begins to inspect each resource that supports it. */
  async start(resources: Map<string, OpenResource>): Promise<void> {
    for (const [name, resource] of resources) {
      const inspector = resource.inspect?.();
      if (!inspector) continue;
      await inspector.afterStep(); // The first snapshot is the baseline for the first step.
      this.#resources.set(name, { inspector, locks: [], lastWrites: new Map() });
    }
  }

  /** A move has several steps if it also completes requests that were waiting. */
  async afterMove(nowMs: number): Promise<void> {
    const index = this.#inspectedSteps;
    const steps = this.steps.slice(index);
    this.#inspectedSteps = this.steps.length;
    const [first] = steps;
    if (!first) return; // Skewing a clock and starting the clients are moves without a step.
    for (const [resource, inspected] of this.#resources) {
      const snapshot = await inspected.inspector.afterStep(first.client);
      const { fields, written, maybeWritten, locks = [] } = snapshot;
      const isAddressed = first.resource === resource;
      if (fields && isAddressed) first.fields = fields;
      for (const step of snapshot.isUnchanged ? steps : []) {
        if (step.resource === resource) unchangingSteps.add(step);
      }
      for (const name of isAddressed ? maybeWritten : []) {
        inspected.lastWrites.set(name, { step: index, isCertain: false });
      }
      for (const name of written) {
        inspected.lastWrites.set(name, {
          step: index,
          isCertain: isAddressed && steps.length === 1,
        });
      }
      for (const change of lockChanges(inspected.locks, locks, nowMs)) {
        const step = steps.find(({ client }) => client === change.holder) ?? first;
        (step.locks ??= []).push({ resource, ...change });
      }
      inspected.locks = locks;
    }
  }

  /** Evaluates a property once, as any other run does, and keeps what it read as the evidence. */
  async evaluate<Answer>(
    property: (views: Views, outcome: RaceOutcome) => Answer,
    views: Views,
    outcome: RaceOutcome,
  ): Promise<Awaited<Answer>> {
    const usedViews = new Set<string | symbol>();
    const usedOutcome = new Set<string | symbol>();
    for (const { inspector } of this.#resources.values()) inspector.takeReads();
    const answer = await property(noteUse(views, usedViews), noteUse(outcome, usedOutcome));

    const evidence: RaceEvidence = { reads: [] };
    if (usedOutcome.has('returned')) evidence.readsReturned = true;
    const readsByResource = new Map<string, Read[]>();
    for (const [resource, { inspector }] of this.#resources) {
      const reads = inspector.takeReads();
      if (!usedViews.has(resource)) continue;
      readsByResource.set(resource, reads);
      for (const { field, request, value } of reads) {
        evidence.reads.push({
          resource,
          ...(field === undefined ? { request } : { field }),
          value,
        });
      }
    }
    const lastWrite = this.#lastWrite(readsByResource);
    this.evidence = lastWrite ? { ...evidence, lastWrite } : evidence;
    return answer;
  }

  /** Returns nothing if a later step may have written too, so that no wrong step is blamed. */
  #lastWrite(readsByResource: Map<string, Read[]>): RaceEvidence['lastWrite'] {
    const writes = [...readsByResource].flatMap(([resource, reads]) =>
      [...this.#resources.get(resource)!.lastWrites]
        .filter(([name]) => reads.some(({ names }) => names.includes(name)))
        .map(([name, write]) => ({ resource, name, ...write })),
    );
    const latest = Math.max(...writes.map(({ step }) => step));
    const write = writes.find(({ step, isCertain }) => step === latest && isCertain);
    return write && { step: write.step, resource: write.resource, name: write.name };
  }
}

function noteUse<Target extends object>(target: Target, used: Set<string | symbol>): Target {
  return new Proxy(target, {
    get(_, name) {
      used.add(name);
      return Reflect.get(target, name);
    },
  });
}

function lockChanges(
  before: HeldLock[],
  after: HeldLock[],
  nowMs: number,
): Omit<RaceLockChange, 'resource'>[] {
  const find = (locks: HeldLock[], { name, holder }: HeldLock): HeldLock | undefined =>
    locks.find((lock) => lock.name === name && lock.holder === holder);
  const changes: Omit<RaceLockChange, 'resource'>[] = [];
  for (const lock of before) {
    if (find(after, lock)) continue;
    const hasExpired = (lock.expiresAtMs ?? Infinity) <= nowMs;
    changes.push({ ...lock, change: hasExpired ? 'expired' : 'ended' });
  }
  for (const lock of after) {
    const previous = find(before, lock);
    if (!previous) changes.push({ ...lock, change: 'acquired' });
    else if (previous.expiresAtMs !== lock.expiresAtMs)
      changes.push({ ...lock, change: 'renewed' });
  }
  return changes;
}
