// Prints how many tests the given files declare, without running a test or a hook. Node has no option
// for this, so we replace its functions. A subtest isn't counted, because only its parent declares it.
import { resolve } from 'node:path';

let count = 0;
const test = (): void => void (count += 1);
const ignore = (): void => {};
Object.assign(require('node:test'), {
  // With these two fields, a default import gets our function too.
  __esModule: true,
  default: test,
  test,
  describe(...args: unknown[]): void {
    // A skipped suite may need what is missing in order to declare its tests, so it counts as one.
    if (Object(args[1]).skip) count += 1;
    else (args.at(-1) as () => void)();
  },
  before: ignore,
  beforeEach: ignore,
  after: ignore,
  afterEach: ignore,
});
for (const file of process.argv.slice(2)) require(resolve(file));
process.stdout.write(`${count}\n`, () => process.exit());
