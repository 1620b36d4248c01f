import { SCRIPTS, testCommands } from './commands';

testCommands(SCRIPTS, '.');
