import { anSqlStatement } from '../checks/on-postgres';
import type { Question } from '../checks/question';
import { judgeCloseStore } from './close-store';
import { judgeFaultTest } from './fault-test';
import { judgeFindChanges } from './find-changes';

/**
 * In exercise 4, the learner tests the importer by freezing a pod, and writes two SQL statements.
 */
export const exercise4: Question[] = [
  {
    id: '4.1',
    title: 'Writing a fault injection test',
    points: 6,
    answer: 'faultTest',
    hints: [
      'Freeze the first pod as late as possible before its write. If you freeze it earlier, an importer that only confirms its lease notices the expiry, and passes your test without any fencing.',
      'Once the stale pod has finished, three things can be wrong independently: the outcome that it reports, the row in `store_catalogue`, and the metrics of both pods. Assert all three.',
      "The stale pod also tries to release the lock, which by then belongs to the second pod. Freeze the second pod before it releases the lock, and assert that the stale pod doesn't change `import_lock`.",
    ],
    check: judgeFaultTest,
  },
  {
    id: '4.2',
    title: 'Closing a store with a fenced write',
    points: 2,
    answer: 'closeStore',
    hints: [
      "The row holds the store's `fence`. If you delete the row, what can the token of a stale import be compared with?",
      'The row has to stay and record your token, so that the database can still reject imports with lower tokens.',
      "Start from the `UPDATE` part of the import's statement, including its condition. Which values should it write to `fence` and to `file`?",
    ],
    check: anSqlStatement(judgeCloseStore),
  },
  {
    id: '4.3',
    title: 'Finding writes that bypassed the lock',
    points: 3,
    answer: 'findChanges',
    hints: [
      "Every import acquires the lock and gets a new token, but a script doesn't. How does `fence` change from one entry of a store to the next in each case?",
      "The window function `lag(fence) OVER (PARTITION BY store_id ORDER BY entry)` returns the `fence` of the same store's previous entry.",
      "A store's first entry has no previous entry, so `lag` returns `NULL` unless you give it a default. What is the `fence` of a store that no pod has written to yet?",
    ],
    check: anSqlStatement(judgeFindChanges),
  },
];
