import { after, before } from 'node:test';
import { BEYOND_SAMPLE } from '../../../test/lessons/sample';
import { needsBrowser } from '../../../test/needs';
import { JupyterLab } from './jupyterlab';
import { testLesson } from './jupyterlab-lesson';

const lab = new JupyterLab();
before(() => needsBrowser.skip || lab.start());
after(() => lab.stop());

// Lesson 00 is in first-lesson.long.test.ts. No assertion depends on the theme, so each lesson runs once.
for (const { kind, number } of BEYOND_SAMPLE) {
  if (kind === 'lesson' && number !== '00') testLesson(lab, number, 'JupyterLab Dark');
}
