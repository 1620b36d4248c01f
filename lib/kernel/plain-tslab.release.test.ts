import { BEYOND_SAMPLE } from '../test/lessons/sample';
import { testOnPlainTslab } from './test/plain-tslab';

BEYOND_SAMPLE.forEach(testOnPlainTslab);
