// Answers to exercise 3 that are generators use the type `Steps`, which no cell declares any more.
import assert from 'node:assert/strict';
import path from 'node:path';
import { describe, test } from 'node:test';
import { Directory } from '../../../course/test/scratch';
import { startKernel } from '../../../kernel/test/kernel';
import { LIBRARY_ROOT } from '../../../root';
import { cellOf, idle, Site, type } from '../../../site/test/site';
import { needsBrowser } from '../../../test/needs';
import { EXERCISES } from '../cells';
import { gradeNotebook } from './notebook';
import { parseNotebook, sourceOf } from '../read-notebook';
import { directoryWith } from '../test/fixtures';
import { FORMAT_2, FORMAT_3, needsHistory, released } from '../../../test/release';
import { shipped } from '../../../test/shipped';

const { file, solution } = EXERCISES[2];
describe('answers that are generators', needsHistory, () => {
  const GENERATORS: Record<string, string> = Object.fromEntries(
    parseNotebook(released(FORMAT_2, solution!))
      .cells.filter((cell) => sourceOf(cell).includes('): Steps'))
      .map((cell) => [cell.id, sourceOf(cell)]),
  );

  test('generators keep their points below a first cell that no longer declares `Steps`', async (t) => {
    const isFirst = ({ id }: { id?: string }) => id?.startsWith('ts-import-check-notattempted');
    const source = sourceOf(parseNotebook(shipped(solution!)).cells.find(isFirst)!);
    assert.doesNotMatch(source, /Steps/);
    const saved = parseNotebook(released(FORMAT_2, solution!));
    saved.cells.find(isFirst)!.source = source;
    const directory = directoryWith(t, { 'a.ipynb': JSON.stringify(saved) });
    const { points, questions } = await gradeNotebook(path.join(directory, 'a.ipynb'));
    assert.equal(points, 16, JSON.stringify(questions));
  });

  for (const commit of [FORMAT_2, FORMAT_3]) {
    test(`generators in a clone of ${commit} keep their points, before and after an update`, async (t) => {
      const root = Directory.scratch(t);
      root.run('git', 'clone', '--quiet', LIBRARY_ROOT, 'course');
      root.sh(
        `git -C course switch -c release; git clone course mine; git -C mine reset --hard ${commit}`,
      );
      const mine = root.at('mine');
      mine.edit(file, GENERATORS);
      const points = async (): Promise<number> =>
        (await gradeNotebook(path.join(mine.path, file))).points;
      assert.equal(await points(), 11);
      mine.sh(
        'git restore --source=@{upstream} lib/course/update; node lib/course/update/main.mjs',
      );
      assert.doesNotMatch(mine.read(file), /type Steps/);
      assert.equal(await points(), 11);
    });
  }

  for (const name of ['tslab', 'plain-tslab']) {
    test(`a generator passes its check on the kernel ${name}`, async (t) => {
      const kernel = await startKernel({ name, folder: path.join(LIBRARY_ROOT, 'exercises') });
      t.after(kernel.close);
      const { cells } = parseNotebook(shipped(file));
      await kernel.run(sourceOf(cells.find(({ cell_type }) => cell_type === 'code')!));
      await kernel.run(Object.values(GENERATORS)[0]);
      const { output } = await kernel.run("await check('3.2', assign)");
      assert.match(output, /Right\./);
      assert.equal(output.includes('On plain tslab, this verdict'), name === 'plain-tslab');
    });
  }

  describe('on the pages', needsBrowser, () => {
    const site = new Site();

    test('a generator passes its check', async () => {
      const page = await site.open(file.replace('.ipynb', '.html'));
      const [[id, source]] = Object.entries(GENERATORS);
      await type(cellOf(page, id), source);
      await page.keyboard.press('Shift+Enter');
      const check = cellOf(page, 'ts-await-check-3-2-assign');
      await idle(check);
      assert.match(await check.innerText(), /^✓ Right/);
    });
  });
});
