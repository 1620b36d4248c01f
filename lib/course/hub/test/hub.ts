// A real JupyterHub with nbgitpuller on 127.0.0.1, for the tests and the benchmark. Each student is a
// Unix user, who is removed again at the end. Everything else is in one temporary directory.
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { freePort } from '../../../real/servers/server';
import { copyShippedCourse, Directory } from '../../test/scratch';

const PYTHON_PACKAGES = ['jupyterhub==6.1.1', 'jupyterlab==4.7.0', 'nbgitpuller==1.3.0'];
const PROXY = 'configurable-http-proxy@5.3.0';
/** Other users can't run a Python in root's home directory, so the hub uses the system's. */
const SYSTEM_PYTHON = '/usr/bin/python3';

/** Why a hub can't be started here, or `false` if it can. */
export const obstacleToHub: string | false =
  !(process.platform === 'linux' && process.getuid!() === 0 && existsSync(SYSTEM_PYTHON)) &&
  `needs Linux, ${SYSTEM_PYTHON} and root, because it adds a Unix user for each student`;

/** A student's copy of the course, in which commands run as that student. */
export class Student extends Directory {
  readonly uid: number;

  constructor(
    readonly name: string,
    readonly home: string,
    path: string,
  ) {
    super(join(home, 'lease-lab'));
    this.uid = Number(execFileSync('id', ['-u', name]));
    this.env = { HOME: home, PATH: path, LANG: 'C.UTF-8' };
  }

  override attempt(program: string, ...args: string[]) {
    const gid = Number(execFileSync('id', ['-g', this.name]));
    const options = { cwd: this.path, env: this.env, uid: this.uid, gid };
    return spawnSync(program, args, { ...options, encoding: 'utf8' });
  }

  /** Returns the disk space that the student's whole home directory takes. */
  diskBytes(): number {
    return parseInt(execFileSync('du', ['-sB1', this.home], { encoding: 'utf8' }));
  }
}

export class Hub {
  readonly root = new Directory(realpathSync(mkdtempSync(join(tmpdir(), 'lease-lab-hub-'))));
  /** The repository that the link names. A commit here reaches a student at their next click. */
  readonly repository = this.root.at('git/lease-lab');
  /** The shared installation. */
  readonly shared = this.root.at('opt/lease-lab');
  readonly students: Student[] = [];
  readonly password = randomBytes(16).toString('hex');
  /** A token for the hub's REST API, which may start and use every student's server. */
  readonly token = randomBytes(16).toString('hex');
  origin = '';
  /** The arguments of nbgitpuller, which name the repository. */
  pullQuery = '';

  private readonly venv = join(this.root.path, 'venv');
  private readonly path = `${this.venv}/bin:${process.execPath.replace(/\/node$/, '')}:/usr/bin:/bin`;
  private readonly processes: ChildProcess[] = [];

  /** Installs the hub, shares the committed course as the guide describes, and starts the hub. */
  async start(studentCount: number, beforeSharing = () => {}): Promise<void> {
    // Without this, an interrupted run would leave its Unix users behind.
    for (const signal of ['SIGINT', 'SIGTERM']) {
      process.once(signal, () => this.stop().finally(() => process.exit(1)));
    }
    chmodSync(this.root.path, 0o755);
    this.installHub();
    copyShippedCourse(this.repository.path);
    this.repository.sh('git init -q && git checkout -qB main && git add -A');
    this.repository.sh('git diff --cached --quiet || git commit -qm "Add the course"');
    // Some administrators have a strict umask, and the installation has to be readable nevertheless.
    this.root.sh('mkdir -m 755 opt home && umask 077 && git clone -q git/lease-lab opt/lease-lab');
    beforeSharing();
    this.share();
    for (let number = 1; number <= studentCount; number++) this.addStudent();
    await this.serveRepository();
    await this.startHub();
  }

  /** Runs `npm run share`, and returns its output. */
  share(...args: string[]): string {
    const line = 'umask 077 && exec npm run --silent share -- --prefix "$@"';
    return this.shared.run('sh', '-c', line, 'sh', this.venv, ...args);
  }

  /** Returns the link that a teacher hands out. */
  linkTo(notebook: string): string {
    const urlpath = encodeURIComponent(`lab/tree/lease-lab/${notebook}`);
    return `${this.origin}/hub/user-redirect/git-pull?${this.pullQuery}&urlpath=${urlpath}`;
  }

  /** Ends the hub, which ends the students' servers, and removes the users and the files. */
  async stop(): Promise<void> {
    for (const child of this.processes.filter(
      (each) => (each.exitCode ?? each.signalCode) === null,
    )) {
      child.kill();
      await once(child, 'exit');
    }
    for (const { name } of this.students) spawnSync('/usr/sbin/userdel', ['--force', name]);
    rmSync(this.root.path, { recursive: true, force: true, maxRetries: 5 });
  }

  private installHub(): void {
    this.root.run(SYSTEM_PYTHON, '-m', 'venv', '--without-pip', this.venv);
    const python = `${this.venv}/bin/python`;
    const install = ['pip', 'install', '--quiet', ...PYTHON_PACKAGES];
    // Students can't write to this directory, so each of their servers would compile the modules again.
    const uv = [resolve('.venv/bin/uv'), ...install, '--python', python, '--compile-bytecode'];
    // uv takes a quarter of pip's time, but it fails if only pip knows the company's mirror.
    if (this.root.attempt('env', 'UV_SYSTEM_CERTS=1', ...uv).status !== 0) {
      this.root.run(python, '-m', 'ensurepip');
      this.root.run(python, '-m', ...install);
    }
    this.root.run('npm', 'install', '--global', '--prefix', this.venv, PROXY);
  }

  private addStudent(): void {
    const name = `student-${randomBytes(3).toString('hex')}`;
    const home = join(this.root.path, 'home', name);
    execFileSync('/usr/sbin/useradd', ['--create-home', '--home-dir', home, name]);
    chmodSync(home, 0o700);
    this.students.push(new Student(name, home, this.path));
  }

  private async serveRepository(): Promise<void> {
    const port = await freePort();
    // The program is started directly, because `git daemon` wouldn't pass a signal on to it.
    const program = resolve(this.root.run('git', '--exec-path').trim(), 'git-daemon');
    const options = ['--listen=127.0.0.1', `--port=${port}`, `--base-path=${this.root.path}/git`];
    // Without --reuseaddr, it can't bind a port on which another test's server has recently ended.
    const flags = ['--export-all', '--reuseaddr'];
    this.processes.push(spawn(program, [...options, ...flags], { stdio: 'ignore' }));
    this.pullQuery = `repo=${encodeURIComponent(`git://127.0.0.1:${port}/lease-lab`)}&branch=main`;
  }

  private async startHub(): Promise<void> {
    this.origin = `http://127.0.0.1:${await freePort()}`;
    const scopes = ['admin:users', 'admin:servers', 'access:servers'];
    const config = {
      JupyterHub: {
        bind_url: this.origin,
        hub_bind_url: `http://127.0.0.1:${await freePort()}`,
        authenticator_class: 'shared-password',
        services: [{ name: 'benchmark', api_token: this.token }],
        load_roles: [{ name: 'benchmark', scopes, services: ['benchmark'] }],
      },
      ConfigurableHTTPProxy: { api_url: `http://127.0.0.1:${await freePort()}` },
      Authenticator: { allowed_users: this.students.map(({ name }) => name) },
      SharedPasswordAuthenticator: { user_password: this.password },
      Spawner: { args: ['--LabApp.expose_app_in_browser=True'], http_timeout: 300 },
    };
    mkdirSync(this.root.at('hub').path, { mode: 0o700 });
    const { path: cwd } = this.root.at('hub').write({ 'config.json': JSON.stringify(config) });
    const env = { PATH: this.path, LANG: 'C.UTF-8' };
    const hub = spawn(`${this.venv}/bin/jupyterhub`, ['--config=config.json'], { cwd, env });
    this.processes.push(hub);
    await new Promise<void>((started, fail) => {
      let log = '';
      const read = (text: Buffer): void => {
        log += text;
        if (log.includes('JupyterHub is now running')) started();
      };
      for (const output of [hub.stdout, hub.stderr]) output.on('data', read);
      hub.once('exit', () => fail(new Error(`JupyterHub didn't start:\n${log}`)));
    });
  }
}
