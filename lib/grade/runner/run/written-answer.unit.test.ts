import { needsShipped, shipped } from '../../../test/shipped';
import { EXERCISES } from '../cells';
import { testWrittenAnswers } from '../test/written-answers';

testWrittenAnswers(3, shipped, needsShipped([EXERCISES[1].file]));
