// Makes the edits that the core lessons suggest, leaves them in, and runs each lesson to its end.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { startKernel } from '../../kernel/test/kernel';
import { needsOfNotebook } from '../needs';
import { cellsOf, lessons, readNotebook } from './cells';

type Edit = [from: string, to: string];

interface Experiment {
  lesson: string;
  /** Edits share a run only if they are independent, or if the lesson suggests them together. */
  edits: Edit[];
  /** The cell that the lesson says will fail. */
  fails?: string;
  /** Something that the lesson's output has to say. */
  shows?: RegExp;
}

const STEP_3 = 'const write = account.write(';
const CONFIRM = 'if (lock.current()?.token !== token) continue;';
const NEVER_FINISHES = /With a TTL of 0, it can't confirm/;
const trying = (letters: string): Edit => ['tried = allOrderings', `tried = orderings(${letters})`];

const EXPERIMENTS: Experiment[] = [
  { lesson: '00', edits: [["nap(9_000, 'NONE')", "nap(10_000, 'NONE')"]] },
  {
    lesson: '02',
    edits: [
      ["['B', 10_999], ['B', 11_000]", "['B', 12_000], ['B', 30_000]"],
      ['20, 45]', '20, 120]'],
      ['slowSpeed = 0.99', 'slowSpeed = 0.9'],
    ],
  },
  { lesson: '03', edits: [["'check', 'write']", "'check', 'check', 'write']"]] },
  { lesson: '03', edits: [["'check', 'write']", "'check', 'renew', 'write']"]] },
  { lesson: '04', edits: [["runOrdering('AAPBBBA'", "runOrdering('APBAABB'"]] },
  { lesson: '05', edits: [['token <= state.highestToken', 'token < state.highestToken']] },
  {
    lesson: '06',
    edits: [
      [STEP_3, `${CONFIRM} ${STEP_3}`],
      ["onePause, 'NONE'", "onePause, 'WRITES_ONLY'"],
    ],
    shows: NEVER_FINISHES,
  },
  {
    lesson: '06',
    edits: [[STEP_3, `${CONFIRM} yield; ${STEP_3}`], trying('{ A: 4, B: 4, P: 2 }')],
    shows: NEVER_FINISHES,
  },
  {
    lesson: '06',
    edits: [
      ['B: 10 }', 'B: 10, C: 5 }'],
      trying('{ A: 3, B: 3, C: 3, P: 1 }'),
      ["onePause, 'NONE'", "onePause, 'READS_AND_WRITES'"],
    ],
    shows: /READS_AND_WRITES +16,800 +0/,
  },
  { lesson: '08', edits: [['depositWithRetries(50, 1)', 'depositWithRetries(50, 0)']] },
  { lesson: '08', edits: [['depositWithRetries(50, 1)', 'depositWithRetries(50, 2)']] },
  { lesson: '09', edits: [['copies >= 1', 'copies >= replicas']] },
  { lesson: '10', edits: [['return !hasKey;', 'return !hasKey && uptimeMs > ttlMs;']] },
  {
    lesson: '11',
    edits: [
      ["add('read', 'mark'", "add('mark', 'read'"],
      ["publish('confirm', 'mark'", "publish('mark', 'confirm'"],
    ],
  },
  {
    lesson: '13',
    edits: [
      ['isFinal = false', 'isFinal = true'],
      ['clients = 8', 'clients = 16'],
    ],
    shows: /"the prices agree" held at the end of all 6 orderings/,
  },
  {
    lesson: '14',
    edits: [
      [' AND fence <= token', ''],
      ["=> step === 'publish'", '=> true'],
    ],
    fails: 'ts-freeze-test',
    shows: /A has overwritten B's prices/,
  },
  {
    lesson: '15',
    edits: [
      [
        'GROUP BY table_name ORDER BY table_name',
        'GROUP BY table_name; SELECT * FROM catalogue_history WHERE store_id = 17',
      ],
      ["await incident.query('REVOKE UPDATE ON store_catalogue FROM scripts');", ''],
      ['l.token + 1', 'l.token'],
    ],
  },
  {
    lesson: '23',
    edits: [['\n];', "\noutcomes({ name: 'halve', apply: (n) => n / 2 }, subtract(20))];"]],
    shows: /halve +subtract 20 +30 ✓ +40 ✗ +80 ✗/,
  },
];

for (const { lesson, edits, fails, shows } of EXPERIMENTS) {
  const { file } = lessons.find(({ number }) => number === lesson)!;
  const title = `lesson ${lesson} runs to its end with ${JSON.stringify(edits.map(([, to]) => to))}`;
  test(title, needsOfNotebook(file), async (t) => {
    const cells = cellsOf(readNotebook(file)).filter(({ isCode }) => isCode);
    for (const [from, to] of edits) {
      const matching = cells.filter(({ source }) => source.includes(from));
      assert.equal(matching.length, 1, `Exactly one cell has to contain ${from}`);
      matching[0].source = matching[0].source.replace(from, () => to);
    }
    const kernel = await startKernel({ folder: resolve('notebooks') });
    t.after(kernel.close);
    let outputs = '';
    for (const { id, source } of cells) {
      const { status, output } = await kernel.runCell(id, source);
      assert.equal(status, id === fails ? 'error' : 'ok', `${id}: ${output}`);
      outputs += output;
    }
    if (shows) assert.match(outputs, shows);
  });
}
