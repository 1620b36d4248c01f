import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import type { TestContext } from 'node:test';
import { manifest } from '../../../manifest';
import { Directory } from '../../test/scratch';
import { scores } from '../../test/terminal';

export const exercises = manifest.filter(({ kind }) => kind === 'exercise');

/**
 * Returns a learner's clone of a release, in which the model answers are saved but not committed. Its
 * upstream is `../course`, which holds what's committed today.
 */
export function cloneReleaseWithAnswers(t: TestContext, commit: string): Directory {
  const root = Directory.scratch(t);
  root.run('git', 'clone', '--quiet', resolve('.'), 'course');
  root.sh(
    `git -C course switch -c release; git clone course mine; git -C mine reset --hard ${commit}`,
  );
  const mine = root.at('mine');
  for (const { file, solution } of exercises) {
    const stubs = mine.cells(file);
    const answers = Object.entries(mine.cells(solution!)).filter(([id]) => id in stubs);
    mine.edit(file, Object.fromEntries(answers));
  }
  return mine;
}

export function assertFullMarks(output: string) {
  assert.equal(scores(output).length, 4);
  for (const score of scores(output)) assert.match(score, /^([1-9]\d*)\/\1$/);
}
