import assert from 'node:assert/strict';
import path from 'node:path';
import test, { type TestContext } from 'node:test';
import { needsShipped, shipped } from '../../../test/shipped';
import { EXERCISES } from '../cells';
import { gradeNotebook } from './notebook';
import { parseNotebook, sourceOf } from '../read-notebook';
import { directoryWith, notebookOf } from '../test/fixtures';

function currentCell(exercise: number, idPrefix: string): { source: string; stub: string } {
  const { cells } = parseNotebook(shipped(EXERCISES[exercise - 1].solution!));
  const cell = cells.find(({ id }) => id?.startsWith(idPrefix))!;
  return { source: sourceOf(cell), stub: Object(cell.metadata?.lease_lab).stub?.join('') };
}

function gradeOfText(t: TestContext, text: string): ReturnType<typeof gradeNotebook> {
  return gradeNotebook(path.join(directoryWith(t, { 'a.ipynb': text }), 'a.ipynb'));
}

test(
  'the stub of 2.4 accepts an answer that compares versions with <',
  needsShipped([EXERCISES[1].solution!]),
  async (t) => {
    const answer = currentCell(2, 'ts-class-versionedaccount').stub.replace(
      'notAttempted();',
      "if (lastRead.version < this.version) return { kind: 'rejected' };\nthis.version += 1;",
    );
    const imports = currentCell(2, 'ts-import-accountworld').source;
    const text = notebookOf(imports, answer, "await check('2.4', VersionedAccount)");
    const { questions } = await gradeOfText(t, text);
    const { result, message } = questions.find(({ id }) => id === '2.4')!;
    assert.equal(result, 'passed', message);
  },
);
