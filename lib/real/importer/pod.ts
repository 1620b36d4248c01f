import type { FreezePoint, Metrics, Outcome, PriceFile } from './import-file';
import type { ImporterName } from './importers';

/** What a pod is told. */
export interface PodSettings {
  name: string;
  store: number;
  file: PriceFile;
  /** Where it's frozen, the first time that it gets there. */
  freezeAt?: FreezePoint;
  /** How far its clock is ahead. */
  clockMs: number;
  importer: ImporterName;
}

/** Something that a pod did, and what the database answered. */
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

export type PodNews =
  | { type: 'started' | 'frozen' | 'resumed' }
  | ({ type: 'event' } & PodEvent)
  | { type: 'done'; outcome: Outcome | 'failed' };

/** What a pod reports, each time with its metrics, since a frozen pod can't be asked. */
export type PodMessage = PodNews & { metrics: Metrics };

/** What differs between a process and a task. */
interface PodControls {
  messages(): PodMessage[];
  resume(): Promise<void>;
  /** Settles when the pod is done, or has been ended. */
  finished(): Promise<void>;
  end(): Promise<void>;
}

/** The handle of a pod that has started and, if it's to freeze, has got that far. */
export function podOf({ messages, resume, finished, end }: PodControls): Pod {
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
