import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { compileRelease, CURRENT_RELEASE, needsHistory } from '../../test/release';
import { pagesIn, writePagesTo } from './site';

// Each release passed this test against the one before it, so it has the earlier addresses too.
test(
  'every page of the latest release remains, with each heading and cell of a notebook',
  needsHistory,
  () => {
    const release = compileRelease(CURRENT_RELEASE);
    const [before, now] = ['pages-before', 'pages-now'].map((name) => join(release, name));
    execFileSync(process.execPath, ['lib/dist/course/commands/site.js', before], { cwd: release });
    writePagesTo(now);

    const missing = pagesIn(before).flatMap((page) => {
      if (!existsSync(join(now, page))) return page;
      // A link to a heading that a manual no longer has only has to reach the page.
      if (page.endsWith('README.html')) return [];
      const html = readFileSync(join(now, page), 'utf8');
      const released = readFileSync(join(before, page), 'utf8');
      const anchors = released.matchAll(/<(?:h\d|span|section class="[^"]*") id="([^"]+)"/g);
      return [...anchors].flatMap(([, id]) =>
        html.includes(` id="${id}"`) ? [] : `${page}#${id}`,
      );
    });
    assert.ok(pagesIn(before).length > 40);
    assert.deepEqual(missing, []);
  },
);
