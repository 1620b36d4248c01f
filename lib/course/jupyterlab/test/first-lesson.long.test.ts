// CI also runs this file on the newest Node and Python, so it is separate from the other lessons' tests.
import { after, before } from 'node:test';
import { needsBrowser } from '../../../test/needs';
import { JupyterLab } from './jupyterlab';
import { testLesson } from './jupyterlab-lesson';

const lab = new JupyterLab();
before(() => needsBrowser.skip || lab.start());
after(() => lab.stop());

testLesson(lab, '00', 'JupyterLab Light');
