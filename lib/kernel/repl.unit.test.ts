import { test } from 'node:test';
import { newKernel } from './test/in-process';
import { compareWithRepl } from './test/repl';

test("a session gives the results of V8's REPL, or says which older value it kept", () =>
  compareWithRepl(() => {
    const { execute } = newKernel();
    return async (source, index) => {
      const { result, isError, notices } = await execute(source, { cellId: String(index) });
      return { result: isError ? 'throws' : result, notices };
    };
  }, 100));
