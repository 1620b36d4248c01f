import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FIRST_RELEASE, needsHistory, released, releasedNotebooks } from '../../../test/release';
import { FakeStorage, tabOn } from '../../test/fake-storage';
import { Draft, draftKey, migrateDrafts } from './drafts';

test(
  'a draft of any cell of release 0.1.0 gets back the imports that its page hid',
  needsHistory,
  () => {
    let withImports = 0;
    for (const file of releasedNotebooks(FIRST_RELEASE, 'notebooks', 'exercises')) {
      const name = file.replace('.ipynb', '');
      for (const cell of JSON.parse(released(FIRST_RELEASE, file)).cells) {
        const source = cell.source.join('').trimEnd();
        if (cell.cell_type !== 'code' || source.startsWith('await check(')) continue;
        const visible = source.replace(/^(import [^;]*? from '\.\.\/lib';\s*)+/, '');
        if (visible !== source) withImports += 1;
        const record = JSON.stringify({ [cell.id]: `${visible} // mine` });
        const store = tabOn(new FakeStorage([[`lease-lab /${name}.html`, record]]));
        migrateDrafts(store);
        const on = (original: string) => new Draft(store, draftKey(name, cell.id), original);
        assert.equal(on(source).text, `${source} // mine`);
        assert.deepEqual([on(source).isOutdated, on('changed').isOutdated], [false, true]);
      }
    }
    assert.ok(withImports > 20);
  },
);
