// Undocumented: This file relies on the path of TypeScript's native program, and on its language
// server's options.
import { spawn } from 'node:child_process';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { MessageConnection } from 'vscode-jsonrpc/node';
import type * as lsp from 'vscode-languageserver-types';

/** The requests about a document that the kernel makes, each with its response. */
export interface Responses {
  diagnostic: { items: (lsp.Diagnostic & { message: string; code: number })[] };
  completion: lsp.CompletionList | null;
  hover: { contents: lsp.MarkupContent } | null;
  signatureHelp: lsp.SignatureHelp | null;
}

/** Without these settings, the server indexes all packages in the background and replies slowly. */
const SETTINGS = {
  suggest: { autoImports: false },
  tsserver: { automaticTypeAcquisition: { enabled: false } },
};

/** These are values of the protocol's `FileChangeType`. */
const FILE_CREATED = 1;
const FILE_DELETED = 3;

const MARKDOWN = {
  contentFormat: ['markdown'],
  signatureInformation: { documentationFormat: ['markdown'] },
};

/**
 * A client for TypeScript's language server, whose documents don't have to exist on disk. If the
 * server can't start or has exited, the methods return `undefined` instead of throwing.
 */
export class LanguageServer {
  readonly #connection: Promise<MessageConnection>;
  #version = 0;
  #filesOnDisk = new Set<string>();

  /** @param folder the directory to which file names are relative */
  constructor(private readonly folder: string) {
    this.#connection = this.#start();
    this.#connection.catch(() => {}); // `#withServer` handles the failure.
  }

  /** Gives the server a new document. */
  open(file: string, text: string): Promise<void> {
    const languageId = file.endsWith('.json') ? 'json' : 'typescript';
    const textDocument = { ...this.#id(file), languageId, version: 0, text };
    return this.#notify('textDocument/didOpen', { textDocument });
  }

  /** Replaces the whole text of an open document. */
  change(file: string, text: string): Promise<void> {
    const textDocument = { ...this.#id(file), version: ++this.#version };
    return this.#notify('textDocument/didChange', { textDocument, contentChanges: [{ text }] });
  }

  /** Removes a document from the server. */
  close(file: string): Promise<void> {
    return this.#notify('textDocument/didClose', { textDocument: this.#id(file) });
  }

  /**
   * Tells the server to read these files from disk again, because they may be new or have changed.
   * A file that only the previous call listed is reported as deleted.
   */
  reread(files: string[]): Promise<void> {
    const previous = [...this.#filesOnDisk];
    this.#filesOnDisk = new Set(files);
    const deleted = previous.filter((file) => !this.#filesOnDisk.has(file));
    // Undocumented: The server rereads a known file that is reported as created, but it ignores a
    // file in a new directory that is reported as changed.
    const changes = [
      ...deleted.map((file) => ({ ...this.#id(file), type: FILE_DELETED })),
      ...files.map((file) => ({ ...this.#id(file), type: FILE_CREATED })),
    ];
    return this.#notify('workspace/didChangeWatchedFiles', { changes });
  }

  /** Sends a request about a document, and returns the server's response. */
  ask<Method extends keyof Responses>(
    method: Method,
    file: string,
    position?: lsp.Position,
  ): Promise<Responses[Method] | undefined> {
    const parameters = { textDocument: this.#id(file), position };
    return this.#withServer((server) => server.sendRequest(`textDocument/${method}`, parameters));
  }

  /** Closes the connection, which makes the server exit. */
  end(): Promise<void> {
    return this.#withServer((server) => server.end());
  }

  #notify(event: string, content: object): Promise<void> {
    return this.#withServer((server) => server.sendNotification(event, content));
  }

  async #withServer<T>(use: (server: MessageConnection) => T | Promise<T>): Promise<T | undefined> {
    try {
      return await use(await this.#connection);
    } catch {
      return undefined;
    }
  }

  #id(file: string) {
    return { uri: pathToFileURL(path.join(this.folder, file)).href };
  }

  async #start(): Promise<MessageConnection> {
    const name = `@typescript/typescript-${process.platform}-${process.arch}`;
    const program = path.join(require.resolve(`${name}/package.json`), '..', 'lib', 'tsc');
    const env = { ...process.env, GOGC: '400' }; // It starts faster with less garbage collection.
    const child = spawn(program, ['--lsp', '--stdio'], { env, stdio: ['pipe', 'pipe', 'ignore'] });
    const ended = new Promise((resolve) => child.on('error', resolve).on('exit', resolve));
    const rpc = await import('vscode-jsonrpc/node'); // This loads while the server starts.
    const server = rpc.createMessageConnection(
      new rpc.StreamMessageReader(child.stdout),
      new rpc.StreamMessageWriter(child.stdin),
    );
    void ended.then(() => server.dispose());
    server.onRequest('workspace/configuration', ({ items }) => items.map(() => SETTINGS));
    server.listen();
    const diagnostic = { relatedInformation: true };
    await server.sendRequest('initialize', {
      processId: process.pid,
      rootUri: pathToFileURL(this.folder).href,
      capabilities: { textDocument: { hover: MARKDOWN, signatureHelp: MARKDOWN, diagnostic } },
      initializationOptions: { disablePushDiagnostics: true, userPreferences: SETTINGS },
    });
    await server.sendNotification('initialized', {});
    return server;
  }
}
