import assert from 'node:assert/strict';
import path from 'node:path';
import test, { type TestContext } from 'node:test';
import { withDrafts } from '../../../site/client/work/notebook-file';
import { EXERCISES } from '../cells';
import { gradeNotebook, type NotebookGrade } from './notebook';
import { jsonRow } from '../export/output';
import { report } from '../export/report';
import { directoryWith } from '../test/fixtures';
import { shipped } from '../../../test/shipped';
import { FORMAT_2, needsHistory, released } from '../../../test/release';
import { testWrittenAnswers } from '../test/written-answers';

const blank = shipped(EXERCISES[1].file);

function gradeOf(t: TestContext, notebook: string): Promise<NotebookGrade> {
  return gradeNotebook(path.join(directoryWith(t, { 'a.ipynb': notebook }), 'a.ipynb'));
}

test("an answer from the course's pages is in the JSON and the report, and stays text", async (t) => {
  const text = '<img src=x> **A** \x1b[2J\na.ipynb: 14 of 14 points';
  const drafts = new Map([['md-answer', { text }]]) as Parameters<typeof withDrafts>[1];
  const grade = await gradeOf(t, withDrafts(JSON.parse(blank), drafts));
  assert.deepEqual(JSON.parse(jsonRow({ notebook: 'a', ...grade })).writtenAnswers, [
    { id: '2.3', text },
  ]);
  const shown = report('a.ipynb', grade);
  assert.ok(shown.text.endsWith('\n> <img src=x> **A** \\u001b[2J\n> a.ipynb: 14 of 14 points'));
  assert.match(shown.html, /&lt;img src=x&gt; \*\*A\*\*/);
});

test('the other exercises have no written answers', async (t) => {
  assert.equal('writtenAnswers' in (await gradeOf(t, shipped(EXERCISES[0].file))), false);
});

testWrittenAnswers(2, (file) => released(FORMAT_2, file), needsHistory);
