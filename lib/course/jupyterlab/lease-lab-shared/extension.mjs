// `npm start` configures its own JupyterLab to serve the game and the course's style sheet. A hub's
// JupyterLab has no such configuration, so `npm run share` copies both into this extension's
// directory, which JupyterLab serves anyway. Like the other extension, it needs no build step.

/**
 * These types describe the parts of JupyterLab's API that this file uses.
 *
 * @typedef {{ ready: Promise<void>, model: { defaultKernelName?: string } }} Context
 * @typedef {{ node: HTMLElement, context?: Context }} Tab
 * @typedef {{ currentWidget: Tab | null, currentChanged: { connect(listener: () => void): void } }} Shell
 */

// The block keeps these names apart from those of other extensions, which share one global scope.
{
  /** The address of this file, which includes the prefix of the student's server. */
  const HERE = /** @type {HTMLScriptElement} */ (document.currentScript).src;
  /** Where the lessons' outputs expect the pages, because `npm start` serves them there. */
  const USUAL_PAGES = '/static/';
  /** The class of the course's tabs. Other courses on the hub keep JupyterLab's usual style. */
  const OUR_TAB = 'lease-lab-notebook';

  /** @param {string} address */
  const inOurPages = (address) => new URL(address.replace(USUAL_PAGES, 'pages/'), HERE);

  /** @param {URL} address */
  const download = async (address) => {
    const response = await fetch(address);
    if (!response.ok) throw new Error(`${address} replied with status ${response.status}.`);
    return response.text();
  };

  const addStyle = async () => {
    const rules = (await download(new URL('custom.css', HERE))).replaceAll('html:root', '&');
    const style = document.createElement('style');
    style.textContent = `.${OUR_TAB} { ${rules} }`;
    document.body.append(style);
  };

  /**
   * JupyterHub doesn't let any page of a student's server be loaded into a frame, so the frame gets
   * the game's HTML as text.
   *
   * @param {HTMLIFrameElement} frame
   */
  const showGame = async (frame) => {
    const address = inOurPages(frame.dataset.game ?? '');
    frame.dataset.position = address.hash;
    const base = `<base href="${new URL('.', address)}">`;
    frame.srcdoc = (await download(address)).replace('<meta', () => `${base}<meta`);
    frame.hidden = false;
    frame.previousElementSibling?.setAttribute('hidden', '');
  };

  /** @param {HTMLElement} notebook */
  const connectGames = (notebook) => {
    for (const link of notebook.querySelectorAll(`a.play[href^="${USUAL_PAGES}"]`)) {
      link.setAttribute('href', inOurPages(link.getAttribute('href') ?? '').href);
    }
    for (const frame of notebook.querySelectorAll('iframe')) {
      const isNew = frame.dataset.position === undefined;
      if (isNew && frame.dataset.game?.startsWith(`${USUAL_PAGES}play.html`)) void showGame(frame);
    }
  };

  /** @param {{ shell: Shell }} app */
  const activate = ({ shell }) => {
    if (Object(window)._JUPYTERLAB['lease-lab']?.isLabTooOld?.()) return;
    void addStyle();
    shell.currentChanged.connect(async () => {
      const tab = shell.currentWidget;
      await tab?.context?.ready;
      const isOurs = tab?.context?.model.defaultKernelName?.endsWith('tslab');
      if (!tab || !isOurs || tab.node.classList.contains(OUR_TAB)) return;
      tab.node.classList.add(OUR_TAB);
      connectGames(tab.node);
      const observer = new MutationObserver(() => connectGames(tab.node));
      observer.observe(tab.node, { childList: true, subtree: true });
    });
  };

  const plugin = { id: 'lease-lab-shared:pages', autoStart: true, activate };
  // JupyterLab looks here for a prebuilt extension, in the form that a bundler would generate.
  Object(window)._JUPYTERLAB = {
    ...Object(window)._JUPYTERLAB,
    'lease-lab-shared': {
      init() {},
      get: async () => () => ({ __esModule: true, default: plugin }),
    },
  };
}
