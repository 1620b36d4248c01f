// Turns a learner's job into one search, in which the job is connected to a new bank for each run.
import sortBy from 'lodash/sortBy';
import type { RaceResource, RaceStep, Remote } from '../../../race/browser';
import { MAX_DRAWN_STEPS } from '../../checks/failed-run';
import type { IgnoredCalls } from '../../checks/ignored-calls';
import type { Scenario } from '../../checks/search';
import { direct } from '../direct';
import { Bank, type LockFault } from './bank';
import type { Resource } from './rules';

export type Job = (services: never, amount: number) => Promise<unknown>;
export type JobScenario = Scenario<{ bank: RaceResource<Remote<Bank>, Bank> }>;

export type Method =
  'lock.acquire' | 'lock.release' | 'account.read' | 'account.write' | 'statement.write';

/** What goes wrong with one request. */
export interface Setback {
  fault?: LockFault;
  /** The client pauses for this long before the request arrives. */
  pauseMs?: number;
  /** B tries to withdraw this amount at the end of that pause. */
  rivalAmount?: number;
}

/** Chooses a request's setback, given the methods that the client has called before. */
export type Script = (
  method: Method,
  earlier: { total: number; ofMethod: number },
) => Setback | undefined;

export const PAUSE_MS = 15_000;
const AMOUNTS: Record<string, number> = { A: 50, B: 10 };

/** Returns the only run in which A calls the job and meets the setbacks of a script. */
export function scriptedScenario(job: Job, openingBalance: number, script: Script): JobScenario {
  return { ...scenarioOf(job, openingBalance, ['A'], script), replay: '' };
}

/** Returns the search in which A and B both call the job, and can pause between any requests. */
export function concurrentScenario(job: Job, openingBalance: number): JobScenario {
  const scenario = scenarioOf(job, openingBalance, ['A', 'B'], () => undefined);
  return { ...scenario, faults: { pauses: [PAUSE_MS] }, upTo: 2 };
}

function scenarioOf(
  job: Job,
  openingBalance: number,
  clients: string[],
  script: Script,
): JobScenario {
  // `race` replays a counterexample last, so this variable ends up describing that run.
  let bank!: Bank;

  async function run(
    { bank: remote }: { bank: Remote<Bank> },
    client: string,
    calls: IgnoredCalls,
  ): Promise<void> {
    const withdrawal = { client, amount: AMOUNTS[client] };
    const counts = new Map<Method, number>();
    const inProgress = new Set<Method>();
    let total = 0;

    async function send<Reply>(
      method: Method,
      request: (fault?: LockFault) => Promise<Reply>,
    ): Promise<Reply> {
      const ofMethod = counts.get(method) ?? 0;
      counts.set(method, ofMethod + 1);
      const { fault, pauseMs, rivalAmount } = script(method, { total: total++, ofMethod }) ?? {};
      inProgress.add(method);
      if (pauseMs) {
        bank.addPause(client, pauseMs);
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
      }
      if (rivalAmount) bank.runCorrectJob({ client: 'B', amount: rivalAmount });
      // `finally` waits at once, so a missing `await` shows only on the methods below.
      return request(fault).finally(() => inProgress.delete(method));
    }

    const write = (resource: Resource) => (token: number, balance: number) => {
      bank.rules.onSendingToken(client, resource, token);
      return send(`${resource}.write`, () => remote.write(withdrawal, resource, token, balance));
    };
    // A message about a missing `await` names a method by its key in this object.
    const methods = calls.watch({
      'lock.acquire': () => send('lock.acquire', (fault) => remote.acquire(client, fault)),
      'lock.release'(token: number) {
        bank.rules.onSendingToken(client, 'lock', token);
        return send('lock.release', (fault) => remote.release(client, token, fault));
      },
      'account.read'(token: number) {
        bank.rules.onSendingToken(client, 'account', token);
        return send('account.read', () => remote.read(client, token));
      },
      'account.write': write('account'),
      'statement.write': write('statement'),
    });
    const services = {
      lock: { acquire: methods['lock.acquire'], release: methods['lock.release'] },
      account: { read: methods['account.read'], write: methods['account.write'] },
      statement: { write: methods['statement.write'] },
    };
    const result = await job(services as never, withdrawal.amount);
    bank.addReturn(client, result);
    bank.rules.onReturn(client, withdrawal.amount, result, [...inProgress][0]);
  }

  const amounts = clients.map((client) => `client ${client} has to withdraw ${AMOUNTS[client]}`);
  return {
    setting: `In this run, the balance starts at ${openingBalance}, and ${amounts.join(' while ')}.`,
    shared: { bank: direct((clock) => (bank = new Bank(clock, openingBalance))) },
    clients: Object.fromEntries(clients.map((client) => [client, run])),
    invariants: { 'the rules of the challenge': () => bank.rules.violation },
    atEnd: () => bank.rules.judgeEnd(),
    adviceIfEndless:
      'Look for a retry that can never succeed, for example because it reuses a rejected token or mistakes a balance of 0 for `null`.',
    prepareDrawing({ steps, failure }) {
      const all = sortBy([...bank.steps, ...steps.filter(isPause)], 'atMs');
      // The damage is at the end of a run, unless that run is endless.
      if (!failure || all.length <= MAX_DRAWN_STEPS) return { steps: all };
      const title = `The last ${MAX_DRAWN_STEPS} steps of the run`;
      return { steps: all.slice(-MAX_DRAWN_STEPS), title };
    },
  };
}

const isPause = ({ kind }: RaceStep): boolean => kind === 'pause';
