import { existsSync } from 'node:fs';
import type { MessagePort } from 'node:worker_threads';
import type { KernelMessage } from '@jupyterlab/services';
import { codeBehind } from './notebook/code-behind';
import type { CompiledCell } from './compiler/compile';
import { ProgressLine } from './protocol/display';
import type { Prerequisite } from './notebook/earlier-cells';
import {
  describeDiagnostics,
  describeError,
  describeMovedFolder,
  describeOutdated,
  describeSyntaxError,
  STOPPED,
  unknownNameIn,
  withRecovery,
} from './runner/errors';
import { type CellRequest, History } from './notebook/history';
import type {
  CellEnded,
  CellError,
  FromMain,
  Header,
  Outcome,
  Output,
  Reply,
  Request,
  RunCell,
  ToMain,
} from './protocol/messages';
import { adviceOnBareObject } from './compiler/bare-object';
import { type DeclaredName, missingNamesIn } from './compiler/names';
import {
  describeIgnoredRedefinition,
  findIgnoredRedefinitions,
  type IgnoredRedefinition,
} from './notebook/ignored-redefinitions';
import { describeLostNames } from './notebook/lost-names';
import {
  checksQuestion,
  describeMissingCheck,
  RENAME_CHECK,
  SAVE_IF_MOVED,
} from './notebook/missing-check';
import { findOutdated } from './notebook/outdated-names';
import type { Outline } from './compiler/outline';
import { cellsInRequest, readSavedCells, type SavedCells } from './notebook/saved-cells';
import type { Sockets } from './protocol/sockets';
import { stopMainThread } from './runner/stop';
import { CellSyntaxError } from './compiler/syntax-error';
import type { Types } from './compiler/types';

type Expressions = KernelMessage.IExecuteReply['user_expressions'];

/** A request that was sent before a cell failed may arrive up to this long after the failure. */
const IN_FLIGHT_MS = 300;
const UNCHECKED =
  "Types aren't checked, because TypeScript's language server isn't running. Run `npm ci`, and then restart the kernel.\n";
const PING_EVERY_MS = 5_000;
const BLOCKED =
  'This cell has been computing for several seconds. If it should have finished by now, press Stop (■), and look for an endless loop in your code.';

/** Handles Jupyter's requests to run code. It compiles and checks a cell, and the main thread runs it. */
export class Executor {
  /** These modules are loaded while TypeScript's server starts. */
  readonly #compiler = Promise.all([import('./compiler/compile'), import('./compiler/outline')]);
  readonly #history = new History();
  /** The code of the earlier cells that ran for the current request, by their ids. The reply lists them. */
  #ranFirst: Record<string, string> = {};
  readonly #folder = process.cwd();
  /** The header of the current or most recent request, under whose cell all outputs appear. */
  #parent?: Header;
  #isSilent = false;
  #isStopped = false;
  #areTypesChecked = true;
  /** The kernel's launcher may have left a notice, which is shown once, under the first cell. */
  #notice = process.env.KERNEL_START_NOTICE;
  #count = 0;
  #hiddenCount = 0;
  #awaitsPong = false;
  #failure?: { request: Request; atMs: number };
  #onEnded?: (message: CellEnded) => void;

  constructor(
    private readonly main: MessagePort,
    private readonly types: Types,
    private readonly sockets: Sockets,
  ) {
    main.on('message', (message: FromMain) => {
      if (message.type === 'output') this.#publish(message.output);
      if (message.type === 'pong') this.#awaitsPong = false;
      if (message.type === 'ended') this.#onEnded?.(message);
    });
  }

  /** Runs the code of a request, publishes its outputs, and returns the reply. */
  async execute(request: Request<'execute_request'>): Promise<Reply<'execute_request'>> {
    const cell = cellOf(request);
    this.#history.noteDeletions(cell);
    if (this.#wasSentBeforeFailure(request)) {
      // JupyterLab's type requires a count, but JupyterLab would show it as if the cell had run.
      return { status: 'aborted' } as Reply<'execute_request'>;
    }
    const { silent, store_history = true } = request.content;
    this.#isStopped = false;
    this.#ranFirst = {};
    const { error } = silent
      ? await this.#runSilently(cell.source)
      : await this.#runAndPublish(cell, request.header, store_history);
    // This field isn't part of Jupyter's protocol, so only the course's JupyterLab ever receives it.
    const ranFirst = Object.keys(this.#ranFirst).length > 0 && { ranFirst: this.#ranFirst };
    const reply = { execution_count: this.#count, ...ranFirst };
    if (error) {
      this.#noteFailure(request);
      return { status: 'error', ...reply, ...error };
    }
    const user_expressions = await this.#evaluate(request.content.user_expressions ?? {});
    return { status: 'ok', ...reply, user_expressions, payload: [] };
  }

  /** Ends a request for which `execute` itself has thrown, in the same way as a cell that has thrown. */
  fail(request: Request<'execute_request'>, error: CellError): Reply<'execute_request'> {
    // JupyterLab shows only an error that is published, and not the one in the reply.
    if (!request.content.silent)
      this.sockets.publish(request.header, { type: 'error', content: error });
    this.#noteFailure(request);
    return { status: 'error', execution_count: this.#count, ...error };
  }

  /** Stops the cell that is running, or whose types are being checked. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return stopMainThread(this.main);
  }

  #noteFailure(request: Request<'execute_request'>): void {
    const { silent, stop_on_error = true } = request.content;
    if (stop_on_error && !silent) this.#failure = { request, atMs: performance.now() };
  }

  #wasSentBeforeFailure({ header, receivedAtMs }: Request): boolean {
    if (!this.#failure) return false;
    const { request: failed, atMs } = this.#failure;
    if (receivedAtMs < atMs) return true;
    if (receivedAtMs > atMs + IN_FLIGHT_MS || header.session !== failed.header.session)
      return false;
    // The client's clock may differ from the kernel's, so each duration is measured on a single clock.
    const sentAfterMs = Date.parse(header.date) - Date.parse(failed.header.date);
    return sentAfterMs >= 0 && sentAfterMs < Math.floor(atMs - failed.receivedAtMs);
  }

  async #runAndPublish(cell: CellRequest, parent: Header, isCounted: boolean): Promise<Outcome> {
    this.#parent = parent;
    if (isCounted) this.#count += 1;
    const execution_count = this.#count;
    this.#publish({ type: 'execute_input', content: { code: cell.source, execution_count } });
    if (this.#notice) {
      this.#publish({ type: 'stream', content: { name: 'stderr', text: `${this.#notice}\n` } });
      this.#notice = undefined;
    }
    const title = isCounted ? `cell ${execution_count}` : 'cell';
    const { data, metadata = {}, error } = await this.#run(cell, title);
    if (data) {
      this.#publish({ type: 'execute_result', content: { data, metadata, execution_count } });
    }
    if (error) this.#publish({ type: 'error', content: error });
    return { data, error };
  }

  async #runSilently(source: string): Promise<Outcome> {
    this.#isSilent = true;
    try {
      return await this.#run({ source, deletedCells: [], receivedAtMs: Date.now() }, 'cell');
    } catch (error) {
      // The protocol requires an error in one of the `user_expressions` to affect only its value.
      return { error: describeError(error) };
    } finally {
      this.#isSilent = false;
    }
  }

  async #evaluate(expressions: Expressions): Promise<Expressions> {
    const values: Expressions = {};
    for (const [name, code] of Object.entries(expressions)) {
      const { data = { 'text/plain': 'undefined' }, error } = await this.#runSilently(
        `(${code}\n)`,
      );
      values[name] = error ? { status: 'error', ...error } : { status: 'ok', data, metadata: {} };
    }
    return values;
  }

  /** @param isHidden whether the code runs on another cell's behalf */
  async #run(cell: CellRequest, title: string, isHidden = false): Promise<Outcome> {
    if (!existsSync(this.#folder)) return { error: describeMovedFolder(this.#folder) };
    const [{ compileCell }, { outlineOf, guessDeclaredNames }] = await this.#compiler;
    const { source, cellId } = cell;
    const refuse = (outline: Outline, error: CellError): Outcome => {
      // A hidden cell that didn't start has had no effect, so it may be tried again after a fix.
      if (isHidden) return { error };
      this.#history.record(cell, outline);
      return { error };
    };
    if (!isHidden) {
      this.#explainMissingCheck(cell);
      this.#showNotice(adviceOnBareObject(source, () => require('@lezer/javascript').parser));
    }
    let compiled: CompiledCell;
    let outline: Outline;
    try {
      compiled = compileCell(source);
      outline = outlineOf(source, compiled);
    } catch (error) {
      const last = cellId ? this.#history.latestOf(cellId) : undefined;
      const declared = last && !last.isDeleted ? last.declares : [];
      const declares = [...declared, ...guessDeclaredNames(source)];
      const isSyntax = error instanceof CellSyntaxError;
      return refuse(
        { declares, imports: [], uses: [], isDeferred: true },
        isSyntax ? describeSyntaxError(error, source) : describeError(error),
      );
    }
    let obstacle = isHidden ? undefined : await this.#runEarlierCells(cell, outline);
    obstacle ??= await this.#findOutdated(cell, outline);
    if (!obstacle && !isHidden) this.#explainHiddenCheck(source);
    obstacle ??= await this.#findTypeErrors(cell, compiled.names);
    if (obstacle || this.#isStopped) return refuse(outline, obstacle ?? STOPPED);

    if (!isHidden)
      this.#showNotice(
        this.#ignoredRedefinitions(cell, outline).map(describeIgnoredRedefinition).join('\n\n'),
      );
    const code = codeBehind(cell, outline, this.#history);
    const run: RunCell = { type: 'run', title, compiled, code, isHidden };
    const { shared, defined, hasStartedServer, ...outcome } = await this.#runInMainThread(run);
    // A cell that threw has declared only some of its names.
    const isDeclared = ({ name, kind }: DeclaredName) => kind === 'type' || shared.includes(name);
    const declared = compiled.names.filter(isDeclared);
    const types = declared.filter(({ kind }) => kind === 'type').map(({ name }) => name);
    const ending = { defined, types, hasStartedServer, hasThrown: outcome.error !== undefined };
    // A console has no cell to fix, so the names that its input didn't reach keep their values.
    this.#history.record(cell, cellId ? outline : { ...outline, declares: defined }, ending);
    await this.types.keep(source, declared);
    return outcome;
  }

  #notebookOf({ notebook }: CellRequest): SavedCells | undefined {
    return notebook ?? readSavedCells(this.#folder);
  }

  #explainMissingCheck(cell: CellRequest): void {
    const { cellId = '', source } = cell;
    const advice = describeMissingCheck(cellId, source, () => this.#notebookOf(cell)?.code);
    if (!advice) return;
    const paragraphs = [advice.text];
    if (advice.code) paragraphs.push(['```ts', advice.code, '```'].join('\n'));
    if (!cell.notebook) paragraphs.push(SAVE_IF_MOVED);
    this.#showNotice(paragraphs.join('\n\n'));
  }

  #explainHiddenCheck(source: string): void {
    const origin = checksQuestion(source) && this.#history.validOriginOf('check');
    if (origin && !origin.imports.includes('check')) this.#showNotice(RENAME_CHECK);
  }

  async #findOutdated(cell: CellRequest, outline: Outline): Promise<CellError | undefined> {
    const notebook = this.#notebookOf(cell);
    const outdated = findOutdated({ ...cell, notebook }, outline, this.#history);
    if (!outdated) return undefined;
    const error = describeOutdated(outdated);
    if (outdated.reason !== 'removed') return error;
    const withFiles = await this.#offerRecovery(error, outdated.name, cell);
    return this.#offerProvidedCode(withFiles, [outdated.name], cell);
  }

  /** If an error reports missing names that the course provided in the cell, this appends their code. */
  async #offerProvidedCode(
    error: CellError,
    names: string[],
    cell: CellRequest,
  ): Promise<CellError> {
    const { cellId = '', source } = cell;
    const code = this.#notebookOf(cell)?.code;
    // The notice about a missing check already has this code.
    if (describeMissingCheck(cellId, source, () => code)) return error;
    // If a cell above defines a name, that cell only has to run.
    const { namesAbove } = await import('./notebook/cell-facts');
    const definedAbove = code ? namesAbove(cellId, code) : [];
    const lost = names.filter((name) => !definedAbove.includes(name));
    const advice = describeLostNames(cellId, source, lost);
    return advice ? { ...error, traceback: [...error.traceback, '', advice] } : error;
  }

  /** Adds to an error about a missing name the file from which its definition can be copied, if there is one. */
  async #offerRecovery(error: CellError, name: string, cell: CellRequest): Promise<CellError> {
    const { findDeleted } = await import('./notebook/passed-answers');
    const { code = new Map<string, string>() } = this.#notebookOf(cell) ?? {};
    const files = findDeleted(name, [cell.source, ...code.values()], this.#folder);
    return withRecovery(error, name, files);
  }

  async #runEarlierCells(cell: CellRequest, outline: Outline): Promise<CellError | undefined> {
    if (!cell.cellId || !cell.notebook) return undefined;
    // These modules are loaded here, because only the course's JupyterLab sends the notebook.
    const [{ planFor }, { runEarlierCells }, { describeOutOfOrder }] = await Promise.all([
      import('./notebook/prerequisites'),
      import('./notebook/earlier-cells'),
      import('./notebook/out-of-order'),
    ]);
    const code = new Map(cell.notebook.code).set(cell.cellId, cell.source);
    const run = async ({ cellId, source, isImportsOnly }: Prerequisite) => {
      // Imports run without their cell's id, because the rest of that cell still hasn't run.
      const ids = isImportsOnly ? { cellId: undefined, importsOf: cellId } : { cellId };
      const earlier = { ...cell, ...ids, source, neededBy: cell.cellId };
      // Stack traces find a cell's source map by its title, so every title has to be different.
      const { error } = await this.#run(earlier, `earlier cell ${++this.#hiddenCount}`, true);
      if (!error && !isImportsOnly) this.#ranFirst[cellId] = source;
      return error;
    };
    const line = new ProgressLine((output) => this.#publish(output));
    const error = await runEarlierCells(
      planFor(cell.cellId, code, this.#history),
      run,
      line,
      () => this.#ignoredRedefinitions(cell, outline).length > 0,
    );
    if (!error) this.#showNotice(describeOutOfOrder(cell.cellId, code, this.#history));
    return error;
  }

  #ignoredRedefinitions({ cellId, source }: CellRequest, outline: Outline): IgnoredRedefinition[] {
    const { runs } = this.#history;
    const current = runs.filter(
      (run) => this.#history.isCurrent(run) && (!cellId || run.cellId !== cellId),
    );
    return findIgnoredRedefinitions(
      { ...outline, cellId, source, defined: outline.declares },
      runs,
      current,
    );
  }

  /** Such a notice isn't part of the progress line, because it has to be saved with the cell's result. */
  #showNotice(text = ''): void {
    const data = { 'text/plain': text, 'text/markdown': text.replace(/^/gm, '> ') };
    if (text) this.#publish({ type: 'display_data', content: { data, metadata: {} } });
  }

  /** A cell in an endless loop can't print a warning itself, so this thread shows one if a ping gets no reply. */
  async #runInMainThread(run: RunCell): Promise<CellEnded> {
    const warning = new ProgressLine((output) => this.#publish(output));
    this.#awaitsPong = false;
    const pings = setInterval(() => {
      if (this.#awaitsPong) return warning.show(BLOCKED);
      warning.remove();
      this.#awaitsPong = true;
      this.main.postMessage({ type: 'ping' } satisfies ToMain);
    }, PING_EVERY_MS);
    this.main.postMessage(run);
    const ended = await new Promise<CellEnded>((resolve) => (this.#onEnded = resolve));
    clearInterval(pings);
    warning.remove();
    return ended;
  }

  async #findTypeErrors(cell: CellRequest, names: DeclaredName[]): Promise<CellError | undefined> {
    const diagnostics = await this.types.check(cell.source, names);
    if (!diagnostics && this.#areTypesChecked && !this.#isSilent) {
      this.#publish({ type: 'stream', content: { name: 'stderr', text: UNCHECKED } });
      this.#areTypesChecked = false;
    }
    if (!diagnostics?.length) return undefined;
    const { namesAbove } = await import('./notebook/cell-facts');
    const code = this.#notebookOf(cell)?.code;
    const defined = code && namesAbove(cell.cellId, code);
    const error = describeDiagnostics(diagnostics, cell.source, defined);
    // After a restart, a deleted definition is only a name that TypeScript can't find.
    const name = unknownNameIn(diagnostics);
    if (!name) return error;
    const withFiles = await this.#offerRecovery(error, name, cell);
    const missingNames = diagnostics.flatMap(({ message }) => missingNamesIn(message));
    return this.#offerProvidedCode(withFiles, missingNames, cell);
  }

  #publish(output: Output): void {
    if (this.#parent && !this.#isSilent) this.sockets.publish(this.#parent, output);
  }
}

function cellOf({ content, metadata, receivedAtMs }: Request<'execute_request'>): CellRequest {
  const { cellId, deletedCells, codeOfCells, cellIds } = metadata ?? {};
  return {
    source: content.code,
    cellId: typeof cellId === 'string' ? cellId : undefined,
    deletedCells: Array.isArray(deletedCells) ? deletedCells : [],
    notebook: cellsInRequest(codeOfCells, cellIds),
    receivedAtMs: Date.now() - (performance.now() - receivedAtMs),
  };
}
