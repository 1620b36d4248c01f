// Limits how often something happens.

/** Returns a function that calls `action` after a delay, unless a call is already waiting. @param {number} delayMs @param {() => unknown} action */
export function throttled(delayMs, action) {
  let isWaiting = false;
  return () => {
    if (isWaiting) return;
    isWaiting = true;
    setTimeout(() => {
      isWaiting = false;
      action();
    }, delayMs);
  };
}
