import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import sumBy from 'lodash/sumBy';
import { FORMAT_2, needsHistory, released } from '../../../test/release';
import { needsShipped, shipped } from '../../../test/shipped';
import { questions } from '../../questions';
import { EXERCISES } from '../cells';
import { isAttempted } from '../export/report';
import { directoryWith, runGrade } from '../test/fixtures';
import { gradeNotebook } from './notebook';

/** These stay as they are when a question is added, because the released notebooks don't have it. */
const POINTS_OF_FORMAT_2: Record<string, number> = { 1: 10, 2: 14, 3: 16, 4: 11 };

for (const { number, solution } of EXERCISES) {
  const total = sumBy(questions, ({ id, points }) => (id.startsWith(`${number}.`) ? points : 0));
  for (const [version, read, earned, needs] of [
    [
      'format 2',
      (file: string) => released(FORMAT_2, file),
      POINTS_OF_FORMAT_2[number],
      needsHistory,
    ],
    ['today', shipped, total, needsShipped([solution!])],
  ] as const) {
    test(`exercise ${number} of ${version}, solved, gets all its points`, needs, (t) => {
      const directory = directoryWith(t, { 'a.ipynb': read(solution!) });
      const { rows, stdout, status } = runGrade(directory, ['--json', 'a.ipynb']);
      const [{ points, of }] = rows();
      assert.deepEqual([points, of, status], [earned, total, 0], stdout);
    });
  }
}

for (const { number, file } of EXERCISES) {
  test(`exercise ${number} isn't attempted as shipped`, needsShipped([file]), async (t) => {
    const directory = directoryWith(t, { 'a.ipynb': shipped(file) });
    const grade = await gradeNotebook(path.join(directory, 'a.ipynb'));
    assert.equal(isAttempted(grade), false, JSON.stringify(grade));
  });
}

test(
  'if the run with mistyped cells is killed, every format says to grade again',
  needsShipped(),
  (t) => {
    const notebook = JSON.parse(shipped(EXERCISES[0].file));
    for (const source of [
      "const refutation = 'AAAPBBBBA';",
      "const n: number = process.kill(process.pid, 'SIGKILL');",
    ]) {
      notebook.cells.push({ cell_type: 'code', source, metadata: {}, outputs: [] });
    }
    const directory = directoryWith(t, { 'a.ipynb': JSON.stringify(notebook) });
    for (const format of [[], ['--json'], ['--csv'], ['--gradebook'], ['--gradescope']]) {
      const { stdout, stderr, status, rows } = runGrade(directory, [...format, 'a.ipynb']);
      assert.match(stdout, /may be too low.*was killed.*Grade it again/);
      if (format.length > 0) assert.match(stderr, /a\.ipynb.*may be too low/, format[0]);
      assert.equal(status, 0);
      if (format[0] === '--json') assert.equal(rows()[0].points, 1);
    }
  },
);
