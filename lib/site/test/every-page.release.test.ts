import { describe } from 'node:test';
import difference from 'lodash/difference';
import { BEYOND_SAMPLE } from '../../test/lessons/sample';
import { needsBrowser } from '../../test/needs';
import { SAMPLE_PAGES, testAccessibility, testOutputs, testTasks } from './every-page';
import { pagesIn, Site } from './site';

describe('every page beyond the sample', needsBrowser, () => {
  const site = new Site();
  testOutputs(site, BEYOND_SAMPLE);
  testTasks(site, BEYOND_SAMPLE);
  testAccessibility(site, () => difference(pagesIn(site.directory), SAMPLE_PAGES));
});
