// Runs BullMQ's workers one at a time for lesson 20, and records what happens to their jobs and emails.
import type { EventEmitter } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { Recording } from '../servers/recording';
import type { Redis } from '../servers/redis';

/** The parts of BullMQ's `Worker` that a recording uses. The library doesn't depend on BullMQ. */
export interface QueueWorker extends Pick<EventEmitter, 'on' | 'once'> {
  readonly id: string;
  readonly opts: { autorun?: boolean; skipStalledCheck?: boolean };
  toKey(type: string): string;
  startStalledCheckTimer(): Promise<void>;
  run(): Promise<void>;
  close(): Promise<void>;
}

interface Job {
  id: string;
  token: string;
}

const LANE = 'Redis';
const MISSING_LOCK = 'Missing lock';
const STALLED_CHECK_LIMIT_MS = 10_000;

/** A recording of the jobs that BullMQ's workers take from a queue on a real Redis server. */
export class QueueRecording extends Recording {
  readonly #redis: Redis;

  constructor(redis: Redis) {
    super({ [LANE]: redis });
    this.#redis = redis;
  }

  /**
   * Runs a worker until no job is waiting, and then closes it. If an earlier worker has abandoned a
   * job, this worker first waits for its own stalled-job check to put that job back in the queue.
   *
   * @param worker a worker that was created with `autorun: false`.
   */
  async runWorker(name: string, worker: QueueWorker): Promise<void> {
    const failure = new Promise<never>((_, reject) => {
      worker.on('error', (error: Error) => isAboutLostLock(error) || reject(error));
    });
    try {
      await Promise.race([failure, this.#drainQueue(name, worker)]);
    } finally {
      await worker.close();
    }
  }

  async #drainQueue(name: string, worker: QueueWorker): Promise<void> {
    if (worker.opts.autorun) {
      throw new Error(`Worker ${name} has already started. Create it with autorun: false.`);
    }
    await this.#recoverStalledJob(name, worker);
    if ((await this.#redis.send('LLEN', worker.toKey('wait'))) === 0) {
      this.record(name, LANE, 'take a job', { text: 'none is waiting' });
      return;
    }
    // Otherwise a worker that loses a job could take it back before the next worker starts.
    worker.opts.skipStalledCheck = true;
    this.#recordJobs(name, worker);
    await Promise.race([new Promise((resolve) => worker.once('drained', resolve)), worker.run()]);
  }

  async #recoverStalledJob(name: string, worker: QueueWorker): Promise<void> {
    if ((await this.#redis.send('LLEN', worker.toKey('active'))) === 0) return;
    const stalled = new Promise<string>((resolve) => worker.once('stalled', resolve));
    await worker.startStalledCheckTimer();
    const timeout = setTimeout(STALLED_CHECK_LIMIT_MS, undefined, { ref: false });
    const id = await Promise.race([stalled, timeout]);
    if (id === undefined) {
      throw new Error(
        `Worker ${name} found no stalled job within ${STALLED_CHECK_LIMIT_MS / 1000} s. Use a shorter stalledInterval.`,
      );
    }
    this.record(name, LANE, 'look for stalled jobs', { text: `job ${id} is waiting again` });
  }

  #recordJobs(name: string, worker: QueueWorker): void {
    let activeId: string | undefined;
    const finish = (request: string): void => {
      this.record(name, LANE, request, { text: 'OK', leases: [{ lane: LANE }] });
      activeId = undefined;
    };
    worker.on('active', (job: Job) => {
      activeId = job.id;
      // The worker's id is a random UUID, which would differ in every run.
      const token = job.token.replace(worker.id, `‹${name}'s UUID›`);
      const leases = [{ lane: LANE, holder: name }];
      this.record(name, LANE, 'take a job', { text: `job ${job.id}, lock token ${token}`, leases });
    });
    worker.on('completed', (job: Job) => finish(`complete job ${job.id}`));
    worker.on('failed', (job: Job, error: Error) =>
      finish(`fail job ${job.id} (${error.message})`),
    );
    // BullMQ reports a rejected completion as two `error` events, and not as a failed job.
    worker.on('error', ({ message }: Error) => {
      if (activeId === undefined || !message.startsWith(MISSING_LOCK)) return;
      const says = `no longer has ${name}'s lock, which has expired`;
      this.rows.push({ atMs: 0, who: LANE, says, leases: [{ lane: LANE, expired: true }] });
      const [text] = message.split('. ');
      this.record(name, LANE, `complete job ${activeId}`, { text, refused: true });
      activeId = undefined;
    });
  }
}

/** A worker that has lost its lock emits these errors, which are the subject of the lesson. */
function isAboutLostLock({ message }: Error): boolean {
  return message.startsWith(MISSING_LOCK) || message.startsWith('could not renew lock');
}

const EMAIL_LANE = 'email';

/** A stand-in for an email provider. It sends nothing, and adds each request to a recording. */
export class EmailService {
  readonly #run: Recording;
  readonly #subjects: string[] = [];
  readonly #idempotencyKeys = new Set<string>();

  constructor(run: Recording) {
    this.#run = run;
  }

  /**
   * Sends an email on behalf of a client, unless an earlier request had the same idempotency key.
   * If an email with this subject has been sent before, the step is marked as a violation.
   */
  send(client: string, subject: string, idempotencyKey?: string): void {
    const hasKey = idempotencyKey !== undefined;
    const isIgnored = hasKey && this.#idempotencyKeys.has(idempotencyKey);
    const isDuplicate = !isIgnored && this.#subjects.includes(subject);
    if (hasKey) this.#idempotencyKeys.add(idempotencyKey);
    if (!isIgnored) this.#subjects.push(subject);

    const request = `send "${subject}"${hasKey ? ` with key ${idempotencyKey}` : ''}`;
    this.#run.record(client, EMAIL_LANE, request, {
      text: isIgnored ? 'already sent' : 'sent',
      storage: { emailsSent: this.#subjects.length },
    });
    if (isDuplicate) this.#run.markViolation('The same email has been sent twice.');
  }
}

/** Blocks this thread, as a long synchronous computation does, so that no timer can fire. */
export function blockEventLoop(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}
