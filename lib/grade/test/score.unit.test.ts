import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { runInNewContext } from 'node:vm';
import { build } from 'esbuild';
import { LIBRARY_ROOT } from '../../root';
import { type Result, scoreQuestion, scoreQuestions } from '../score';

const RESULTS: Result[] = ['failed', 'passed', 'not attempted', 'not checked'];
const asked = RESULTS.map((result, i) => ({ id: `1.${i}`, title: 'T', points: 2 ** i, result }));

test('only an answer that has passed earns points', () => {
  const { points, of, questions } = scoreQuestions(asked, ({ result }) => ({ result }));
  assert.deepEqual([points, of, questions.map((each) => each.points)], [2, 15, [0, 2, 0, 0]]);
});

test('a score has the fields of --json in their released order', () => {
  assert.equal(
    JSON.stringify(scoreQuestion(asked[1], { message: 'Why.', result: 'passed', cell: 4 })),
    '{"id":"1.1","title":"T","result":"passed","points":2,"of":2,"message":"Why.","cell":4}',
  );
});

test('the scoring module can be bundled for a browser, and runs without the globals of Node', async () => {
  const { outputFiles } = await build({
    entryPoints: [path.join(LIBRARY_ROOT, 'lib/grade/score.ts')],
    bundle: true,
    platform: 'browser',
    globalName: 'score',
    write: false,
  });
  const script = `${outputFiles[0].text}; score.scoreQuestions(asked, ({ result }) => ({ result }))`;
  assert.equal(runInNewContext(script, { asked }).points, 2);
});
