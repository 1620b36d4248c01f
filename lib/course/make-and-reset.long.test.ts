import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory, notebookOf, textOf } from './test/scratch';

const [LESSON, EXERCISE, SOLUTION] = [
  'notebooks/01-a.ipynb',
  'exercises/1-b.ipynb',
  'solutions/1-b.ipynb',
];
const PYTHON = resolve('.venv/bin/python');
const [MAKE, RESET] = [resolve('lib/course/make.py'), resolve('lib/course/reset.py')];
const REPORT_PROGRESS = "Reflect.get(globalThis, Symbol.for('Jupyter.progress'))";
const NULL_SOURCE = textOf({
  ...notebookOf({}),
  cells: [{ ...notebookOf({ answer: '' }).cells[0], source: null }],
});

function smallCourse(t: TestContext, timeLimitSeconds = 120) {
  const notebooks = [
    { number: '01', file: LESSON, timeLimitSeconds },
    { number: '1', file: EXERCISE, solution: SOLUTION, timeLimitSeconds },
  ];
  const answer = '// BEGIN SOLUTION\n42\n// STUB: 0\n// END SOLUTION';
  return Directory.scratch(t)
    .at('course')
    .write({
      'lib/manifest.json': JSON.stringify({ format: 3, notebooks }),
      'exercises/README.md': '',
      [LESSON]: textOf(
        notebookOf({ slow: `${REPORT_PROGRESS}('Working …'); console.error('kept ✓')` }),
      ),
      [SOLUTION]: textOf(notebookOf({ title: '// Title', answer })),
    });
}

test('a course that was made', async (t) => {
  const made = smallCourse(t);
  assert.match(made.run(PYTHON, MAKE), /\n2 passed, 0 failed, 0 skipped\n$/);
  const copy = (name: string) => {
    made.sh(`cp -R . ../${name}`);
    return made.at(`../${name}`);
  };
  const assertResets = (course: Directory, afterEditing: string) => {
    for (const file of [LESSON, EXERCISE]) course.edit(file, { answer: 'mine' });
    course.sh(afterEditing);
    course.run(PYTHON, RESET, '01', '1');
    for (const file of [LESSON, EXERCISE]) assert.equal(course.read(file), made.read(file));
    const kept = [...course.keptIn('notebooks'), ...course.keptIn('exercises')];
    assert.deepEqual(
      kept.map((file) => course.cells(file).answer),
      ['mine', 'mine'],
    );
  };
  const keepOriginal = (course: Directory) =>
    course.run(
      'node',
      '-e',
      'require(process.argv[1]).keepOriginal()',
      resolve('lib/course/update/original.mjs'),
    );

  await t.test('carries its format', () => {
    for (const file of [LESSON, EXERCISE, SOLUTION]) {
      assert.equal(JSON.parse(made.read(file)).metadata.lease_lab.format, 3);
    }
  });

  await t.test('records each notebook under the id that git gives it', () => {
    const ids = [EXERCISE, LESSON, SOLUTION].map((file) => [
      file,
      made.run('git', 'hash-object', file).trim(),
    ]);
    assert.deepEqual(Object.entries(JSON.parse(made.read('lib/shipped.json'))), ids);
  });

  await t.test('has no lines of progress', () => {
    assert.deepEqual(JSON.parse(made.read(LESSON)).cells[0].outputs, [
      { name: 'stderr', output_type: 'stream', text: ['kept ✓\n'] },
    ]);
  });

  await t.test('keeps a save that was under way during a reset', () => {
    const clone = copy('saving');
    clone.sh('git init; git add .; git commit -m Course');
    clone.edit(LESSON, { answer: 'mine' });
    // Like Jupyter, the shell writes into the file that it has opened, instead of replacing it.
    clone.sh(`{ "${PYTHON}" "${RESET}" 01; echo late >&3; } 3>>${LESSON}`);
    assert.equal(clone.read(LESSON), made.read(LESSON));
    assert.match(clone.read(clone.keptIn('notebooks')[0]), /mine[^]*late/);
  });

  await t.test('gets no copy from a reset whose write fails', () => {
    const clone = copy('full');
    clone.sh('git init; git add .; git commit -m Course');
    clone.edit(LESSON, { answer: 'mine' });
    const withFullDisk = ['-c', 'ulimit -f 0; exec "$@"', 'sh', PYTHON, RESET, '01'];
    assert.match(clone.attempt('sh', ...withFullDisk).stderr, /File too large/);
    assert.deepEqual([clone.cells(LESSON).answer, clone.keptIn('notebooks')], ['mine', []]);
  });

  await t.test('is reset even if the changes were committed', () => {
    const clone = copy('clone');
    clone.sh('git init; git add .; git commit -m Course');
    assertResets(clone, 'git commit -am Answers');
  });

  await t.test('is reset only where a name identifies one notebook', () => {
    const clone = copy('named');
    clone.sh('git init; git add .; git commit -m Course');
    for (const file of [LESSON, EXERCISE]) clone.edit(file, { answer: 'mine' });
    const before = clone.sh('git status --short; git diff');
    const ambiguous = clone.attempt(PYTHON, RESET, '01', 'e');
    assert.equal(ambiguous.status, 1);
    assert.match(ambiguous.stderr, /"e" matches several.*\n +01 +notebooks.*\n +1 +exercises/);
    assert.match(clone.attempt(PYTHON, RESET, SOLUTION).stderr, /matches only solutions/);
    assert.equal(clone.sh('git status --short; git diff'), before);

    clone.run(PYTHON, RESET, '1-b');
    assert.equal(clone.read(EXERCISE), made.read(EXERCISE));
    assert.equal(clone.cells(LESSON).answer, 'mine');
    assert.match(clone.run(PYTHON, RESET, '1'), /^exercises\/1-b\S* was not changed/);
  });

  await t.test('is reset even if damaged notebooks were committed', () => {
    const clone = copy('damaged');
    clone.sh('git init; git add .; git commit -m Course');
    clone.write({ [EXERCISE]: NULL_SOURCE, [SOLUTION]: NULL_SOURCE });
    clone.sh('git commit -am Damage');
    clone.run(PYTHON, RESET, '1');
    assert.equal(clone.read(EXERCISE), made.read(EXERCISE));
    assert.equal(clone.read(clone.keptIn('exercises')[0]), NULL_SOURCE);
  });

  await t.test('is reset even if an editor saved it in UTF-16', () => {
    const utf16 = { [LESSON]: Buffer.from(`\ufeff${made.read(LESSON)}`, 'utf16le') };
    const [clone, zip] = [copy('utf16-clone').write(utf16), copy('utf16-zip').write(utf16)];
    clone.sh('git init; git add .; git commit -m Course');
    keepOriginal(zip);
    for (const course of [clone, zip]) {
      course.run(PYTHON, RESET, '01');
      assert.equal(course.read(LESSON), made.read(LESSON));
    }
  });

  await t.test('is reset without history and without solutions', () => {
    const zip = copy('zip');
    zip.sh('rm -r solutions');
    keepOriginal(zip);
    assertResets(zip, 'true');
  });

  await t.test("doesn't take edits from before the first command for the original", () => {
    const zip = copy('edited');
    for (const file of [LESSON, EXERCISE]) zip.edit(file, { answer: 'mine' });
    keepOriginal(zip);
    assert.match(zip.attempt(PYTHON, RESET, '01', '1').stderr, /no unedited copy of notebooks/);
    assert.equal(zip.read(EXERCISE), made.read(EXERCISE));
  });
});

test('--solved fills the answers in, and --to keeps a copy of answers that it replaces', (t) => {
  const course = smallCourse(t);
  course.run(PYTHON, MAKE, '--solved', 'out', 'e'); // Unlike reset, make accepts a name with several matches.
  course.run(PYTHON, MAKE, '--to', 'out');
  const files = ['out/1-b.ipynb', ...course.keptIn('out')];
  assert.deepEqual(
    files.map((file) => course.cells(file).answer),
    ['0', '42'],
  );
});

test("make names the manifest if a notebook isn't listed there", (t) => {
  const { status, stderr } = smallCourse(t).attempt(PYTHON, MAKE, '24');
  assert.match(stderr, /no notebook 24 in lib\/manifest\.json, which lists only 01, 1\./);
  assert.equal(status, 1);
});

test('make reports a cell without text, and keeps a copy of an exercise that has one', (t) => {
  const course = smallCourse(t).write({ [LESSON]: NULL_SOURCE, [EXERCISE]: NULL_SOURCE });
  const { stdout } = course.attempt(PYTHON, MAKE, '01');
  assert.match(stdout, /Cell 1 has no valid type or text[^]*\n0 passed, 1 failed, 0 skipped\n$/);
  assert.equal(course.read(LESSON), NULL_SOURCE);
  course.run(PYTHON, MAKE, '--to', 'exercises');
  assert.equal(course.read(course.keptIn('exercises')[0]), NULL_SOURCE);
});

test('a cell that lacks ZooKeeper keeps its output, and counts as skipped', (t) => {
  const lesson = notebookOf({ cell: '"missing"' });
  lesson.cells[0].metadata = { tags: ['needs-zookeeper'] };
  lesson.cells[0].outputs = [{ name: 'stdout', output_type: 'stream', text: ['recorded'] }];
  const course = smallCourse(t).write({
    'lib/manifest.json': JSON.stringify({
      format: 3,
      notebooks: [{ number: '01', file: LESSON, timeLimitSeconds: 120, programs: ['zookeeper'] }],
    }),
    [LESSON]: textOf(lesson),
    'lib/dist/course/commands/offline.js': `console.log('{"missing": {"zookeeper": "Install it."}}')`,
  });
  assert.match(course.run(PYTHON, MAKE, '01'), /Install it\.\n0 passed, 0 failed, 1 skipped\n$/);
  assert.deepEqual(JSON.parse(course.read(LESSON)).cells[0].outputs, lesson.cells[0].outputs);
});

test('a cell past its time limit and a half-typed notebook each fail, and stay as they are', (t) => {
  const files = {
    [LESSON]: textOf(notebookOf({ cell: 'await new Promise(() => {})' })),
    [SOLUTION]: '{"cells": [',
  };
  const course = smallCourse(t, 1).write(files);
  const { status, stdout } = course.attempt(PYTHON, MAKE);
  assert.equal(status, 1);
  assert.match(stdout, /timed out[^]*\n0 passed, 2 failed, 0 skipped\n$/);
  for (const [file, text] of Object.entries(files)) assert.equal(course.read(file), text);
});

test('make keeps what is saved while it runs, in a lesson, a solution and an exercise', (t) => {
  // The cells do the saving, so that it certainly happens during the run.
  const saving = (...files: string[]) =>
    `import { copyFileSync } from 'node:fs';\n${files.map((file) => `copyFileSync('../edit', '../${file}');`).join('\n')}`;
  const edit = textOf(notebookOf({ answer: 'mine' }));
  const course = smallCourse(t).write({ edit });
  course.edit(LESSON, { save: saving(LESSON) });
  course.edit(SOLUTION, { save: saving(SOLUTION, EXERCISE) });
  const { status, stdout } = course.attempt(PYTHON, MAKE);
  for (const file of [LESSON, SOLUTION, EXERCISE]) assert.equal(course.read(file), edit, file);
  assert.match(stdout, /01-a.ipynb was saved during the run[^]*\n0 passed, 2 failed, 0 skipped\n$/);
  assert.equal(status, 1);
});

test('a write that fails leaves the notebook whole, and one that works keeps a link and a mode', (t) => {
  const course = smallCourse(t);
  course.run(PYTHON, MAKE, '--to', 'exercises');
  course.sh(`mv ${EXERCISE} real; chmod 600 real; ln -s ../real ${EXERCISE}`);
  const before = course.read(EXERCISE);
  course.edit(SOLUTION, { long: '// More text.\n'.repeat(1000) });
  const withFullDisk = ['-c', 'ulimit -f 4; exec "$@"', 'sh', PYTHON, MAKE, '--to', 'exercises'];
  assert.match(course.attempt('sh', ...withFullDisk).stderr, /Can't make .*File too large/);
  assert.equal(course.read(EXERCISE), before);
  assert.doesNotMatch(course.sh('ls -AR'), /partial/);

  course.run(PYTHON, MAKE, '--to', 'exercises');
  assert.match(course.read('real'), /More text/);
  assert.match(course.sh('ls -l real'), /^-rw-------/);
});

test("make isn't stopped by a taken port, whatever the length of TMPDIR", (t) => {
  for (const name of ['t', 'long'.repeat(30)]) {
    const course = smallCourse(t);
    Object.assign(course.env, {
      NODE_OPTIONS: `--require "${resolve('lib/kernel/test/take-port.cjs')}"`,
      PORT_MARKER: course.at('started').path,
      TMPDIR: course.at(name).write({ file: '' }).path,
    });
    assert.match(course.run(PYTHON, MAKE, '01'), /1 passed, 0 failed/);
    assert.ok(course.has('started'));
  }
});
