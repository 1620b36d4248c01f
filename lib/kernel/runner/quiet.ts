// Tracks whether the running code was started by a cell whose outputs are hidden. Such code can
// continue after its cell has ended, in a timer or after an `await`. AsyncLocalStorage would also
// cover events, but before Node 24 it makes the Stop button end the kernel, so we don't use it. A
// hidden cell's event listeners can therefore still print visible output.
let isCellQuiet = false;
/** This overrides the cell's setting while code that another cell started is running. */
let isResumedQuiet: boolean | undefined;
const { nextTick } = process;

/** Returns whether outputs are hidden at this moment. */
export const isQuiet = (): boolean => isResumedQuiet ?? isCellQuiet;

/** Sets whether the outputs of the cell that starts now are hidden. */
export function beginCell(hidesOutputs: boolean): void {
  isCellQuiet = hidesOutputs;
  isResumedQuiet = undefined;
}

/** Restores what `isQuiet` returned before some code began to wait, until the microtasks have run. */
export function resumeAs(wasQuiet: boolean): void {
  if (wasQuiet === isQuiet()) return;
  isResumedQuiet = wasQuiet;
  nextTick(() => (isResumedQuiet = undefined));
}
