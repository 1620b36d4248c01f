// Runs the cells of one page, one at a time.
import mapValues from 'lodash/mapValues';
import once from 'lodash/once';
import { Checked } from '../../../grade/checks/verdict';
import { verdicts } from '../../../grade/questions/check';
import { captureConsole } from '../worker/console';
import { describeError, printErrorsWithMessages } from '../worker/errors';
import type { PlainVerdict, RunRequest, WorkerMessage } from '../worker/messages';
import { clearOutput, outputAsHtml } from '../worker/output';
import { runCell } from '../worker/run-cell';

const IN_BACKGROUND =
  "This error comes from code that nothing was waiting for. If you called an `async` function without `await`, add `await` before that call. Otherwise, the cause may be a timer, even an earlier cell's timer. A timer keeps running after you delete its code, so to end it, reload the page.";

/** The code with which each cell last ran, by the cell's position. */
const sources: string[] = [];
let failCell: (error: unknown) => void = () => {};

const plain = ({ result, message }: PlainVerdict): PlainVerdict => ({ result, message });

/** Reads the same record as JupyterLab's Course panel, which `show/record.ts` attaches. */
const isPass = (result: unknown): boolean =>
  Object(result)[Symbol.for('Jupyter.metadata')]?.([])?.lease_lab?.result === 'passed';

captureConsole();
printErrorsWithMessages();

onmessage = async ({ data: request }: MessageEvent<RunRequest>) => {
  for (const id of Object.keys(verdicts)) delete verdicts[id];
  clearOutput();
  sources[request.index] = request.source;
  const describe = (thrown: unknown): string => describeError(thrown, request.index, sources);
  let verdict: PlainVerdict | undefined;
  let passes = false;
  let notices: string[] = [];
  const error = await new Promise<string | undefined>((resolve) => {
    failCell = (thrown) => resolve(`${describe(thrown)}\n${IN_BACKGROUND}`);
    runCell(request)
      .then(({ result, notices: found }) => {
        notices = found;
        if (result instanceof Checked) verdict = plain(result.verdict);
        passes = isPass(result);
        resolve(undefined);
      })
      .catch((thrown: unknown) => resolve(describe(thrown)));
  });
  postMessage({
    type: 'outcome',
    html: await outputAsHtml(),
    error,
    notices,
    verdicts: mapValues(verdicts, plain),
    verdict: error ? undefined : verdict,
    passes: passes && !error,
  } satisfies WorkerMessage);
  failCell = once(() => postMessage({ type: 'late' } satisfies WorkerMessage));
  clearOutput(failCell);
};

// As in the kernel, an error that nobody catches ends the cell.
addEventListener('error', (event) => {
  event.preventDefault();
  failCell(event.error);
});

// `race` handles its clients' rejections in a listener that runs after ours, so we wait for it. We
// keep a copy of `setTimeout`, because `race` replaces the global one during a search.
const afterOtherListeners = setTimeout.bind(globalThis);
addEventListener('unhandledrejection', (event) => {
  const fail = failCell;
  afterOtherListeners(() => event.defaultPrevented || fail(event.reason));
});
