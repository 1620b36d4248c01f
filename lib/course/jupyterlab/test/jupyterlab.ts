import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach } from 'node:test';
import type { Browser } from 'playwright-core';
import { freePort } from '../../../real/servers/server';
import { launchBrowser } from '../../../test/needs';
import { DESKTOP, JupyterLabPage } from './jupyterlab-page';
import { copyExtensions } from '../../setup/extensions.mjs';
import { copyShippedCourse } from '../../test/scratch';
import { untilListening } from '../../test/terminal';
import { writeShipped } from '../../../test/shipped';

const STOP_TIMEOUT_MS = 60_000;
const NO_NOTEBOOK = '/tree/data';

/**
 * JupyterLab redirects a second window to a path like this, but only if the first window replies within
 * 200 to 500 ms. Otherwise, the second window restores the first window's tabs. A test that needs
 * separate tabs therefore opens this path directly.
 */
export const SEPARATE_WORKSPACE = '/workspaces/auto-a?reset=1';

/** The options of a plain JupyterLab, which finds both extensions where `npm run share` puts them. */
export const AS_ON_A_HUB = [
  '--ip=127.0.0.1',
  '--allow-root',
  '--LabApp.extension_manager=readonly',
  '--LabApp.news_url=None',
  '--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate',
];

/** JupyterLab as `npm start` opens it, in a browser, on a copy of the course as it was shipped. */
export class JupyterLab extends JupyterLabPage {
  readonly folder = mkdtempSync(join(tmpdir(), 'lease-lab-test-'));
  private server?: ChildProcess;
  private browser?: Browser;
  /** The address that `npm start` prints. */
  private address = '';
  /** Further variables for the server's next start. */
  readonly env: NodeJS.ProcessEnv = {};

  /** @param options configure the server. `AS_ON_A_HUB` leaves out the course's configuration. */
  constructor(private readonly options = ['--config=lib/course/jupyterlab/config.py']) {
    super();
    afterEach((t) => this.keepPictureOfFailure(t));
  }

  /** Installs Python packages that only this server sees, and returns their directory. */
  install(...packages: string[]): string {
    const target = (this.env.PYTHONPATH = `${this.folder}-packages`);
    const install = ['pip', 'install', '--quiet', '--no-deps', '--target', target, ...packages];
    const env = { ...process.env, UV_SYSTEM_CERTS: '1' };
    // uv is faster than pip, but it fails if only pip knows the company's mirror.
    if (spawnSync('uv', install, { env }).status !== 0) {
      execFileSync('python', ['-m', 'venv', `${target}/venv`]);
      execFileSync(`${target}/venv/bin/python`, ['-m', ...install]);
    }
    this.env.JUPYTER_CONFIG_PATH = `${target}/etc/jupyter`;
    this.env.JUPYTER_PATH = `${target}/share/jupyter:${process.env.JUPYTER_PATH}`;
    return target;
  }

  /** @param path is added to the address. By default, it names a directory, so that no notebook opens. */
  async start(path = NO_NOTEBOOK, viewport = DESKTOP): Promise<void> {
    copyShippedCourse(this.folder);
    writeShipped(this.folder);
    for (const part of ['node_modules', 'lib/dist'])
      symlinkSync(resolve(part), join(this.folder, part));
    execFileSync(process.execPath, ['lib/dist/course/commands/site.js', '--game']);
    if (this.options === AS_ON_A_HUB) copyExtensions(join(this.folder, '.venv/labextensions'));
    this.address = await this.startServer();
    this.browser = await launchBrowser();
    const context = await this.browser.newContext({ viewport });
    this.attach(await context.newPage());
    await this.visit(this, path);
    // The launcher opens some time after the restore, and would take the focus from a test's first keys.
    // A hub's JupyterLab may be too old to do that.
    if (path === NO_NOTEBOOK && this.options !== AS_ON_A_HUB)
      await this.page.locator('.jp-Launcher:focus').waitFor();
  }

  /**
   * Opens the address that `npm start` prints in another tab of the same browser.
   *
   * @param path is added to the address.
   */
  async openWindow(path = ''): Promise<JupyterLabPage> {
    const window = new JupyterLabPage();
    window.attach(await this.page.context().newPage());
    await window.page.setViewportSize(this.page.viewportSize()!);
    await this.visit(window, path);
    return window;
  }

  /**
   * Ends JupyterLab, and starts it again as `npm start` does on the next day. The extension may open the
   * last notebook after this has returned, in front of any other notebook that a test has just opened.
   * A test should therefore continue in the last notebook, and wait for it with `untilAt`.
   */
  async restart(): Promise<void> {
    await this.page.goto('about:blank');
    await this.stopServer();
    this.address = await this.startServer();
    await this.visit(this, '');
  }

  /** Ends the server while the page stays open, and starts it again on its port after `meanwhile`. */
  async interruptServer(meanwhile: () => Promise<void>): Promise<void> {
    await this.stopServer();
    try {
      await meanwhile();
    } finally {
      this.address = await this.startServer(Number(new URL(this.address).port));
    }
    await untilListening(this.address);
  }

  async stop(): Promise<void> {
    await this.browser?.close();
    await this.stopServer();
    for (const path of [this.folder, `${this.folder}-packages`]) {
      rmSync(path, { recursive: true, force: true });
    }
  }

  private async visit(window: JupyterLabPage, path: string): Promise<void> {
    await untilListening(this.address);
    const separator = path.includes('?') ? '&' : '?';
    await window.page.goto(this.address.replace('?', path + separator));
    await window.untilRestored();
  }

  private async stopServer(): Promise<void> {
    const { server } = this;
    if (!server || server.exitCode !== null || server.signalCode !== null) return;
    server.kill();
    const timer = setTimeout(() => server.kill('SIGKILL'), STOP_TIMEOUT_MS);
    const [, signal] = await once(server, 'close');
    clearTimeout(timer);
    if (signal === 'SIGKILL') throw new Error("JupyterLab didn't end when it was asked to.");
  }

  private async startServer(port?: number): Promise<string> {
    const settings = [
      '--no-browser',
      // Jupyter chooses a port before it binds it, so two that start together could choose the same.
      `--port=${port ?? (await freePort())}`,
      '--expose-app-in-browser',
      `--ServerApp.root_dir=${this.folder}`,
    ];
    const args = ['-m', 'jupyterlab', ...this.options, ...settings];
    const own = join(this.folder, '.venv'); // no settings yet, and no notebook is trusted
    const env = { ...process.env, JUPYTER_CONFIG_DIR: own, JUPYTER_DATA_DIR: own, ...this.env };
    this.server = spawn('python', args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
    return new Promise((found, fail) => {
      let log = '';
      this.server!.stderr!.setEncoding('utf8').on('data', (text) => {
        log += text;
        const address = /http:\S+token=\w+/.exec(log);
        if (address) found(address[0]);
      });
      this.server!.once('close', () => fail(new Error(`JupyterLab didn't start:\n${log}`)));
    });
  }
}
