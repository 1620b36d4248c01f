// Edits the course in the current directory as a learner might, so that CI can check that `npm test`
// still passes. It goes further than a learner would, so that any test which reads a saved notebook fails.
import assert from 'node:assert/strict';
import { NOTEBOOKS } from './shipped';
import { Directory, notebookOf, textOf } from '../course/test/scratch';

const LESSON = 'notebooks/09-redis-locks.ipynb';

const course = new Directory('.');
assert.ok(course.has('.lease-lab/original'), 'Run this only in a throw-away copy without history.');
const solved = course.read(LESSON).replace('return copies >= 1;', 'return copies >= replicas;');
assert.notEqual(solved, course.read(LESSON), "Lesson 09's puzzle has changed.");

const mine = textOf(notebookOf({ mine: "throw new Error('This cell belongs to the learner.');" }));
for (const file of [...NOTEBOOKS, 'notebooks/Untitled.ipynb']) course.write({ [file]: mine });
course.write({ [LESSON]: solved });
