import { parse } from 'csv-parse/sync';
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { EXERCISES } from '../../grade/runner/cells';
import { withScratch } from '../../grade/runner/scratch';
import { directoryWith, exercise1, runGrade, zipOf } from '../../grade/runner/test/fixtures';
import { LIBRARY_ROOT } from '../../root';
import { shipped } from '../../test/shipped';

const [FIRST, SECOND] = EXERCISES;
// `exercise1()` answers only question 1.5, which is worth 2 of the exercise's 10 points.

test("--gradebook turns a hub's home directories into one row for each user", (t) => {
  const clones = ['ann', 'bo'].map((name) => `home/jupyter-${name}/lease-lab`);
  const blanks = clones.flatMap((clone) =>
    EXERCISES.map(({ file }) => [`${clone}/${file}`, shipped(file)]),
  );
  const directory = directoryWith(t, {
    ...Object.fromEntries(blanks),
    [`${clones[0]}/${FIRST.file}`]: exercise1(),
    'home/jupyter-ann/.bashrc': '',
    'home/jupyter-cy/answers.pdf': '',
  });
  for (const clone of clones) {
    mkdirSync(path.join(directory, clone, 'lib'));
    for (const link of ['node_modules', '.venv', 'lib/dist']) {
      symlinkSync(path.join(LIBRARY_ROOT, link), path.join(directory, clone, link));
    }
  }
  const rows = [
    ['ann', '', '', 'ann', '', '2', ''],
    ['bo', '', '', 'bo', '', '', "Exercise 1 hasn't been attempted."],
  ];
  const named = runGrade(directory, ['--gradebook', ...clones]);
  assert.deepEqual([parse(named.stdout).slice(1), named.status], [rows, 0]);

  const all = runGrade(directory, ['--gradebook', 'home']);
  const note =
    "Exercise 1 wasn't found. home/jupyter-cy/answers.pdf was left out (not a notebook).";
  assert.deepEqual(parse(all.stdout).slice(1), [...rows, ['cy', '', '', 'cy', '', '', note]]);
  assert.equal(all.status, 1);
  assert.ok(all.stderr.endsWith(`✗ cy: ${note}\n`) && !all.stderr.includes('.bashrc'));
});

const needsGnuCp = { skip: process.platform !== 'linux' && 'The guide is for Linux.' };

test(
  "the hub's guide collects a renamed or moved course, or names its student",
  needsGnuCp,
  async (t) => {
    const courseAt = (course: string, notebook: string) => ({
      [`home/${course}/${FIRST.file}`]: notebook,
      [`home/${course}/lib/manifest.json`]: '',
    });
    const directory = directoryWith(t, {
      ...courseAt('ann/lease-lab', shipped(FIRST.file)),
      ...courseAt('ann/old lease-lab', exercise1()),
      ...courseAt('bo/autumn/locks', exercise1()),
      [`home/bo/autumn/locks/${SECOND.file}`]: '{',
      'home/bo/statistics/exercises/a.ipynb': '{',
      ...courseAt('cy/.local/share/Trash/files/lease-lab', exercise1()),
    });
    const guide = readFileSync(path.join(LIBRARY_ROOT, 'lib/course/hub/README.md'), 'utf8');
    const [, block] = guide.slice(guide.indexOf('**3. ')).split('```');
    const commands = block.replace(/^sudo (chown .*)?/gm, '');
    mkdirSync(path.join(directory, 'srv'));
    // The link stands for the root, because the directory's own name has spaces.
    await withScratch(async (scratch) => {
      symlinkSync(directory, `${scratch}/root`);
      execSync(`set -e; ${commands.replace(/\/home|\/srv/g, `${scratch}/root$&`)}`);
    });

    const { stdout, stderr } = runGrade(directory, [
      '--gradebook',
      '--exercises=1',
      'srv/submissions',
    ]);
    const points = parse(stdout).map((row) => `${row[0]}: ${row[5]}`);
    assert.deepEqual(points.slice(1), ['ann: 2', 'bo: 2', 'cy: ']);
    assert.match(stderr, /With an error: 1\.\n✗ cy: Exercise 1 wasn't found/);
  },
);

test('--gradescope counts only the exercises that were set, and quotes the written answer', (t) => {
  const directory = directoryWith(t, {
    'a.ipynb': exercise1(),
    'b.ipynb': shipped(SECOND.file).replace('Your two sentences go here.', '<i>Mine.'),
  });
  const resultOf = (...args: string[]) => {
    const { stdout, status } = runGrade(directory, ['--gradescope', '.', ...args]);
    return { ...JSON.parse(stdout), status };
  };
  const both = resultOf();
  assert.deepEqual([both.score, both.status], [2, 0]);
  assert.match(both.output, /2 of 24 points[^]*> \*<i>Mine/);
  const second = resultOf('--exercises', '2', '--fail-under', '1');
  assert.deepEqual([second.score, second.tests[0].number, second.status], [0, '2.1', 3]);
});

test("--gradescope tells the student why their submission can't be graded", (t) => {
  for (const [files, reason, code] of [
    [{}, /Exercise 1 wasn't found/, 2],
    [{ 'a.pdf': '' }, /a.pdf was left out \(not a notebook\)/, 2],
    [{ 'a.ipynb': '{' }, /a.ipynb can't be graded: it isn't a whole notebook/, 1],
    [{ 'a.zip': zipOf({}).subarray(0, 9) }, /a.zip can't be graded: it is damaged/, 1],
    [{ 'a.ipynb': shipped(FIRST.solution!) }, /it is the course's solution/, 1],
    [{ 'a.ipynb': shipped(SECOND.file) }, /left out \(it is exercise 2\)/, 1],
  ] as const) {
    const args = ['--gradescope', '--exercises=1', '.'];
    const { stdout, status } = runGrade(directoryWith(t, files), args);
    const { score, output } = JSON.parse(stdout);
    assert.match(output, reason);
    assert.deepEqual([score, status], [0, code], output);
  }
});

test('--fail-under exits with 3 below the percentage, unless there is an error', (t) => {
  const directory = directoryWith(t, { 'a.ipynb': exercise1(), 'b.ipynb': '{' });
  for (const [args, code] of [
    ['--fail-under 20 a.ipynb', 0],
    ['--fail-under 20.5% a.ipynb', 3],
    ['--fail-under 50 --csv .', 1],
    ['--fail-under 20 --gradebook --exercises 1,2 a.ipynb', 3],
  ] as const) {
    const { status, stderr } = runGrade(directory, args.split(' '));
    assert.equal(status, code, args);
    assert.equal(/has 2 of \d+ points, which is below/.test(stderr), code !== 0, args);
  }
});

test('a wrong use of these options exits with 2, and names the cause', (t) => {
  const directory = directoryWith(t, { 'a.ipynb': exercise1() });
  for (const [args, cause] of [
    ['--gradebook --csv', /either --csv or --gradebook/],
    ['--fail-under 101', /from 0 to 100, but is '101'/],
    ['--fail-under=', /from 0 to 100/],
    ['--exercises 1', /only with --gradebook/],
    ['--gradescope --exercises 1,9', /no exercise 9/],
  ] as const) {
    const { status, stdout, stderr } = runGrade(directory, [...args.split(' '), 'a.ipynb']);
    assert.deepEqual([status, stdout], [2, ''], args);
    assert.match(stderr, cause);
  }
});
