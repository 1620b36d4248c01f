import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { gradeNotebook } from './notebook';
import { directoryWith, exercise1, notebookOf } from '../test/fixtures';

test('gradeNotebook can be handed to map', async (t) => {
  const file = path.join(directoryWith(t, { 'a.ipynb': exercise1() }), 'a.ipynb');
  const [{ points }] = await Promise.all([file].map(gradeNotebook));
  assert.equal(points, 2);
});

test('answers to two exercises count, and may come from files beside the notebook', async (t) => {
  const directory = directoryWith(t, {
    'a.ipynb': notebookOf(
      "import { check } from '../../lib'; import { ordering } from './helper';",
      "import { FakeClock } from '/Users/a b/course/lib'; import { race } from 'lease-lab/race';",
      "import { timeline } from '../course/lib/'; import { own } from './more/lib';",
      "void [FakeClock, race, timeline, own]; const myOrdering = ordering; await check('1.5', myOrdering);",
      "const refutation = require('node:fs').readFileSync('mine.txt', 'utf8');",
      "const courierLock = 0; await check('3.1', courierLock);",
    ),
    'helper.ts':
      "import { FakeClock } from '../lib'; new FakeClock(); export * from './more/x.js';",
    'more/x.ts': "import _ from 'lodash'; export const ordering: string = _.toUpper('apabbab');",
    'more/lib.ts': "export { explore as own } from 'lease-lab';",
    'mine.txt': 'AAAPBBBBA',
  });
  const { questions, of } = await gradeNotebook(path.join(directory, 'a.ipynb'));
  const tried = questions.filter(({ result }) => result !== 'not attempted');
  assert.deepEqual(
    tried.map(({ id, result }) => `${id} ${result}`),
    ['1.5 passed', '1.7 passed', '3.1 failed'],
  );
  assert.equal(of, 26);
});

test("answers may import a directory's index, whether it is the library's or the learner's", async (t) => {
  const directory = directoryWith(t, {
    'a.ipynb': notebookOf(
      "import { check } from '../lib/index'; import { FakeClock } from '../../lib/index.js';",
      "import { ordering } from './helpers'; import { own } from './lib';",
      "import { timeline } from './clone/lib/index.ts';",
      "void [FakeClock, timeline]; const refutation = own; await check('1.7', refutation);",
      // This answer counts only if `check` is the grader's own, which records its argument.
      "await check('1.5', ordering);",
    ),
    'helpers/index.ts': "export * from './ordering';",
    'helpers/ordering.ts':
      "import { FakeClock } from '../../lib/index'; new FakeClock(); export const ordering = 'APABBAB';",
    'lib/index.ts': "export const own: string = 'AAAPBBBBA';",
    'clone/lib/index.ts': "throw new Error('The grader has to use its own library.');",
    'clone/lib/course/run.mjs': '',
  });
  const { questions } = await gradeNotebook(path.join(directory, 'a.ipynb'));
  const tried = questions.filter(({ result }) => result !== 'not attempted');
  assert.deepEqual(
    tried.map(({ id, result }) => `${id} ${result}`),
    ['1.5 passed', '1.7 passed'],
  );
});

test("answers may import another module's `lib`, from a package or by its full path", async (t) => {
  const own = directoryWith(t, { 'lib/index.js': "exports.own = 'AAAPBBBBA';" });
  const directory = directoryWith(t, {
    'a.ipynb': notebookOf(
      "import { check } from '../node_modules/lease-lab/lib';",
      `import { escapeLiteral } from '../node_modules/pg/lib/index.js';
       const myOrdering = escapeLiteral('APABBAB').slice(1, -1); await check('1.5', myOrdering);`,
      `import { own } from '${own}/lib/index.js';
       const refutation = own; await check('1.7', refutation);`,
    ),
  });
  const { questions } = await gradeNotebook(path.join(directory, 'a.ipynb'));
  const tried = questions.filter(({ result }) => result !== 'not attempted');
  assert.deepEqual(
    tried.map(({ id, result }) => `${id} ${result}`),
    ['1.5 passed', '1.7 passed'],
  );
});
