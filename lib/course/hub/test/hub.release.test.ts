// Takes two students from a link to a grade, on a real hub in a real browser. The tests build on
// each other, as a class's first day does.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, before, describe, test } from 'node:test';
import type { Browser } from 'playwright-core';
import { launchBrowser, needsBrowser } from '../../../test/needs';
import { winPuzzleIn } from '../../../site/test/puzzles';
import { DESKTOP, JupyterLabPage } from '../../jupyterlab/test/jupyterlab-page';
import { scores } from '../../test/terminal';
import { Hub, obstacleToHub, type Student } from './hub';

const LESSON = 'notebooks/00-start-here.ipynb';
const EXERCISE = 'exercises/1-what-the-storage-refused.ipynb';
const SOLUTION = 'solutions/1-what-the-storage-refused.ipynb';
const GRADE_CELL = 'ts-import-grade-from-lib-await-grade-1';
const FIRST_CELL = 'ts-import-accountstory-type-fencing-timelin';
const MAX_DISK_BYTES = 20e6;

describe('a class on JupyterHub', { skip: obstacleToHub || needsBrowser.skip }, () => {
  let hub: Hub;
  let browser: Browser;
  let first: Student;
  let second: Student;
  const [firstLab, secondLab] = [new JupyterLabPage(), new JupyterLabPage()];
  const open = (lab: JupyterLabPage, file: string) => lab.open(`lease-lab/${file}`);

  async function followLink(student: Student, lab: JupyterLabPage) {
    await lab.page?.context().close();
    lab.attach(await browser.newPage({ viewport: DESKTOP }));
    await lab.page.goto(hub.linkTo(LESSON));
    await lab.page.getByLabel('Username').fill(student.name);
    await lab.page.getByLabel('Password').fill(hub.password);
    await lab.page.getByRole('button', { name: 'Sign in' }).click();
    await lab.page.waitForURL(`**/user/${student.name}/lab/**`);
    await lab.untilRestored();
    await lab.page.locator('.lm-TabBar-tab.jp-mod-current', { hasText: '00-start-here' }).waitFor();
    await open(lab, LESSON);
  }

  before(async () => {
    hub = new Hub();
    // images.long.test.ts shares a course from nothing. Here, .venv needs a Python that students can read.
    await hub.start(2, () => hub.shared.copyPackages('node_modules'));
    [first, second] = hub.students;
    browser = await launchBrowser();
  });
  afterEach((t) => firstLab.keepPictureOfFailure(t));
  after(async () => {
    await browser?.close();
    await hub.stop();
  });

  test('each student follows the link and runs lesson 00 without any set-up', async () => {
    await Promise.all([followLink(first, firstLab), followLink(second, secondLab)]);
    for (const lab of [firstLab, secondLab]) {
      assert.deepEqual(await lab.runAndSave(), []);
      await lab.draws(3);
      assert.doesNotMatch(await lab.run(FIRST_CELL), /newer library/);
    }
    assert.equal(first.run('git', 'status', '--porcelain', '--', ':!notebooks'), '');
  });

  test('"Play this run" opens the game at that run', async () => {
    const opened = firstLab.page.context().waitForEvent('page');
    await firstLab.page.getByRole('link', { name: 'Play this run' }).first().click();
    const game = await opened;
    await game.locator('.game button').first().waitFor();
    assert.match(game.url(), new RegExp(`/user/${first.name}/.*play\\.html#NONE,A`));
    await game.close();
  });

  test('the game can be played inside a lesson, from the position that the cell names', async () => {
    await open(firstLab, 'notebooks/05-which-requests-to-check.ipynb');
    assert.deepEqual(await firstLab.runAndSave(), []);
    const game = firstLab.page.frameLocator('iframe[data-game]:visible');
    assert.equal(await game.locator('#WRITES_ONLY').getAttribute('aria-pressed'), 'true');
    await game.locator('#A').click();
    await game.locator('#undo:enabled').waitFor();
    await firstLab.close();
  });

  test("each of a lesson's puzzles can be won on its own board", async () => {
    await open(firstLab, 'notebooks/16-races-from-the-field.ipynb');
    assert.deepEqual(await firstLab.runAndSave(), []);
    const frames = await firstLab.page.locator('iframe[data-moves]').all();
    assert.ok(frames.length > 1);
    for (const frame of frames) await winPuzzleIn(frame);
    await firstLab.close();
  });

  test("the course's style applies to its lessons, and not to another course's notebook", async () => {
    const widthLimit = () =>
      firstLab.page
        .locator('.jp-Cell:visible')
        .first()
        .evaluate((cell) => cell.ownerDocument.defaultView!.getComputedStyle(cell).maxWidth);
    await open(firstLab, LESSON);
    assert.equal(await widthLimit(), '800px');
    const cells = [{ cell_type: 'markdown', id: 'a', metadata: {}, source: 'Another course' }];
    const metadata = { kernelspec: { name: 'python3', display_name: 'Python 3' } };
    const notebook = JSON.stringify({ cells, metadata, nbformat: 4, nbformat_minor: 5 });
    first.run('sh', '-c', 'echo "$0" > ~/other.ipynb', notebook);
    await firstLab.open('other.ipynb');
    assert.equal(await widthLimit(), 'none');
    await firstLab.close();
  });

  test('both students run lessons on real servers at the same time', async () => {
    assert.ok(first.npm('offline', 'postgres').includes(hub.shared.path));
    for (const lesson of ['09-redis-locks', '14-one-importer-per-store']) {
      const run = async (lab: JupyterLabPage) => {
        await open(lab, `notebooks/${lesson}.ipynb`);
        assert.deepEqual(await lab.runAndSave(), []);
      };
      await Promise.all([run(firstLab), run(secondLab)]);
      if (lesson.startsWith('09')) await Promise.all([firstLab.close(), secondLab.close()]);
    }
  });

  test("a student can't use another student's database or files, or change the library", async () => {
    const cell = 'ts-figure-shopstream';
    await firstLab.type(cell, 'console.log(new URL(db.url).port)');
    // This cell is above the definition of `db`, so the kernel's notice comes before the port.
    const [, port] = /^(\d+)$/m.exec(await firstLab.run(cell))!;
    await secondLab.type(
      cell,
      `import pg from 'pg'; const other = new URL(db.url); other.port = '${port}'; await new pg.Client(other.href).connect()`,
    );
    assert.match(await secondLab.run(cell), /password authentication failed/);
    assert.match(second.attempt('ls', first.path).stderr, /Permission denied/);
    const writable = second.attempt('find', hub.shared.path, '!', '-type', 'l', '-writable');
    assert.equal(writable.stdout, '');
    assert.match(writable.stderr, /\.git.: Permission denied/);
  });

  test("the importer reads the student's own price file", async () => {
    first.sh('echo "product,price" > data/monday.csv; echo "tea,free" >> data/monday.csv');
    const cell = 'ts-const-checked-await-runfreeze-db';
    assert.match(await firstLab.run(cell), /data\/monday\.csv/);
    first.sh('git checkout data');
    await Promise.all([firstLab.close(), secondLab.close()]);
  });

  test("the checks, the grade's cell and npm run grade use each student's own answers", async () => {
    await open(firstLab, EXERCISE);
    await firstLab.run('ts-import-type-accountstorage-check-notatte');
    await firstLab.type('ts-answer', "const myOrdering = 'APABBAB';");
    await firstLab.run('ts-answer');
    assert.match(await firstLab.run('ts-check-1-5-myordering'), /^✓ Right\./);
    // Nobody saves the exercise by hand, so this also tests that the extension is loaded.
    await Promise.all([open(firstLab, SOLUTION), open(secondLab, SOLUTION)]);
    assert.match(await firstLab.run(GRADE_CELL), /1\.5 .*✓ passed/);
    assert.match(await secondLab.run(GRADE_CELL), /not attempted yet/);
    const points = (student: Student) => scores(student.npm('grade', '1', '--json'));
    assert.deepEqual([first, second].map(points), [['2/10'], ['0/10']]);
    await firstLab.close();
    await open(firstLab, EXERCISE);
    await firstLab.close();
  });

  test("exercise 4 is graded on the student's own PostgreSQL", () => {
    const graded = second.npm('grade', 'solutions/4-the-fault-test.ipynb', '--json');
    assert.deepEqual(scores(graded), ['11/11']);
  });

  test("the guide's commands collect and grade the class, as the user nobody", () => {
    const guide = readFileSync('lib/course/hub/README.md', 'utf8');
    const commands = guide
      .slice(guide.indexOf('**3. '), guide.indexOf('## Updating'))
      .split('```')
      .filter((_, index) => index % 2 === 1)
      .join('')
      .replaceAll('sudo -u nobody', 'setpriv --reuid=nobody --regid=nogroup --clear-groups')
      .replaceAll('sudo ', '')
      .replace(/(?<=[ "])(\/srv|~|(?=\/(home|opt)))/g, hub.root.path);
    hub.root.sh(commands);
    const savedAt = (root: string) => statSync(join(root, EXERCISE)).mtimeMs;
    assert.equal(
      savedAt(hub.root.at(`submissions/${first.name}/lease-lab`).path),
      savedAt(first.path),
    );
    assert.match(hub.root.read('report.txt'), /1\.5 .*✓ passed/);
    const rows = hub.root.read('gradebook.csv').trim().split(/\r?\n/).slice(1);
    assert.deepEqual(
      rows.map((row) => row.split(',').slice(0, 6).join()).sort(),
      [`${first.name},,,${first.name},,2`, `${second.name},,,${second.name},,`].sort(),
    );
  });

  test('each student uses at most 20 MB of disk', () => {
    for (const student of hub.students) {
      assert.ok(student.diskBytes() < MAX_DISK_BYTES, `${student.diskBytes()} bytes`);
    }
  });

  test("npm run reset restores the student's own exercise, and keeps a copy", () => {
    first.npm('reset', '1');
    assert.match(first.cells(EXERCISE)['ts-answer'], /notAttempted/);
    const [kept] = first.keptIn('exercises');
    assert.match(first.cells(kept)['ts-answer'], /APABBAB/);
    assert.equal(statSync(join(first.path, kept)).uid, first.uid);
    assert.deepEqual(second.keptIn('exercises'), []);
  });

  test('an answer that nbgitpuller has merged by line is pointed out, and update repairs it', async () => {
    const cell = 'ts-const-scenario1-ending';
    const answer = first.cells(SOLUTION)[cell];
    const stub = hub.repository.cells(EXERCISE)[cell];
    // The student and the teacher change different lines of one cell, so git reports no conflict.
    await open(firstLab, EXERCISE);
    await firstLab.type(cell, answer);
    await firstLab.command('docmanager:save');
    await firstLab.close();
    hub.repository.edit(EXERCISE, { [cell]: `// Fill in both fields.\n${stub}` });
    hub.repository.sh('git commit -qam "Change a stub"');
    await followLink(first, firstLab);
    assert.notEqual(first.cells(EXERCISE)[cell], answer);

    await open(firstLab, SOLUTION);
    assert.match(await firstLab.run(GRADE_CELL), /line by line/);
    assert.match(first.attempt('npm', 'run', 'grade', '1').stderr, /line by line/);
    assert.match(first.npm('doctor'), /note +merges .*exercises\/1-/);

    first.npm('update');
    assert.equal(first.cells(EXERCISE)[cell], answer);
    const grade = await firstLab.run(GRADE_CELL);
    assert.match(grade, /1\.1 .*✓ passed/);
    assert.doesNotMatch(grade, /line by line/);
    assert.doesNotMatch(first.npm('doctor'), /^(note +(merges|shared)|FAULT)/m);
  });

  test('a student is told when the notebooks need a newer library, until it is shared', async () => {
    hub.repository.write({
      'lib/index.ts': `${hub.repository.read('lib/index.ts')}export const NEW_NAME = 42;\n`,
    });
    hub.repository.sh('git commit -qam "Add a name"');
    const useNewName = async () => {
      await secondLab.close();
      await open(secondLab, LESSON);
      await secondLab.type(FIRST_CELL, "import { NEW_NAME } from '../lib'; NEW_NAME");
      return secondLab.run(FIRST_CELL);
    };
    await followLink(second, secondLab);
    assert.match(await useNewName(), /newer library .* "npm run share" in /);
    assert.match(second.attempt('npm', 'run', 'demo').stderr, /newer library/);

    assert.match(second.npm('doctor'), /older than your notebooks/);

    const asStudent = second.attempt('npm', '--prefix', hub.shared.path, 'run', 'update');
    assert.match(asStudent.stderr, /run the command with sudo/);
    assert.match(hub.shared.npm('update'), /run `sudo npm run share`/);
    hub.share();
    assert.equal(await useNewName(), '42');
    // The first student hasn't pulled, and their older notebooks still run.
    assert.equal(first.attempt('npm', 'run', '--silent', 'demo').stderr, '');
  });

  test('--remove takes away the kernels and the extensions', () => {
    hub.share('--remove');
    const data = hub.root.at('venv/share/jupyter');
    assert.ok(!data.has('kernels/tslab/kernel.json') && data.has('kernels/python3/kernel.json'));
    assert.doesNotMatch(readdirSync(join(data.path, 'labextensions')).join(), /lease-lab/);
  });
});
