// ShopStream's importer. It also runs in a browser, because the pages replace host.ts.
export { type FreezeRun, runFreeze } from './freeze';
export type { FreezePoint, Outcome } from './import-file';
export { type ImporterTest, openImporterTest } from './importer-test';
export type { ImporterName } from './importers';
export { type Night, type RecordedNight, startNight } from './night';
export type { Pod, PodEvent } from './pod';
export type { Day } from './price-file';
export { runRollout } from './rollout';
export { runStage4 } from './rollout-scenarios';
export { createShop, type Shop } from './shop';
