// A pod imports one price file. This file has the code that runs both in Node and in a page. In Node,
// `host.ts` starts each pod as a process, whose entry point is `pod-main.ts`.
import type { Queries } from '../servers/database';
import {
  type FreezePoint,
  importFile,
  type Metrics,
  type Outcome,
  createPodContext,
  type PriceFile,
} from './import-file';
import { type importers, importerNamed } from './importers';
import { signal } from './signal';

/** The settings with which a pod starts. */
export interface PodSettings {
  name: string;
  store: number;
  file: PriceFile;
  /** The pod is frozen when it first reaches this point. */
  freezeAt?: FreezePoint;
  /** How far the pod's clock is ahead of the real time. */
  clockMs: number;
  importer: keyof typeof importers;
}

/** A request that a pod made, and the database's reply. */
export interface PodEvent {
  did: string;
  token: string;
  answer?: string;
  /** The store's row right afterwards. */
  catalogue: { file: string | null; fence: string };
}

/** A process, or in a page a task, that imports one price file. */
export interface Pod {
  /** Lets a frozen pod continue. */
  resume(): Promise<void>;
  /** Waits until the import has finished, and returns how it ended. */
  outcome(): Promise<Outcome | 'failed'>;
  /** Returns the current value of a metric, such as `fenced_write_rejected_total`. */
  metric(name: string): number;
  /** Returns the requests that the pod has made so far, with the database's replies. */
  events(): PodEvent[];
  /** Stops the pod immediately. */
  end(): Promise<void>;
}

type PodUpdate =
  | { type: 'started' | 'frozen' | 'resumed' }
  | ({ type: 'event' } & PodEvent)
  | { type: 'done'; outcome: Outcome | 'failed' };

/** A pod's report. Every report includes the metrics, because a frozen pod can't be asked for them. */
export type PodMessage = PodUpdate & { metrics: Metrics };

/** The operations that differ between a process and a task. */
interface PodControls {
  messages(): PodMessage[];
  resume(): Promise<void>;
  /** Settles when the pod is done, or has been ended. */
  finished(): Promise<void>;
  end(): Promise<void>;
}

/** Returns the handle for a pod that has started and has reached its freeze point, if it has one. */
export function createPodHandle({ messages, resume, finished, end }: PodControls): Pod {
  let isFrozen = messages().some(({ type }) => type === 'frozen');
  return {
    async resume() {
      if (isFrozen) await resume();
      isFrozen = false;
    },
    async outcome() {
      if (isFrozen)
        throw new Error(
          'This pod is frozen, so it has no outcome yet. Call `await pod.resume()` first.',
        );
      await finished();
      return messages().find((message) => message.type === 'done')?.outcome ?? 'failed';
    },
    metric(name) {
      const { metrics } = messages().at(-1)!;
      if (Object.hasOwn(metrics, name)) return metrics[name as keyof Metrics];
      throw new Error(
        `There is no metric named ${name}. Use one of ${Object.keys(metrics).join(', ')}.`,
      );
    },
    events: () => messages().filter((message) => message.type === 'event'),
    end,
  };
}

interface PodHooks {
  report(message: PodMessage): void;
  /** Freezes the pod, and returns or settles when the pod is resumed. */
  freeze(): unknown;
}

/** A frozen transaction keeps its row locked, and only this timeout frees it. */
const BEGIN = `BEGIN; SET LOCAL idle_in_transaction_session_timeout = '3 s'`;

/** Imports one file and reports each step. This is a pod's work, whether it is a process or a task. */
export async function runPod(db: Queries, settings: PodSettings, hooks: PodHooks): Promise<void> {
  const { name, store, file, clockMs, freezeAt, importer } = settings;
  const inTransaction = freezeAt === 'in-transaction';
  const freezePoint = inTransaction ? 'between-batches' : freezeAt;
  let wasFrozen = false;

  const pod = createPodContext(db, name, at);
  pod.now = () => new Date(Date.now() + clockMs);
  pod.log = async (event) => {
    const sql = 'SELECT file, fence::text FROM store_catalogue WHERE store_id = $1';
    const [row] = await db.query(sql, [store]);
    const catalogue = { file: row.file, fence: row.fence };
    report({ type: 'event', ...event, token: String(event.token), catalogue });
  };

  function report(update: PodUpdate): void {
    hooks.report({ ...update, metrics: { ...pod.metrics } });
  }

  async function at(point: FreezePoint): Promise<void> {
    if (inTransaction && point === 'after-acquire') await db.query(BEGIN);
    if (inTransaction && point === 'before-release') await db.query('COMMIT');
    if (point !== freezePoint || wasFrozen) return;
    wasFrozen = true;
    report({ type: 'frozen' });
    await hooks.freeze();
    report({ type: 'resumed' });
  }

  report({ type: 'started' });
  const run = importerNamed(importer).import ?? importFile;
  const outcome = await run(pod, store, file).catch(() => 'failed' as const);
  report({ type: 'done', outcome });
}

/** Starts a pod as an async task, because a page has no processes. The task waits at its freeze point. */
export async function startPodTask(db: Queries, settings: PodSettings): Promise<Pod> {
  if (settings.freezeAt === 'in-transaction') {
    throw new Error(
      "A pod can't be frozen inside a transaction here, because all pods in a page share one database connection. Use another freeze point, or run this in JupyterLab.",
    );
  }
  const messages: PodMessage[] = [];
  const frozen = signal();
  const resumed = signal();
  let isEnded = false;
  // A task can't be killed, so ending it cuts off its access to the database instead.
  const query: Queries['query'] = (sql, values) =>
    isEnded
      ? Promise.reject(new Error("This pod has been stopped, so it can't send any more queries."))
      : db.query(sql, values);

  const finished = runPod({ query }, settings, {
    report: (message) => messages.push(message),
    freeze() {
      frozen.send();
      return resumed.received;
    },
  });
  if (settings.freezeAt) await Promise.race([frozen.received, finished]);

  return createPodHandle({
    messages: () => messages,
    resume: async () => resumed.send(),
    finished: () => finished,
    async end() {
      isEnded = true;
      resumed.send();
      await finished;
    },
  });
}
