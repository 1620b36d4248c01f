import assert from 'node:assert/strict';
import { test } from 'node:test';
import { manifest } from '../../../../manifest';
import { upNext } from '../../lease-lab/panel/route.mjs';

const START = '00 01 02 03 04 05';

const CASES: Record<string, { done: string; read?: string; next: string | undefined }> = {
  'a new learner': { done: '', next: '00' },
  'a learner who has had no choice of route yet': { done: START, next: '1' },
  'an early look at the summary': { done: '00 99', next: '01' },
  'an unsolved task on the full course': { done: '00 01 02 06', read: '03 04 05 1', next: '03' },
  'one unsolved task': { done: '00 01 02 04', read: '03', next: '03' },
  'a reader who skips the first tasks': { done: '00 01 02', read: '03 04', next: '05' },
  'the first skip to a starred lesson': { done: `${START} 06`, next: '08' },
  'the lesson after the first skip': { done: `${START} 06 08`, next: '09' },
  'a skip over lesson 05': { done: '00 01 02 03 04 08', next: '05' },
  'the middle of the path': { done: `${START} 06 08 09 11 13`, next: '22' },
  'the path without its tasks': { done: '00 01 02 06 08', read: '03 04 05 09', next: '11' },
  'the path with one extra lesson': { done: `${START} 06 08 09 10`, next: '11' },
  'the path after an early look at the summary': { done: `${START} 06 08 99`, next: '09' },
  'a path that was finished before lesson 23 existed': {
    done: `${START} 06 08 09 11 13 22 99`,
    next: '23',
  },
  'the end of the path': { done: `${START} 06 08 09 11 13 22 23 99`, next: '1' },
  'the full course': { done: `${START} 1 06 08`, next: '2' },
  'a postponed exercise': { done: `${START} 1 06 08 09`, next: '2' },
  'a finished course': { done: manifest.map(({ number }) => number).join(' '), next: undefined },
};

for (const [name, { done, read = '', next }] of Object.entries(CASES)) {
  test(`"Up next" is ${next} for ${name}`, () => {
    const course = manifest.map((entry) => ({
      ...entry,
      isDone: done.split(' ').includes(entry.number),
      isRead: read.split(' ').includes(entry.number),
    }));
    assert.equal(upNext(course)?.number, next);
  });
}
