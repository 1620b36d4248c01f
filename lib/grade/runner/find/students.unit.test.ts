import assert from 'node:assert/strict';
import path from 'node:path';
import test, { type TestContext } from 'node:test';
import { EXERCISES } from '../cells';
import { findSubmissions } from './find-submissions';
import { type SearchedPlace, studentsIn } from './students';
import { directoryWith, exercise1, type Files, notebookOf, zipOf } from '../test/fixtures';

const one = exercise1();
const two = notebookOf("await check('2.1', answer)");
const [FIRST, SECOND] = EXERCISES.map(({ file }) => file);

/** Returns a function that describes each student in some paths as "identity: exercises". */
function classWith(t: TestContext, files: Files, workingDirectory = '.') {
  const directory = path.join(directoryWith(t, files), workingDirectory);
  return async (...labels: string[]) => {
    const searched: SearchedPlace[] = [];
    for (const label of labels) {
      const place = { label, path: path.join(directory, label) };
      searched.push({ place, ...(await findSubmissions([place], directoryWith(t, {}))) });
    }
    return studentsIn(searched).map(({ name, id, participant, found }) => {
      const identity = [name.replace(directory, ''), id, participant && `#${participant}`];
      const numbers = found.flatMap((each) =>
        'error' in each ? '?' : each.exercises.map(({ number }) => number),
      );
      return `${identity.filter(Boolean).join(' ')}: ${numbers.join('')}`;
    });
  };
}

const cloneAt = (directory: string): Files => ({
  [`${directory}/${FIRST}`]: one,
  [`${directory}/${SECOND}`]: two,
  [`${directory}/lib/index.ts`]: '',
});

for (const [prefix, course] of [
  ['jupyter-', 'lease-lab'],
  ['', 'lease-lab'],
  ['', 'locks'],
]) {
  test(`every way to name the homes ${prefix}NAME/${course} gives the user names`, async (t) => {
    const homes = ['ann.lee', 'bo'].map((name) => `home/${prefix}${name}`);
    const students = classWith(t, {
      ...cloneAt(`${homes[0]}/${course}`),
      ...cloneAt(`${homes[1]}/${course}`),
      [`home/${prefix}cy/.bashrc`]: '',
    });
    const expected = ['ann.lee: 12', 'bo: 12'];
    assert.deepEqual(await students('home'), [...expected, 'cy: ']);
    for (const endings of [
      [''],
      [course],
      [`${course}/exercises`],
      [`${course}/${FIRST}`, `${course}/${SECOND}`],
    ]) {
      const paths = homes.flatMap((home) => endings.map((ending) => path.join(home, ending)));
      assert.deepEqual(await students(...paths), expected, `${endings}`);
    }
  });
}

test('a hub with one student gives their user name', async (t) => {
  const students = classWith(t, {
    ...cloneAt('home/ann/lease-lab'),
    'home/ann/notes.pdf': '',
  });
  for (const label of ['home', 'home/ann', 'home/ann/lease-lab', 'home/ann/lease-lab/exercises']) {
    assert.deepEqual(await students(label), ['ann: 12'], label);
  }
});

test("Canvas's downloads are joined by the user's id, and namesakes stay apart", async (t) => {
  const students = classWith(t, {
    'in/1.zip': zipOf({
      'doejane_11_501_a_77_888_b.ipynb': one,
      'doejane_LATE_12_502_a.ipynb': one,
      'müllerjo_13_503_a.pdf': '',
      'ngkim_14_text.html': '',
      'LATE_anon_x7Qb2_504_a.ipynb': one,
    }),
    'in/2.zip': zipOf({
      'doejane_LATE_11_601_work.zip': zipOf({ '../doejane_12_602_a.ipynb': two }),
    }),
  });
  const expected = [
    'anon_x7Qb2: 1',
    'doejane 11: 12',
    'doejane 12: 1',
    'müllerjo 13: ',
    'ngkim 14: ',
  ];
  assert.deepEqual(await students('in/1.zip', 'in/2.zip'), expected);
  assert.deepEqual(await students('in'), expected);
});

test("Moodle's downloads aren't joined, because only the names are the same in both", async (t) => {
  const students = classWith(t, {
    '1/Jane Doe_7_assignsubmission_file/a.ipynb': one,
    '1/Jane Doe_7_assignsubmission_onlinetext/onlinetext.html': '',
    '2/Jane Doe_31_assignsubmission_file_a.ipynb': two,
  });
  assert.deepEqual(await students('1', '2'), ['Jane Doe #7: 1', 'Jane Doe #31: 2']);
  assert.deepEqual(await students('1/Jane Doe_7_assignsubmission_file/a.ipynb'), [
    'Jane Doe #7: 1',
  ]);
});

test("Blackboard's and Brightspace's downloads are joined by the user", async (t) => {
  const students = classWith(t, {
    'a/Exercise 1_j_doe_attempt_2026-10-01-12-00-00_a.ipynb': one,
    'a/Exercise 1_k_doe_attempt_2026-10-01-12-00-00.txt': '',
    'b/Exercise 2_j_doe_attempt_2026-10-08-12-00-00_a.ipynb': two,
    'c/46-67890 - Fay Lee-Ng - Oct 1, 2026 1000 AM - a.ipynb': one,
    'c/index.html': '',
    'd/46-67891 - Fay Lee-Ng - Oct 8, 2026 900 AM/a.ipynb': two,
    'd/index.html': '',
  });
  assert.deepEqual(await students('a', 'b'), ['j_doe: 12', 'k_doe: ']);
  assert.deepEqual(await students('c', 'd'), ['Fay Lee-Ng 46: 12']);
});

test('each folder, zip or file in a class is a student, even without a notebook', async (t) => {
  const files = {
    ...cloneAt('class/ann'),
    'class/bo.zip': zipOf({ 'a.ipynb': one, 'b.ipynb': two }),
    'class/cy.ipynb': one,
    'class/cy.pdf': '',
    'class/di.pdf': '',
    'class/eve/a.ipynb': '{',
    'class/ex_1_2_fay.ipynb': one,
    'class/ex_1_2_gus.ipynb': one,
    'class/grades.csv': '',
  };
  const students = classWith(t, { ...files, 'all.zip': zipOf({ ...files, '__MACOSX/a': '' }) });
  const expected = [
    'ann: 12',
    'bo: 12',
    'cy: 1',
    'di: ',
    'eve: ?',
    'ex_1_2_fay: 1',
    'ex_1_2_gus: 1',
  ];
  assert.deepEqual(await students('class'), expected);
  assert.deepEqual(await students('all.zip'), expected);
  assert.deepEqual(await students('class/ann', 'class/bo.zip', 'class/ann'), expected.slice(0, 2));
});

test('a name is the same student in folders for different exercises, but not in two sections', async (t) => {
  const students = classWith(t, {
    'first/ann.ipynb': one,
    'first/bo.ipynb': one,
    'second/ann/a.ipynb': two,
    'second/bo.pdf': '',
    'second/cy.ipynb': two,
    'section/ann.ipynb': one,
    'section/di.ipynb': one,
  });
  assert.deepEqual(await students('first', 'second'), ['ann: 12', 'bo: 1', 'cy: 2']);
  assert.deepEqual(await students('first', 'section'), [
    '/first/ann: 1',
    '/section/ann: 1',
    'bo: 1',
    'di: 1',
  ]);
});

test("two students' files aren't joined because they have the same name", async (t) => {
  const files = { 'ann/a.ipynb': one, 'bo/a.ipynb': two, 'cy/b.ipynb': one };
  const students = classWith(t, files);
  assert.deepEqual(await students('.'), ['ann: 1', 'bo: 2', 'cy: 1']);
  assert.deepEqual(await students('ann/a.ipynb', 'bo/a.ipynb'), ['ann: 1', 'bo: 2']);
  assert.deepEqual(await students(...Object.keys(files)), ['/ann/a: 1', '/bo/a: 2', 'b: 1']);
});

test("a name that only resembles Canvas's neither merges a class nor splits a student", async (t) => {
  const students = classWith(t, {
    'cs_101_2026_autumn/ann/a.ipynb': one,
    'cs_101_2026_autumn/ann/plot_2026_1001_a.png': '',
    'cs_101_2026_autumn/bo/a.ipynb': one,
  });
  assert.deepEqual(await students('cs_101_2026_autumn'), ['ann: 1', 'bo: 1']);
});

test('an accented name is one student, however each download has encoded it', async (t) => {
  const [composed, decomposed] = ['José'.normalize('NFC'), 'José'.normalize('NFD')];
  const students = classWith(t, {
    [`first/${composed}.ipynb`]: one,
    'first/bo.ipynb': one,
    [`second/${decomposed}.ipynb`]: two,
    'second/bo.ipynb': two,
  });
  assert.deepEqual(await students('first', 'second'), ['bo: 12', `${composed}: 12`]);
});

test("a helper file beside the class's notebooks isn't a student", async (t) => {
  const students = classWith(t, { 'a/ann.ipynb': one, 'a/bo.ipynb': one, 'a/helper.ts': '' });
  assert.deepEqual(await students('a'), ['ann: 1', 'bo: 1']);
});

test("a directory above the named path doesn't turn the class into one student", async (t) => {
  const course = '15-440 - Distributed Systems - Fall 2026';
  const files = (directory: string): Files => ({
    [`${directory}/ann.ipynb`]: one,
    [`${directory}/bo/a.ipynb`]: one,
  });
  for (const above of [
    course,
    '15-440 - Distributed Systems - Oct 1, 2026 1000 AM',
    'Jane Doe_7_assignsubmission_file',
    'Course_ta_attempt_2026-10-01-12-00-00',
    'anon_class_2026_',
  ]) {
    const expected = ['ann: 1', 'bo: 1'];
    const students = classWith(t, files(`${above}/week1`), above);
    assert.deepEqual(await students('week1'), expected, above);
    assert.deepEqual(await students('week1/ann.ipynb', 'week1/bo'), expected, above);
    const fromOutside = classWith(t, files(`${above}/week1`));
    assert.deepEqual(await fromOutside(`${above}/week1`), expected, above);
  }
  // The teacher may also name the course's own directory, which has no date as Brightspace's have.
  assert.deepEqual(await classWith(t, files(course))(course), ['ann: 1', 'bo: 1']);
});

test("a glob inside a platform's folders still gives the platform's names", async (t) => {
  const files = {
    'Ann_7_assignsubmission_file/a.ipynb': one,
    'Bo_8_assignsubmission_file/work.zip': zipOf({ 'a.ipynb': one }),
    '46-67890 - Fay - 1 oct. 2026 10h00/lease-lab/b.ipynb': one,
  };
  const students = classWith(t, files);
  assert.deepEqual(await students(...Object.keys(files)), ['Ann #7: 1', 'Bo #8: 1', 'Fay 46: 1']);
});

test('a student whose name changes between two downloads has one row', async (t) => {
  for (const [before, after, expected] of [
    ['doejane_11_501_a.ipynb', 'smithjane_LATE_11_601_a.ipynb', 'doejane 11'],
    ['11-5 - Doe - Oct 1, 2026 900 AM/a', '11-6 - Smith - Oct 8, 2026 900 AM/a', 'Doe 11'],
    ['Doe_11_assignsubmission_file/a', 'Smith_11_assignsubmission_file/a', 'Doe #11'],
  ]) {
    const students = classWith(t, { [`1/${before}`]: one, [`2/${after}`]: two });
    assert.deepEqual(await students('1', '2'), [`${expected}: 12`]);
  }
});

test("nbgitpuller's backup of the course belongs to the same student", async (t) => {
  const copies = ['lease-lab', 'lease-lab_backup_20261001120000'].map((name) => `home/ann/${name}`);
  const students = classWith(t, { ...cloneAt(copies[0]), ...cloneAt(copies[1]) });
  assert.deepEqual(await students('home'), ['ann: 1212']);
  assert.deepEqual(await students(...copies), ['ann: 1212']);
});

for (const [platform, prefixOf] of Object.entries<(name: string, id: number) => string>({
  Canvas: (name, id) => `${name}_${id}_7${id}_`,
  'a Canvas quiz': (name, id) => `${name}${id}_question_88001_7${id}_`,
  Moodle: (name, id) => `${name}_${id}_assignsubmission_file_`,
  Blackboard: (name) => `Exercise 1_${name}_attempt_2026-10-01-12-00-00_`,
  Brightspace: (name, id) => `${id}-67890 - ${name} - Oct 1, 2026 1000 AM - `,
})) {
  test(`in ${platform}, everybody who has handed in any file has a row`, async (t) => {
    const uploads = [
      'a.ipynb',
      'a.kept-2026-10-01.ipynb',
      'a.csv',
      'a.xlsx',
      'a.log',
      'a.ts',
      'README.md',
      'a',
    ];
    const names = uploads.map((file, i) => prefixOf('abcdefgh'[i], 5101 + i) + file);
    const others = [`._${names[0]}`, 'grades.csv', 'index.html', 'a.kept-2026-10-01.ipynb'];
    const files = Object.fromEntries([...names, ...others].map((name) => [`in/${name}`, one]));
    const rows = await classWith(t, { ...files, [`in/${names.at(-1)}`]: '' })('in');
    assert.equal(rows.map((row) => row[0]).join(''), 'abcdefgh');
  });
}

test("a Canvas quiz's uploads are joined by the student, whose id isn't guessed", async (t) => {
  const students = classWith(t, {
    'in/reed_ann5101_question_88001_70101_exercise.ipynb': one,
    'in/reed_ann5101_question_88002_70102_question_12_345_b.ipynb': two,
    'in/reed_ann5102_question_88001_70103_exercise.ipynb': one,
    'in/lee-park_bo25103_question_88001_70104_exercise.ipynb': one,
    // Canvas drops every character of a name that isn't ASCII.
    'in/_5104_question_88001_70105_exercise.ipynb': one,
    'in/doejane_5105_70106_part1_question_12_345_a.ipynb': one,
  });
  const expected = [
    '_5104: 1',
    'doejane 5105: 1',
    'lee-park_bo25103: 1',
    'reed_ann5101: 12',
    'reed_ann5102: 1',
  ];
  assert.deepEqual(await students('in'), expected);
});

test("a teacher's spreadsheet whose name resembles an upload gets no row", async (t) => {
  const sheets = { 'in/cs_101_2026_roster.xlsx': '', 'in/class/grades_2026_1008_final.csv': '' };
  const students = classWith(t, { 'in/class/ann.ipynb': one, 'in/class/bo.ipynb': one, ...sheets });
  assert.deepEqual(await students('in'), ['ann: 1', 'bo: 1']);
});
