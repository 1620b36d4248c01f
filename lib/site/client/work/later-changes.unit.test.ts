// `grade/runner/run/later-change.unit.test.ts` has the cases of the rule that the pages share.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeForGrade, laterChangesIn } from './later-changes';

const CHECK = "await check('1.5', first)";
const HELPER = 'const helper = () => 1;';
const FIRST = 'const first = () => helper();';
const SECOND = 'const helper = () => 2;\nconst second = () => helper();';

const CASES: Record<string, [sources: string[], index?: number, name?: string]> = {
  'two answers have their own helper of the same name': [[HELPER + FIRST, CHECK, SECOND]],
  'a later cell replaces a helper': [[HELPER, FIRST, CHECK, '1', SECOND], 4, 'helper'],
  'a later cell replaces the answer': [[FIRST, CHECK, 'const first: number = 2;'], 2, 'first'],
  'a later cell modifies the answer': [['const first = [];', CHECK, 'first.push(1)'], 2, 'first'],
  'a later cell is half-typed': [[HELPER, FIRST, CHECK, 'const helper = (']],
};

for (const [title, [sources, index, name]] of Object.entries(CASES)) {
  test(`if ${title}, the pages name ${name ?? 'no change'}`, () => {
    const change = laterChangesIn(sources)(sources.indexOf(CHECK));
    assert.deepEqual([change?.index, change?.name], [index, name]);
  });
}

test("the grade's note quotes the first line of the later cell", () => {
  const sources = [HELPER, FIRST, CHECK, '1', `\n${SECOND}`, '2'];
  const cells = sources.map((source) => (source === CHECK ? { question: '1.5' } : {}));
  assert.deepEqual(describeForGrade(cells, sources), [
    'The grade for 1.5 may differ from the result of its check, because a later cell redefines or may modify helper. That cell begins with “const helper = () => 2;”.',
  ]);
});
