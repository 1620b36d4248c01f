// Clones of the earlier releases, with all answers filled in, are updated to what's committed.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { parseNotebook } from '../../../grade/runner/read-notebook';
import { NBGITPULLER } from './nbgitpuller';
import { assertFullMarks, cloneReleaseWithAnswers, exercises } from './solved-release';
import { withJupyterLab } from '../../test/terminal';
import { needsHistory, RELEASES } from '../../../test/release';

const UPDATE = 'node lib/course/update/main.mjs';
const FIRST_UPDATE = `git fetch; git restore --source=@{upstream} lib/course/update; ${UPDATE}`;

test(
  'a clone of 0.2.0 is updated by its own `npm run update`, and keeps its marks and its kernel',
  needsHistory,
  (t) => {
    const mine = cloneReleaseWithAnswers(t, RELEASES['0.2.0']);
    const course = mine.at('../course');
    mine.env.JUPYTER_DATA_DIR = mine.at('../own-jupyter').path;
    // The release borrows today's packages. After the update, the set-up replaces them for real.
    mine.copyPackages('node_modules', '.venv');
    mine.sh(`cp package-lock.json node_modules/.installed-lock.json
    cp lib/course/requirements.txt .venv/installed-requirements.txt`);
    mine.npm('register-kernel');
    // JUPYTER_PATH comes before the kernels in .venv, so this runs the one that the release registered.
    const runOnRegisteredKernel = (file: string) =>
      mine.run(
        'env',
        `JUPYTER_PATH=${mine.env.JUPYTER_DATA_DIR}`,
        '.venv/bin/jupyter',
        'execute',
        file,
      );
    assert.match(mine.npm('update'), /The course is updated/);

    assert.equal(mine.sh('git rev-parse HEAD'), course.sh('git rev-parse HEAD'));
    assert.equal(
      mine.sh('git status --short'),
      exercises.map(({ file }) => ` M ${file}\n`).join(''),
    );
    assert.deepEqual([...mine.keptIn('exercises'), ...mine.keptIn('notebooks')], []);
    for (const { file } of exercises) {
      const [updated, shipped] = [mine, course].map((each) => parseNotebook(each.read(file)));
      assert.deepEqual(updated.metadata, shipped.metadata, file);
    }
    assert.match(mine.attempt('npm', 'run', 'doctor').stdout, /older than its sources/);
    assertFullMarks(mine.npm('grade', '--json'));
    for (const file of ['notebooks/00-start-here.ipynb', exercises[0].file])
      runOnRegisteredKernel(file);
    assert.match(mine.npm('doctor'), /^ok +first cell +runs$/m);
    // This second run uses the updater that the first one brought in.
    assert.match(mine.npm('update'), /^The course is up to date\.\n/);
  },
);

test(
  "after an update by 1.1.0's updater, a second run names the old version",
  needsHistory,
  (t) => {
    const mine = cloneReleaseWithAnswers(t, RELEASES['1.1.0']);
    assert.match(mine.npm('update'), /The course is updated/);
    assert.match(mine.npm('update'), /your old version was 1\.1\.0\./);
  },
);

const ways = {
  'that has no update command': FIRST_UPDATE,
  'after stash, pull and pop': `git stash; git pull; git stash pop || true; ${UPDATE}`,
  'after commit and pull': `git commit -am Answers; git pull --no-rebase || true; ${UPDATE}`,
  'after nbgitpuller': `${NBGITPULLER}; ${UPDATE}`,
};
/** Grading takes longer than updating, so ways that lead to the same notebooks share one grade. */
const withFullMarks = new Set<string>();
for (const [way, commands] of Object.entries(ways)) {
  test(`a clone of 0.1.0 ${way} keeps full marks`, needsHistory, (t) => {
    const mine = cloneReleaseWithAnswers(t, RELEASES['0.1.0']);
    mine.sh(commands);
    assert.equal(
      mine.sh('git diff --name-only @{upstream}'),
      exercises.map(({ file }) => `${file}\n`).join(''),
    );
    const notebooks = exercises.map(({ file }) => mine.read(file)).join();
    if (withFullMarks.has(notebooks)) return;
    assertFullMarks(
      mine.run('node', resolve('lib/dist/course/commands/grade.js'), '--json', 'exercises'),
    );
    withFullMarks.add(notebooks);
  });
}

test(
  'a clone of the prototype keeps its notebooks, and legacy grades and opens them',
  needsHistory,
  async (t) => {
    const mine = cloneReleaseWithAnswers(t, RELEASES['The prototype']);
    const solved = exercises.map(({ file }) => mine.read(file));
    assert.match(mine.sh(FIRST_UPDATE), /npm run legacy -- grade exercises\/1-/);
    assert.equal(mine.sh('git status --short'), '');
    const kept = mine.keptIn('exercises');
    assert.deepEqual(
      kept.map((file) => mine.read(file)),
      solved,
    );
    assertFullMarks(mine.npm('legacy', 'grade', '--json'));

    await withJupyterLab(mine, ['legacy', 'start', kept[0]], async (api) => {
      const [path] = /exercises\/yours-[^"]+/.exec(await api('contents/exercises'))!;
      const model = JSON.parse(await api(`contents/${path}`));
      model.content.cells[0].source = 'Saved in the first release';
      await api(`contents/${path}`, { method: 'PUT', body: JSON.stringify(model) });
    });
    assert.equal(mine.cells(kept[0])['ex1-title'], 'Saved in the first release');
  },
);
