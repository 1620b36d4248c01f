import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { compileRelease, CURRENT_RELEASE } from '../../test/release';
import { BUILD, pagesIn } from './site';

test('every page and heading of the current release still has its address', () => {
  const release = compileRelease(CURRENT_RELEASE);
  const [before, now] = ['pages-before', 'pages-now'].map((name) => join(release, name));
  execFileSync(process.execPath, ['lib/dist/site/build/main.js', before], { cwd: release });
  execFileSync(process.execPath, [BUILD, now]);

  const missing = pagesIn(before).flatMap((page) => {
    if (!existsSync(join(now, page))) return page;
    const html = readFileSync(join(now, page), 'utf8');
    const headings = readFileSync(join(before, page), 'utf8').matchAll(/<h\d id="([^"]+)"/g);
    return [...headings].flatMap(([, id]) => (html.includes(` id="${id}"`) ? [] : `${page}#${id}`));
  });
  assert.ok(pagesIn(before).length > 40);
  assert.deepEqual(missing, []);
});
