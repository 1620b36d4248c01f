import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { OutputDirectory } from './output-directory';

let directory: string;
beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'lease-lab output-'))));
afterEach(() => rmSync(directory, { recursive: true }));

/** Writes files as a build does that fails, or that only writes the game. */
function startBuild(...names: string[]): OutputDirectory {
  const out = new OutputDirectory(directory);
  for (const name of names) out.write(name, `the course's ${name}`);
  return out;
}

const build = (...names: string[]): void => startBuild(...names).removeOlderFiles();

function writeByHand(name: string, content = 'my own text'): void {
  mkdirSync(dirname(join(directory, name)), { recursive: true });
  writeFileSync(join(directory, name), content);
}

const visibleFiles = (): string[] =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => /^[^.].*\.|^CNAME$/.test(name))
    .sort();

test('a build removes what an earlier build wrote, and keeps all other files', () => {
  build('play.html', 'chunks/old.js', 'solutions/1.html');
  writeByHand('CNAME');
  writeByHand('chunks/mine.js');
  build('play.html', 'chunks/new.js');
  assert.deepEqual(visibleFiles(), ['CNAME', 'chunks/mine.js', 'chunks/new.js', 'play.html']);
});

test('a file that was changed or replaced after the build is kept', () => {
  build('play.html', 'notes.html');
  writeByHand('notes.html');
  build('play.html');
  assert.deepEqual(visibleFiles(), ['notes.html', 'play.html']);
});

test('the files of an incomplete build, and those of the build before it, are removed later', () => {
  build('play.html', 'solutions/1.html');
  startBuild('play.html', 'chunks/game.js');
  build('play.html');
  assert.deepEqual(visibleFiles(), ['play.html']);
});

test('a directory that 0.2.0 built loses nothing, and a warning names its old solutions', (t) => {
  const warn = t.mock.method(console, 'error', () => {});
  const names = ['CNAME', 'chunks/old.js', 'play.html', 'solutions/1.html', 'solutions/2.html'];
  for (const name of names) writeByHand(name, `the course's ${name}`);
  build('play.html', 'solutions/2.html');
  assert.deepEqual(visibleFiles(), names);
  assert.match(warn.mock.calls[0].arguments[0], /still contains solutions\/1.html, which/);

  // The last build found solution 2 up to date, and has recorded it as its own.
  build('play.html');
  assert.deepEqual(visibleFiles(), names.slice(0, -1));
});

test('a damaged record removes nothing', () => {
  build('play.html', 'old.html');
  writeByHand('.lease-lab-files', '<<<<<<< HEAD\nold.html\n');
  build('play.html');
  assert.deepEqual(visibleFiles(), ['old.html', 'play.html']);
});
