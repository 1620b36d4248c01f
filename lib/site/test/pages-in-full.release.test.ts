// These suites share one build and one browser.
import { describe } from 'node:test';
import { needsBrowser } from '../../test/needs';
import { testCells } from './cells';
import { testEditorInFull } from './editor';
import { testGameInFull } from './game';
import { testGameLayout } from './game-layout';
import { testHandsOnInFull } from './hands-on';
import { testLook } from './look';
import { testSavedWorkInFull } from './saved-work';
import { testSearch } from './search';
import { Site } from './site';

describe('rarer cases on the pages', needsBrowser, () => {
  const site = new Site();
  const suites = [
    testLook,
    testSearch,
    testEditorInFull,
    testCells,
    testHandsOnInFull,
    testSavedWorkInFull,
    testGameInFull,
    testGameLayout,
  ];
  for (const suite of suites) suite(site);
});
