// Installs what's committed in each way that a user can. It needs the package registries.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { needsHistory } from '../../../test/release';
import { Directory } from '../../test/scratch';
import { scores, start, withJupyterLab } from '../../test/terminal';

const EXERCISE = 'exercises/1-what-the-storage-refused.ipynb';
const LESSON = 'notebooks/02-a-lease.ipynb';
const root = Directory.scratch({ after });
const source = root.at('source');
const pack = () => source.run('npm', 'pack', '--silent', '--pack-destination=..').trim();
/** The course that has node_modules and .venv. */
let installed: Directory | undefined;

before(() => {
  if (needsHistory.skip) return;
  root.run('git', 'clone', '--quiet', resolve('.'), 'source');
  source.sh('git switch -c release');
});

test('a zip without history', needsHistory, async (t) => {
  source.sh('git archive -o ../course.zip HEAD; python3 -m zipfile -e ../course.zip ../zip');
  const course = root.at('zip');

  await t.test('starts after its set-up was killed', async () => {
    const first = start(course, ['start', '--', '--no-browser']);
    await first.prints(/added \d+ packages/);
    await first.end('SIGKILL');
    await assertStarts(course);
  });

  await t.test('updates, grades and resets', () => {
    assertKeepsWork(course, () => course.npm('update', '../source'));
  });

  await t.test('shows another folder', () =>
    withJupyterLab(course, ['start', '--folder', 'data'], async (api) => {
      assert.match(await api('contents'), /monday\.csv/);
    }),
  );

  await t.test('after a move, its .venv runs a lesson on Redis without npm', () => {
    root.sh('mv zip moved');
    root.at('moved').run('.venv/bin/jupyter', 'execute', 'notebooks/09-redis-locks.ipynb');
    assert.ok(root.has('moved/.venv/conda'));
    installed = root.at('moved');
  });
});

const PROGRAM = `import { runOrdering, type Trace } from 'lease-lab';
import { race } from 'lease-lab/race';
const trace: Trace = runOrdering('AAPBBBA', { storage: 'NONE' });
// @ts-expect-error The types are real.
export const wrong: string = race;
console.log(trace.lostUpdate, typeof race);`;

const sources = {
  tarball: () => root.at(pack()).path,
  'git URL': () => `git+${pathToFileURL(source.path)}`,
};
for (const [kind, publish] of Object.entries(sources)) {
  test(`the package from a ${kind}`, needsHistory, async (t) => {
    const project = root
      .at(kind)
      .write({ 'package.json': '{}', 'a.mts': PROGRAM, 'a.cts': PROGRAM });
    const course = project.at('my-course');
    // npm 12 refuses a git URL without this option, and earlier versions accept the option.
    project.run('npm', 'install', '--no-audit', '--allow-git=root', publish());

    await t.test('is imported and required, with types', () => {
      const tsc = resolve('node_modules/typescript/bin/tsc');
      project.run('node', tsc, '--strict', '--module', 'nodenext', 'a.mts', 'a.cts');
      for (const file of ['a.mjs', 'a.cjs'])
        assert.equal(project.run('node', file), 'true function\n');
    });

    await t.test('brings no compiler and no native code', () => {
      assert.equal(project.sh('find node_modules -name "*.node" -o -name tsc'), '');
    });

    await t.test('prints the demo, with no other program on the PATH', () => {
      const demo = ['node_modules/.bin/lease-lab', 'demo'];
      assert.match(
        project.run('env', 'PATH=/nowhere', process.execPath, ...demo),
        /Scenario 5[^]*108/,
      );
    });

    await t.test('init writes every file of the repository (see SHIPPED in files.mjs)', () => {
      project.run('npx', '--no', 'lease-lab', 'init', 'my-course');
      assert.equal(source.run('git', `--work-tree=${course.path}`, 'status', '--short'), '');
    });

    await t.test('its course starts, updates, grades and resets', async () => {
      takeOverPackages(course);
      await assertStarts(course);
      assertKeepsWork(course, () => {
        publish();
        course.npm('update');
      });
    });
  });
}

/** Every course has the same files, so one install from nothing stands for all. */
function takeOverPackages(course: Directory) {
  installed?.run('mv', 'node_modules', '.venv', course.path);
  installed = course;
}

function assertStarts(course: Directory) {
  return withJupyterLab(course, ['start'], async (api) => {
    assert.equal(JSON.parse(await api('kernelspecs')).default, 'tslab');
    assert.match(await api('contents/notebooks'), /00-start-here/);
  });
}

function assertKeepsWork(course: Directory, update: () => void) {
  course.npm('make', '--solved', 'exercises', '1');
  course.edit(LESSON, { mine: '// My note' });
  const news = `// New for ${course.path}`;
  source.edit(EXERCISE, { news });
  source.sh('git commit -am News');
  update();
  assert.deepEqual([course.cells(EXERCISE).news, course.cells(LESSON).mine], [news, '// My note']);
  assert.deepEqual(scores(course.npm('grade', '--json', '1')), ['10/10']);
  course.npm('reset', '1', '02');
  assert.deepEqual(scores(course.npm('grade', '--json', '1')), ['0/10']);
  assert.equal(course.read(LESSON), source.read(LESSON));
  source.sh('git revert --no-edit HEAD');
}
