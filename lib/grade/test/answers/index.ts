import { exercise1 } from './exercise-1';
import { exercise2 } from './exercise-2';
import { exercise3 } from './exercise-3';
import { exercise4 } from './exercise-4';

export const answers = { ...exercise1, ...exercise2, ...exercise3, ...exercise4 };
