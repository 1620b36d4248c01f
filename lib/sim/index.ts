// The simulator. Clients take turns to deposit into one account, under a lock that expires. Time is
// simulated, so a run is instant and always gives the same result.
//
// Read these files first, in this order:
// - clock.ts: a clock that moves only when it is told to.
// - lease.ts: the lock service, which grants leases and issues fencing tokens.
// - storage.ts: the account, and the fencing modes that decide which requests it rejects.
// - account.ts: three ways to run the clients, of which `runOrdering` is the simplest.
// - account-run.ts: what a client does in each step.
//
// The other files describe a run (trace.ts, narrate.ts), name the runs of the lessons
// (scenarios.ts), and count very many orderings quickly (account-merge-key.ts, account-summary.ts).
export { AccountStory, accountWorld, runOrdering } from './account';
export { accountMergeKey } from './account-merge-key';
export type { AccountRun, AccountClient } from './account-run';
export { FakeClock } from './clock';
export { LeaseLockService } from './lease';
export type { AcquireResult, Lease } from './lease';
export { outcomeOf, scenario, scenario5, SCENARIOS } from './scenarios';
export type { RunOutcome, OutcomeCounts, Scenario, ScenarioNumber } from './scenarios';
export { ProtectedAccount } from './storage';
export type {
  AccountStorage,
  Fencing,
  StorageAnswer,
  StorageRule,
  Store,
  StoreCheck,
} from './storage';
export type {
  AccountOptions,
  Convention,
  LeaseChange,
  LockOrStorage,
  Step,
  Trace,
  TraceEvent,
  TraceRow,
} from './trace';

// Programs may import the model checker from here, where it was first released.
export * from '../explore';
