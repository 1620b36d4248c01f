// Small courses and notebooks for the tests of the commands.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseNotebook, sourceOf } from '../../grade/runner/read-notebook';

/** The environment of a new terminal, without this course's set-up or the user's git settings. */
const TERMINAL = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) =>
        !/^(JUPYTER_|LEASE_LAB_|INIT_CWD|NODE_TEST|npm_config_(local_prefix|loglevel))/.test(name),
    ),
  ),
  PATH: process.env
    .PATH!.split(':')
    .filter((each) => !/\.venv|node_modules/.test(each))
    .join(':'),
  GIT_CONFIG_GLOBAL: writeGitConfig(),
};

/**
 * Returns the path of a git configuration that has only the user's `safe.directory` entries. Git needs
 * them to read a course that belongs to another user, as in a CI container. They have to be in a file,
 * because `git clone` doesn't pass `-c` or its variables to the process that reads the source.
 */
function writeGitConfig(): string {
  const query = ['config', '--global', '--includes', '--null', '--get-all', 'safe.directory'];
  const { status, stdout } = spawnSync('git', query, { encoding: 'utf8' });
  if (status !== 0) return '/dev/null';
  const directory = fs.mkdtempSync(join(tmpdir(), 'lease-lab-git-'));
  process.on('exit', () => fs.rmSync(directory, { recursive: true, force: true }));
  const file = join(directory, 'config');
  for (const entry of stdout.split('\0').slice(0, -1)) {
    execFileSync('git', ['config', '--file', file, '--add', 'safe.directory', entry]);
  }
  return file;
}

/** A directory in which a test writes files and runs commands. */
export class Directory {
  env: NodeJS.ProcessEnv = { ...TERMINAL };

  constructor(readonly path: string) {}

  /** Returns a new directory that has a space in its path, and is removed after the test. */
  static scratch(t: { after(cleanUp: () => void): void }): Directory {
    const path = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'lease-lab test-')));
    t.after(() => fs.rmSync(path, { recursive: true, force: true, maxRetries: 5 }));
    return new Directory(path);
  }

  /** Returns the directory at a path relative to this one. */
  at(name: string): Directory {
    return new Directory(join(this.path, name));
  }

  /** Runs a program, and returns its status and output even if it fails. */
  attempt(program: string, ...args: string[]) {
    return spawnSync(program, args, { cwd: this.path, env: this.env, encoding: 'utf8' });
  }

  /** Runs a program, asserts that it succeeds, and returns its output. */
  run(program: string, ...args: string[]): string {
    const { status, stdout, stderr } = this.attempt(program, ...args);
    assert.equal(status, 0, `${program} ${args.join(' ')}\n${stdout}${stderr}`);
    return stdout;
  }

  /** Runs an npm script, asserts that it succeeds, and returns its output. */
  npm(script: string, ...args: string[]): string {
    return this.run('npm', 'run', '--silent', script, '--', ...args);
  }

  /** Runs a line of shell in which git can commit, and returns its output. */
  sh(line: string): string {
    const git = 'git() { command git -c user.name=Test -c user.email=test@localhost "$@"; }';
    return this.run('sh', '-ec', `${git}; ${line}`);
  }

  /** Returns the text of a file. */
  read(file: string): string {
    return fs.readFileSync(join(this.path, file), 'utf8');
  }

  /** Returns whether a file exists. */
  has(file: string): boolean {
    return fs.existsSync(join(this.path, file));
  }

  /** Writes files, given by their paths, and returns this directory. */
  write(files: Record<string, string | Buffer>): this {
    for (const [file, content] of Object.entries(files)) {
      fs.mkdirSync(dirname(join(this.path, file)), { recursive: true });
      fs.writeFileSync(join(this.path, file), content);
    }
    return this;
  }

  /** Copies files and directories of the real course. */
  copy(...paths: string[]): this {
    for (const path of paths) fs.cpSync(path, join(this.path, path), { recursive: true });
    return this;
  }

  /**
   * Copies the real course's installed packages, for a test that isn't about installing them. The
   * servers and JupyterLab's settings are left out.
   */
  copyPackages(...parts: ('node_modules' | '.venv')[]): void {
    const pack = 'tar -cf - --exclude=.venv/conda --exclude=.venv/jupyter "$@"';
    execFileSync('sh', ['-c', `${pack} | tar -xf - -C "$0"`, this.path, ...parts]);
  }

  /** Returns a notebook's sources by cell id. */
  cells(file: string): Record<string, string> {
    const { cells } = parseNotebook(this.read(file));
    return Object.fromEntries(cells.map((cell) => [cell.id, sourceOf(cell)]));
  }

  /** Changes or adds cells. */
  edit(file: string, sources: Record<string, string>): void {
    const notebook = parseNotebook(this.read(file));
    for (const cell of notebookOf(sources).cells) {
      const existing = notebook.cells.find(({ id }) => id === cell.id);
      if (existing) existing.source = cell.source;
      else notebook.cells.push(cell);
    }
    this.write({ [file]: textOf(notebook) });
  }

  /** Returns the paths of the copies that `update`, `make` or `reset` kept in a subdirectory. */
  keptIn(directory: string): string[] {
    const names = fs.readdirSync(join(this.path, directory));
    return names.filter((name) => name.includes('.kept-')).map((name) => join(directory, name));
  }
}

/** Copies the real course without a learner's changes: what's committed, or else its original. */
export function copyShippedCourse(to: string): void {
  const original = '.lease-lab/original';
  if (!fs.existsSync(original)) {
    execFileSync('git', ['clone', '--quiet', '--depth=1', `file://${process.cwd()}`, to]);
    return;
  }
  fs.cpSync(original, to, { recursive: true });
}

/** Returns a notebook of code cells, from their sources by id. */
export function notebookOf(sources: Record<string, string>) {
  const cells = Object.entries(sources).map(([id, source]) => ({
    cell_type: 'code',
    execution_count: null,
    id,
    metadata: {},
    outputs: [] as object[],
    source: source.split(/(?<=\n)/),
  }));
  return { cells, metadata: {}, nbformat: 4, nbformat_minor: 5 };
}

/** Returns a notebook's text as JupyterLab would save it. */
export const textOf = (notebook: object): string => `${JSON.stringify(notebook, null, 1)}\n`;
