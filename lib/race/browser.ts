// The part of `race` that needs nothing of Node.
export { clientState } from './core/client-state';
export { RaceError } from './core/errors';
export { ConnectionLost, type RaceFaults } from './core/faults';
export type {
  HeldLock as RaceHeldLock,
  Inspector as RaceInspector,
  Read as RaceRead,
  Snapshot as RaceSnapshot,
} from './core/resource';
export { inMemory, type Remote, type RemoteMethod } from './core/in-memory';
export type {
  NoInference,
  RaceClient,
  RaceHandles,
  RaceOptions,
  RaceProperty,
  RaceShared,
  RaceViews,
} from './core/options';
export { assertNoRace, race } from './core/race';
export type {
  Access as RaceAccess,
  Autocommit as RaceAutocommit,
  OpenResource as RaceOpenResource,
  Pending as RacePending,
  RaceClock,
  RaceResource,
  Reply as RaceReply,
  Request as RaceRequest,
  Scheduler as RaceScheduler,
  Uncommitted as RaceUncommitted,
} from './core/resource';
export type {
  RaceCounterexample,
  RaceEvidence,
  RaceFailure,
  RaceLockChange,
  RaceMerged,
  RaceOutcome,
  RaceProgress,
  RaceResult,
  RaceRun,
  RaceSlowCommits,
  RaceStep,
} from './core/result';
export type { ShownRun as RaceShownRun } from './core/story';
