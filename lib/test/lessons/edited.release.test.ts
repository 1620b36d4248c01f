import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { describe, test } from 'node:test';
import { isEqual, uniqBy } from 'lodash';
import { startKernel } from '../../kernel/test/kernel';
import { needsOfNotebook } from '../needs';
import { releasedLessons } from './edited';
import { needsHistory } from '../release';

const sources = (cells: { source: string }[]) => cells.map(({ source }) => source);
describe('an edited lesson', needsHistory, () => {
  const changed = releasedLessons().filter(
    ({ code, codeAfterUpdate }) => !isEqual(sources(code), sources(codeAfterUpdate([]))),
  );

  // Releases that lead to the same code share one run.
  const distinct = uniqBy(changed, ({ editableIds, codeAfterUpdate }) =>
    sources(codeAfterUpdate(editableIds)).join('\0'),
  );

  for (const { file, name, editableIds, codeAfterUpdate } of distinct) {
    const title = `${name} runs after an update, although the learner had edited its cells`;
    test(title, needsOfNotebook(file), async (t) => {
      const kernel = await startKernel({ folder: resolve('notebooks') });
      t.after(kernel.close);
      for (const { id, source } of codeAfterUpdate(editableIds)) {
        const { status, output } = await kernel.runCell(id, source);
        assert.equal(status, 'ok', `${id}: ${output}`);
      }
    });
  }
});
