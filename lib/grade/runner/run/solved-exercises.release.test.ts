// `update/test/latest-release.long.test.ts` has the latest release.
import assert from 'node:assert/strict';
import path from 'node:path';
import { describe, test } from 'node:test';
import groupBy from 'lodash/groupBy';
import { needsHistory, RECENT_RELEASES, released } from '../../../test/release';
import { shipped } from '../../../test/shipped';
import { mergeNotebook } from '../../../course/update/merge-notebook.mjs';
import { solutionOf } from '../../test/challenge-cells';
import { EXERCISES } from '../cells';
import { codeCells, gradeNotebook } from './notebook';
import { type Notebook, parseNotebook } from '../read-notebook';
import { directoryWith } from '../test/fixtures';

describe('an exercise that was solved in a release', needsHistory, () => {
  for (const { number, file, solution } of EXERCISES) {
    const afterUpdate = RECENT_RELEASES.map((release) => {
      const answers = parseNotebook(released(release, solution!)).cells;
      const [base, mine] = [1, 2].map(() => parseNotebook(released(release, file)));
      for (const cell of mine.cells.filter(({ cell_type }) => cell_type === 'code')) {
        cell.source = answers.find(({ id }) => id === cell.id)!.source;
      }
      return { release, ...mergeNotebook(base, mine, parseNotebook(shipped(file))) };
    });
    // Releases whose answers lead to the same code share one grade.
    const byCode = groupBy(afterUpdate, ({ notebook }) =>
      codeCells(JSON.stringify(notebook)).join('\0'),
    );
    for (const same of Object.values(byCode)) {
      const releases = same.map(({ release }) => release).join(' or ');
      test(`exercise ${number} of ${releases} keeps full marks after an update`, async (t) => {
        assert.deepEqual(
          same.flatMap(({ notes }) => notes),
          [],
        );
        const challengesIn = ({ cells }: Notebook) =>
          cells.filter(({ id }) => id?.startsWith('ts-challenge-')).length;
        assert.equal(challengesIn(same[0].notebook), challengesIn(solutionOf(Number(number))));
        const directory = directoryWith(t, { 'a.ipynb': JSON.stringify(same[0].notebook) });
        const { points, of } = await gradeNotebook(path.join(directory, 'a.ipynb'));
        assert.equal(points, of);
      });
    }
  }
});
