// ShopStream's importer. It also runs in a browser, because the pages replace host.ts.
import type { ImporterName as AnyImporterName } from './importers';

export { type FreezeRun, runFreeze } from './freeze';
export type { FreezePoint, Outcome } from './import-file';
export { type ImporterTest, openImporterTest } from './importer-test';
export { type Night, type RecordedNight, startNight } from './night';
export type { Pod, PodEvent } from './pod';
export type { Day } from './price-file';
export { runRollout } from './rollout';
export { runStage4 } from './rollout-scenarios';
export { createShop, type Shop } from './shop';

/** This type gains no members, because a program may list them all. The functions accept every importer. */
export type ImporterName = Exclude<
  AnyImporterName,
  'a rejected batch is still staged' | 'a successful import is reported as rejected'
>;
