// Makes an embedded game short enough that its buttons are on a laptop's screen in JupyterLab.
import { find } from '../site';

/** The diagram scrolls, but it keeps room for its header and a few rows. */
const MIN_DIAGRAM_PX = 140;
/** This leaves room for the kernel's notice above a result. */
const MARGIN_PX = 28;

/** Shortens the diagram. If that isn't enough, it first moves the briefing below the buttons. */
export function fitIntoNotebook(frame: Element): void {
  const view = frame.closest('.jp-WindowedPanel-outer');
  const result = frame.closest('.jp-OutputArea-child');
  if (!view || !result) return;
  const diagram = find('.so-far').offsetHeight;
  const above = frame.getBoundingClientRect().top - result.getBoundingClientRect().top + MARGIN_PX;
  const roomForDiagram = (): number =>
    view.clientHeight - above - (find('.moves').getBoundingClientRect().bottom - diagram);
  if (roomForDiagram() < MIN_DIAGRAM_PX) find('.board').after(find('.briefing'));
  const height = Math.min(diagram, Math.max(roomForDiagram(), MIN_DIAGRAM_PX));
  find('.game').style.setProperty('--diagram', `${Math.floor(height)}px`);
}
