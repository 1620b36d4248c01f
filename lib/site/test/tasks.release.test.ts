import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { lessons, tasksOf } from '../../test/lessons/cells';
import { needsBrowser } from '../../test/needs';
import { cellOf, run, Site, type, withoutTypes } from './site';

const tasks = lessons.flatMap(({ file }) => tasksOf(file).map((task) => ({ file, ...task })));

describe("the lessons' tasks on the pages", needsBrowser, () => {
  const site = new Site();

  for (const { file, id, solved } of tasks.filter(({ stub }) => !stub.includes('ioredis'))) {
    test(`${file}: the stub is not attempted, and the folded answer is right`, async () => {
      const page = await site.open(file.replace(/\.ipynb$/, '.html'));
      const cell = cellOf(await withoutTypes(page), id);
      await run(cell);
      assert.match(await cell.innerText(), /○ Not attempted/);
      await type(cell, solved);
      await run(cell);
      assert.match(await cell.innerText(), /✓ Right/);
    });
  }
});
