// Scrolls a notebook on the learner's behalf, but never against their own scrolling or typing.
/** @import { Panel } from '../api.js' */

/** Text, pictures and charts are drawn one after another, so a layout is trusted only after this long. */
const SETTLE_MS = 2_000;
const MODIFIERS = ['Shift', 'Control', 'Alt', 'Meta'];
/** If there is room, this much stays visible above what we show, such as the code above a result. */
const CONTEXT_PX = 60;
/** A browser rounds its scroll position, so an edge that is this far outside the window counts as visible. */
export const ROUNDING_PX = 1;

/** The class of a notebook that JupyterLab hasn't yet drawn as far as the learner's place. */
export const ARRIVING = 'lease-lab-arriving';

let actionCount = 0;

/** @param {Event} event */
function countAction(event) {
  // A learner who scrolls such a notebook is looking for their place, so that mustn't cancel the jump.
  if (event.type === 'wheel' && Object(event.target).closest?.(`.${ARRIVING}`)) return;
  if (!MODIFIERS.includes(Object(event).key)) actionCount += 1;
}

/** Adding the same listener again has no effect. @param {Document | null} page */
function listenTo(page) {
  for (const type of ['keydown', 'pointerdown', 'wheel']) {
    page?.defaultView?.addEventListener(type, countAction, { capture: true, passive: true });
  }
}
listenTo(globalThis.document); // The unit tests have no page.

/** Returns how many times the learner has pressed a key, clicked or turned the wheel. */
export const countActions = () => actionCount;

/** The token of the one adjustment that may scroll each tab. @type {WeakMap<Panel, object>} */
const holders = new WeakMap();

/** Returns the part of the screen in which a tab shows its cells. @param {Panel} panel */
export const viewOf = ({ content }) => content.outerNode.getBoundingClientRect();

/**
 * Returns how many pixels to scroll down to show a range, or its beginning if it doesn't fit.
 *
 * @param {Panel} panel @param {{ top: number, bottom: number }} range
 */
export function distanceToShow(panel, { top, bottom }) {
  const view = viewOf(panel);
  if (top >= view.top && bottom <= view.bottom) return 0;
  const spareHeight = Math.max(view.height - (bottom - top), 0);
  const toAlignTop = top - Math.min(spareHeight, CONTEXT_PX) - view.top;
  const toAlignBottom = bottom - view.bottom;
  const beginsAboveView = top < view.top - ROUNDING_PX;
  return beginsAboveView ? toAlignTop : Math.min(toAlignTop, toAlignBottom);
}

/** @param {Panel} panel */
export const isHeld = (panel) => holders.has(panel);

/** @param {Panel} panel */
export const release = (panel) => void holders.delete(panel);

/**
 * Corrects a tab's position in every frame, until its layout has settled or the learner acts.
 *
 * @param {Panel} panel
 * @param {() => number | undefined} distance returns how many pixels to scroll down, if that is known yet
 * @param {() => boolean} [isWaiting] returns whether more content is expected
 * @returns {Promise<'hidden' | 'ended'>} whether the tab was hidden before that
 */
export async function hold(panel, distance, isWaiting = () => false) {
  const { outerNode } = panel.content;
  const token = {};
  holders.set(panel, token);
  const actions = countActions();
  let [height, changedAtMs] = [0, 0];
  for (;;) {
    const nowMs = await new Promise(requestAnimationFrame);
    if (holders.get(panel) !== token) return 'ended';
    if (outerNode.scrollHeight !== height || isWaiting()) {
      [height, changedAtMs] = [outerNode.scrollHeight, nowMs];
    }
    const hasEnded = countActions() !== actions || nowMs - changedAtMs > SETTLE_MS;
    if (hasEnded || panel.isDisposed || !panel.isVisible) {
      release(panel);
      return panel.isVisible ? 'ended' : 'hidden';
    }
    // A game's frame keeps its events to itself, although its wheel events scroll the notebook.
    for (const frame of outerNode.querySelectorAll('iframe')) listenTo(frame.contentDocument);
    const pixels = distance() ?? 0;
    if (Math.abs(pixels) >= 1) outerNode.scrollTop += pixels;
  }
}
