import { SAMPLE } from '../test/lessons/sample';
import { testOnPlainTslab } from './test/plain-tslab';

SAMPLE.forEach(testOnPlainTslab);
