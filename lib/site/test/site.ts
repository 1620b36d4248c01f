import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { after, afterEach, before } from 'node:test';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { buildOnce } from '../../test/build-once';
import { launchBrowser } from '../../test/needs';

export const BUILD = join(__dirname, '../../course/commands/site.js');
/** As on GitHub Pages, the site isn't at the root of its host. */
export const BASE = '/course/';
const PATIENCE_MS = 240_000;
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};

/** Writes the pages into a directory. The test files of one `npm test` get copies of a single build. */
export function writePagesTo(directory: string): void {
  buildOnce('pages', directory, () => execFileSync(process.execPath, [BUILD, directory]));
}

/** The pages in a real browser. A test fails if a page throws, lacks a file, or asks another host. */
export class Site {
  readonly directory = mkdtempSync(join(tmpdir(), 'lease-lab pages-'));
  /** The files that this test has asked for. */
  requested: string[] = [];
  failures: string[] = [];
  private browser!: Browser;
  private readonly server = createServer(({ url = '' }, response) => {
    const name = decodeURI(url.split('?')[0]).replace(BASE, '');
    const file = [name, `${name}.html`].map((each) => join(this.directory, each)).find(existsSync);
    this.requested.push(name);
    if (!file || !url.startsWith(BASE)) {
      this.failures.push(`${url} is missing`);
      return response.writeHead(404).end();
    }
    response.setHeader('Content-Type', TYPES[extname(file)] ?? 'application/octet-stream');
    return response.end(readFileSync(file));
  });

  /** Call it in a `describe`. */
  constructor() {
    before(async () => {
      writePagesTo(this.directory);
      await once(this.server.listen(0, '127.0.0.1'), 'listening');
      this.browser = await launchBrowser();
    });
    afterEach(async () => {
      const failures = [...this.failures];
      for (const context of this.browser.contexts()) await context.close();
      [this.requested, this.failures] = [[], []];
      assert.deepEqual(failures, []);
    });
    after(async () => {
      await this.browser?.close();
      this.server.close();
      rmSync(this.directory, { recursive: true });
    });
  }

  url(name = ''): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}${BASE}${name}`;
  }

  /** In a browser that has never been here. */
  async open(name: string, options?: BrowserContextOptions): Promise<Page> {
    const context = await this.browser.newContext(options);
    context.setDefaultTimeout(PATIENCE_MS);
    context.on('request', (request) => {
      const url = request.url();
      if (url.startsWith('http') && !url.startsWith(this.url())) this.failures.push(url);
    });
    context.on('console', (message) => {
      if (message.text().includes('Content Security Policy')) this.failures.push(message.text());
    });
    context.on('weberror', (error) => this.failures.push(`${name}: ${error.error().stack}`));
    const page = await context.newPage();
    await page.goto(this.url(name));
    return page;
  }
}

export const pagesIn = (directory: string) =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.html'),
  );

export const cellOf = (page: Page, id: string) => page.locator(`section[id="${id}"]`);
export const button = (within: Page | Locator, name: string) =>
  within.getByRole('button', { name, exact: true });

/** TypeScript takes seconds to start, so only the tests of types load it. */
export async function withoutTypes(page: Page): Promise<Page> {
  await page.context().route('**/type-worker.js', (route) => route.abort());
  return page;
}

/**
 * Replaces a cell's text by pasting. The editor would treat `insertText` as one keystroke, and indent
 * its last line, with a result that depends on how much of the text it can parse in 20 ms.
 */
export async function type(cell: Locator, text: string): Promise<void> {
  await cell.getByRole('textbox').click();
  const editor = cell.locator('.cm-content');
  await editor.press('ControlOrMeta+a');
  await editor.evaluate((node, pasted) => {
    const { ClipboardEvent, DataTransfer } = node.ownerDocument.defaultView!;
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    node.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);
}

export async function textOf(cell: Locator): Promise<string> {
  return (await cell.locator('.code > pre, .cm-line').allTextContents()).join('\n');
}

/** Presses a cell's button, even if it's folded away, and waits for the cell's end. */
export async function run(cell: Locator): Promise<void> {
  await cell.locator('[data-part=run]').dispatchEvent('click');
  await idle(cell);
}

export const idle = (cell: Locator) =>
  cell.and(cell.page().locator('[aria-busy=false]')).waitFor({ state: 'attached' });

export async function download(page: Page, label: string, directory: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  const path = join(directory, file.suggestedFilename());
  await file.saveAs(path);
  return path;
}
