// What a learner does in JupyterLab, through a browser. The server needs `--expose-app-in-browser`.
import type { Locator, Page } from 'playwright-core';

declare const window: any; // in the page

/** How long a test waits for a page. A busy machine may need more than Playwright's 30 seconds. */
const PATIENCE_MS = 120_000;

export const DESKTOP = { width: 1280, height: 900 };

/** A browser's tab that shows JupyterLab. */
export class JupyterLabPage {
  page!: Page;

  /** Uses this tab from now on. */
  attach(page: Page): void {
    this.page = page;
    page.setDefaultTimeout(PATIENCE_MS);
  }

  /** Waits until JupyterLab has loaded. */
  async untilRestored(): Promise<void> {
    // A second window loads twice, because JupyterLab first redirects it to its own workspace.
    await this.page.waitForFunction(() => {
      void window.jupyterapp?.restored.then(() => (window.isRestored = true));
      return window.isRestored;
    });
  }

  async useTheme(theme: string): Promise<void> {
    await this.page.evaluate(
      (name) => window.jupyterapp.commands.execute('apputils:change-theme', { theme: name }),
      theme,
    );
    // The command returns early. Behind its splash screen, JupyterLab then hides every tab for a
    // moment, which loses the focus.
    await this.page
      .locator(`body[data-jp-theme-name="${theme}"]:not(:has(#jupyterlab-splash))`)
      .waitFor({ state: 'attached' });
  }

  kernels(): Promise<{ preferred: string; all: string[] }> {
    return this.page.evaluate(() => {
      const { specs } = window.jupyterapp.serviceManager.kernelspecs;
      return { preferred: specs.default, all: Object.keys(specs.kernelspecs).sort() };
    });
  }

  /** Opens a notebook, as a click on its name does. */
  async open(path: string): Promise<void> {
    await this.page.evaluate(async (wanted) => {
      const { commands, shell } = window.jupyterapp;
      const panel = await commands.execute('docmanager:open', { path: wanted });
      shell.activateById(panel.id);
      await panel.revealed;
      await panel.sessionContext.ready;
    }, path);
  }

  /** Waits until this notebook is the current one, and its kernel has started. */
  async untilAt(path: string): Promise<void> {
    await this.page.waitForFunction((wanted) => {
      const context = window.jupyterapp.shell.currentWidget?.context;
      return context?.path === wanted && context.sessionContext.isReady;
    }, path);
  }

  /** As Kernel > Change Kernel does. */
  async changeKernel(name: string): Promise<void> {
    await this.page.evaluate(
      async (wanted) => {
        const kernel =
          await window.jupyterapp.shell.currentWidget.sessionContext.changeKernel(wanted);
        await kernel.info;
      },
      { name },
    );
  }

  /** Runs all cells and saves; returns the errors that they gave. */
  async runAndSave(): Promise<string[]> {
    const errors = await this.page.evaluate(async () => {
      const { commands, shell } = window.jupyterapp;
      await commands.execute('notebook:run-all-cells');
      await commands.execute('docmanager:save');
      const { content } = shell.currentWidget;
      // Run All may return before JupyterLab has scrolled to the last cell and focused it. That would
      // take the test's next click or keys away from a board, so we finish the scroll here.
      await content.scrollToItem(content.activeCellIndex).catch(() => {});
      return content.widgets
        .flatMap((cell: any) => cell.model.outputs?.toJSON() ?? [])
        .filter((output: any) => output.output_type === 'error')
        .map((output: any) => `${output.ename}: ${output.evalue}`);
    });
    const id = await this.page.evaluate(() => window.jupyterapp.shell.currentWidget.id);
    await this.untilStill(this.page.locator(`#${id}`));
    return errors;
  }

  /** Waits until a notebook has neither moved nor grown for twenty frames. */
  async untilStill(notebook: Locator): Promise<void> {
    await notebook.locator('.jp-WindowedPanel-outer').evaluate(async (node) => {
      for (let [last, frames] = ['', 0]; frames < 20;) {
        await new Promise(window.requestAnimationFrame);
        const now = `${node.scrollTop} ${node.scrollHeight}`;
        [last, frames] = [now, now === last ? frames + 1 : 0];
      }
    });
  }

  /** Replaces the text of a cell in the open notebook by typing, and leaves the cursor in it. */
  async type(cellId: string, text: string): Promise<void> {
    await this.select(cellId);
    await this.page.locator('.jp-Cell.jp-mod-active:visible .cm-content').click();
    await this.page.keyboard.press('ControlOrMeta+A');
    await this.page.keyboard.insertText(text);
  }

  async select(cellId: string): Promise<void> {
    await this.page.evaluate((id) => {
      const { content } = window.jupyterapp.shell.currentWidget;
      content.activeCellIndex = content.widgets.findIndex((cell: any) => cell.model.id === id);
      content.activate();
    }, cellId);
  }

  /** Replaces the user's settings for notebooks, and reloads JupyterLab so that they apply. */
  async useNotebookSettings(settings: object): Promise<void> {
    await this.page.evaluate(
      (raw) =>
        window.jupyterapp.serviceManager.settings.save(
          '@jupyterlab/notebook-extension:tracker',
          raw,
        ),
      JSON.stringify(settings),
    );
    await this.page.reload();
    await this.untilRestored();
  }

  async scrollTo(cellId: string): Promise<void> {
    await this.page.evaluate(async (id) => {
      const { content } = window.jupyterapp.shell.currentWidget;
      const index = content.widgets.findIndex(({ model }: any) => model.id === id);
      window.dispatchEvent(new Event('wheel')); // The extension yields only to the learner's own scrolling.
      await content.scrollToItem(index, 'start');
    }, cellId);
  }

  /** Runs a cell of the open notebook, and returns the text of its outputs. */
  async run(cellId: string): Promise<string> {
    await this.select(cellId);
    return this.page.evaluate(async () => {
      const { commands, shell } = window.jupyterapp;
      await commands.execute('notebook:run-cell');
      return shell.currentWidget.content.activeCell.model.outputs
        .toJSON()
        .flatMap((output: any) => output.traceback ?? output.data?.['text/plain'] ?? output.text)
        .join('\n');
    });
  }

  async command(id: string): Promise<void> {
    await this.page.evaluate(
      async (wanted) => void (await window.jupyterapp.commands.execute(wanted)),
      id,
    );
  }

  /** Presses Shift+Enter, and waits until another cell is selected. */
  async pressShiftEnter(): Promise<void> {
    const { selected } = await this.cellIds();
    await this.page.keyboard.press('Shift+Enter');
    await this.page.waitForFunction(
      (id) => window.jupyterapp.shell.currentWidget.content.activeCell.model.id !== id,
      selected,
    );
  }

  /** The ids of the selected cell and of the folded cells in the open notebook. */
  cellIds(): Promise<{ selected: string; folded: string[] }> {
    return this.page.evaluate(() => {
      const { activeCell, widgets } = window.jupyterapp.shell.currentWidget.content;
      const folded = widgets.filter((cell: any) => cell.isHidden).map((cell: any) => cell.model.id);
      return { selected: activeCell.model.id, folded };
    });
  }

  /** Clicks the button that unfolds the first folded section. */
  async unfoldFirst(): Promise<void> {
    await this.page.locator('.jp-showHiddenCellsButton:visible').first().click();
  }

  /** Waits until this many outputs show a picture or a chart, and each frame has its game. */
  async draws(count: number): Promise<void> {
    await this.page.waitForFunction((wanted) => {
      const output = '.jp-NotebookPanel:not(.lm-mod-hidden) .jp-OutputArea-output';
      const all = [...window.document.querySelectorAll(output)];
      const charts = all.filter((each) => each.matches('.jp-RenderedVegaCommon5:has(svg)'));
      const pictures = all.filter((each) => each.querySelector('img')?.naturalWidth > 0);
      const frames = all.flatMap((each) => [...each.querySelectorAll('iframe')]);
      const games = frames.filter((each) => each.contentDocument?.querySelector('.game button'));
      return charts.length + pictures.length === wanted && games.length === frames.length;
    }, count);
  }

  /** Keeps a picture of the window in test-results if a test has failed. Call it in `afterEach`. */
  async keepPictureOfFailure({ name, error }: { name: string; error?: unknown }): Promise<void> {
    if (!error) return;
    const path = `test-results/${name.replace(/\W+/g, '-')}.png`;
    // The page may have crashed, which mustn't hide the test's own failure.
    await this.page?.screenshot({ path, timeout: 10_000 }).catch(() => {});
  }

  /** Closes the open notebook and ends its kernel. */
  async close(): Promise<void> {
    await this.page.evaluate(async () => {
      const panel = window.jupyterapp.shell.currentWidget;
      await panel.sessionContext.shutdown();
      panel.dispose();
    });
  }
}
