// An update keeps the cells that a learner has edited, so old and new cells have to work together.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { difference, memoize } from 'lodash';
import { parseSync } from 'oxc-parser';
import { compileCell } from '../../kernel/compiler/compile';
import { outlineOf } from '../../kernel/compiler/outline';
import type { LessonCell } from './cells';
import { releasedLessons } from './edited';
import { needsHistory } from '../release';

const namesIn = memoize((source: string) => {
  const compiled = compileCell(source);
  // An outline leaves out types, although a cell that lacks one doesn't pass the type check.
  const tree = JSON.stringify(parseSync('cell.ts', source).program, (_, value) =>
    typeof value === 'bigint' ? String(value) : value,
  );
  const types = tree.match(/(?<="typeName":\{"type":"Identifier",[^}]*?"name":")\w+/g) ?? [];
  return {
    declares: compiled.names.map(({ name }) => name),
    uses: [...outlineOf(source, compiled).uses, ...types],
  };
});

const declaredIn = (cells: LessonCell[]) => cells.flatMap(({ source }) => namesIn(source).declares);

/** These names belonged to a puzzle's model, which is now in lib, or to a removed cell. No other cell used them. */
const RETIRED_NAMES: Record<string, string[] | undefined> = {
  'notebooks/06-every-ordering.ipynb': ['rejectionsIn', 'rejected', 'harmless', 'rejectedTwice'],
  'notebooks/09-redis-locks.ipynb': ['waitsForReplica'],
  'notebooks/13-choosing.ipynb': [
    'BonusJob',
    'BonusServices',
    'drawBonus',
    'badBonus',
    'checkBonus',
    'payBonus',
  ],
  'notebooks/14-one-importer-per-store.ipynb': ['labels'],
};

describe('the names in an edited lesson', needsHistory, () => {
  for (const lesson of releasedLessons()) {
    const { file, name, code: released, editableIds, isRewritten, codeAfterUpdate } = lesson;
    const current = codeAfterUpdate([]);

    if (isRewritten) {
      test(`${name} keeps every edited cell`, () => {
        const ids = released.map(({ id }) => id);
        const merged = codeAfterUpdate(ids);
        for (const { id, source } of released) {
          assert.ok(merged.find((cell) => cell.id === id)?.source.endsWith(source), id);
        }
      });
    } else {
      test(`${name} declared no name that is now missing`, () => {
        const lost = difference(declaredIn(released), declaredIn(current));
        assert.deepEqual(difference(lost, RETIRED_NAMES[file] ?? []), []);
      });
    }

    test(`${name} declares each name before its use, whichever cells were edited before an update`, () => {
      const ours = new Set(declaredIn([...released, ...current]));
      for (const edited of [editableIds, ...editableIds.map((id) => [id])]) {
        const cells = codeAfterUpdate(edited);
        cells.forEach(({ id, source }, i) => {
          const needed = namesIn(source).uses.filter((used) => ours.has(used));
          const missing = difference(needed, declaredIn(cells.slice(0, i + 1)));
          assert.deepEqual(missing, [], `${id} lacks ${missing} after an edit of ${edited}.`);
        });
      }
    });
  }
});
