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
