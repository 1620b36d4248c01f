import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';
import GithubSlugger, { slug } from 'github-slugger';
import partition from 'lodash/partition';
import sumBy from 'lodash/sumBy';
import { marked, type Token } from 'marked';
import { manifest } from '../manifest';
import { needsShipped, NOTEBOOKS, shipped, SHIPPED_IDS } from './shipped';

const CONTENTS = 'notebooks/README.md';
const SUMMARY = 'notebooks/99-summary.ipynb';
const READMES = [
  '.',
  'notebooks',
  'exercises',
  'lib',
  'lib/course',
  'lib/course/hub',
  'lib/course/update',
  'lib/kernel',
  'lib/race',
  'lib/site',
].map((directory) => path.join(directory, 'README.md'));
const lessons = manifest.filter(({ kind }) => kind === 'lesson');

describe('the lessons and the manuals', needsShipped(), () => {
  for (const file of [...NOTEBOOKS, ...READMES]) {
    test(`${file}: every internal link leads to a file, and to its heading`, () => {
      for (const { target, anchor, text } of linksIn(file)) {
        assert.ok(target in SHIPPED_IDS || existsSync(target), `there's no ${target}`);
        if (anchor) assert.ok(anchorsIn(target).includes(slug(anchor)), `no ${target}#${anchor}`);
        if (anchor && target.endsWith('.ipynb')) {
          assert.ok(
            jupyterLabAnchorsIn(target).includes(anchor),
            `JupyterLab has no ${target}#${anchor}`,
          );
        }
        const number = /^(?:lesson |exercise )?(\d\d?)$/i.exec(text)?.[1];
        if (number)
          assert.equal(path.basename(target).split('-')[0], number, `"${text}": ${target}`);
      }
    });
  }

  test('the addresses that the present and the released updaters print lead to the upgrade steps', () => {
    const [steps] = /\S+\.md\b/.exec(readFileSync('lib/course/update/update.mjs', 'utf8'))!;
    assert.ok(headingsIn(steps).includes('For learners'), `${steps} has no upgrade steps.`);
    const manual = 'lib/course/README.md';
    const [, section] = /^## After an update\n(.*?)^#/ms.exec(markdownOf(manual))!;
    assert.ok(linksIn(manual, section).some(({ target }) => target === steps));
  });

  test('the contents list the core course and then the optional lessons, and mark the short path', () => {
    const [optional, core] = partition(manifest, 'optional');
    const rows = readFileSync(CONTENTS, 'utf8').match(/^\|.*\.ipynb\).*$/gm)!;
    assert.deepEqual(
      rows.map((row) => {
        const [{ target, text }] = linksIn(CONTENTS, row);
        return { file: target, title: text, shortPath: row.includes('★') };
      }),
      [...core, ...optional].map(({ file, shortPath = false }) => {
        return { file, title: /^# (.*)/.exec(markdownOf(file))![1], shortPath };
      }),
    );
  });

  test("the contents state the short path's total times", () => {
    const starred = manifest.filter(({ shortPath }) => shortPath);
    const stated = /\((\d+) minutes\)\. .* add (\d+) minutes/.exec(readFileSync(CONTENTS, 'utf8'))!;
    assert.deepEqual(stated.slice(1).map(Number), [
      sumBy(starred, 'minutes'),
      sumBy(starred, 'taskMinutes'),
    ]);
  });

  for (const [name, route] of [
    ['the full course', lessons],
    ['the core course', lessons.filter(({ optional }) => !optional)],
    ['the short path', lessons.filter(({ shortPath }) => shortPath)],
  ] as const) {
    test(`links lead through ${name}, from each lesson to the next`, () => {
      const missing = route.slice(0, -1).flatMap(({ file }, i) => {
        const next = route[i + 1].file;
        if (linksIn(file).some(({ target }) => target === next)) return [];
        return `${file} has no link to ${next}. Add the link, and then run \`npm run make -- ${route[i].number}\`.`;
      });
      assert.ok(missing.length === 0, missing.join('\n'));
      assert.equal(route.at(-1)!.file, SUMMARY);
    });
  }

  test('the glossary is alphabetical, and each term occurs in the lesson that it links to', () => {
    const entries = markdownOf(SUMMARY)
      .split('## Glossary')[1]
      .split('\n#')[0]
      .match(/^- .*$/gm)!;
    const terms = entries.map((entry) => entry.match(/\*\*.*?\*\*/g)!.map((term) => slug(term)));
    assert.deepEqual(
      terms,
      terms
        .flat()
        .sort()
        .map((term) => [term]),
    );
    const missing = entries.filter((entry, i) =>
      linksIn(SUMMARY, entry).some(({ target }) => !slug(markdownOf(target)).includes(terms[i][0])),
    );
    assert.deepEqual(missing, []);
  });

  test('every answer of a quiz says whether it is right, and the right one has no favourite place', () => {
    const quiz = /^\*\*[^\n]*\?\*\*\n\n((?:<details>.*?<\/details>\n?)+)/gms;
    const quizzes = NOTEBOOKS.flatMap((file) => [...markdownOf(file).matchAll(quiz)]);
    const places = quizzes.map(([whole, answers]) => {
      const openings = [...answers.matchAll(/<\/summary>\s+(\S+)/g)].map(([, word]) => word);
      assert.deepEqual(
        openings.filter((word) => word !== '**Wrong.**'),
        ['**Right.**'],
        whole,
      );
      return openings.indexOf('**Right.**');
    });
    assert.ok(places.length > 10);
    for (const place of [0, 1, 2]) {
      assert.ok(
        places.filter((each) => each === place).length <= places.length * 0.45,
        `${places}`,
      );
    }
  });
});

test("the front page's pictures and the pages' preview are files that Jupyter serves", () => {
  const pictures = markdownOf('README.md').match(/(?<=\bsrc(set)?=")[^"]+/g)!;
  const [preview] = /(?<=\/HEAD\/)\S+\.png/.exec(readFileSync('lib/site/build/frame.ts', 'utf8'))!;
  for (const file of [...pictures, preview]) {
    assert.ok(existsSync(file), `There is no ${file}.`);
    assert.doesNotMatch(file, /(^|\/)\./, `Jupyter doesn't serve ${file}, because it is hidden.`);
  }
});

// An interactive zsh doesn't recognise comments, so it would pass their words to the command.
for (const file of READMES) {
  test(`${file}: no shell command that a reader may paste has a comment`, () => {
    const comments = shellCommandsIn(file).filter((line) => /(^|[\s;])#/.test(line));
    assert.deepEqual(comments, []);
  });
}

/** Returns the lines of a manual's shell blocks, apart from scripts that begin with `#!` and are saved as files. */
function shellCommandsIn(file: string): string[] {
  return tokensOf(markdownOf(file)).flatMap((token) => {
    if (token.type !== 'code' || token.text.startsWith('#!')) return [];
    const isShell = !token.lang || ['sh', 'bash', 'zsh', 'shell', 'console'].includes(token.lang);
    return isShell ? token.text.split('\n') : [];
  });
}

function markdownOf(file: string): string {
  if (!file.endsWith('.ipynb')) return readFileSync(file, 'utf8');
  const cells: { cell_type: string; source: string[] }[] = JSON.parse(shipped(file)).cells;
  return cells
    .filter((cell) => cell.cell_type === 'markdown')
    .map((cell) => cell.source.join(''))
    .join('\n\n');
}

function tokensOf(markdown: string): Token[] {
  const tokens: Token[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => void tokens.push(token));
  return tokens;
}

/** The links within the course, each target relative to the course's directory. */
function linksIn(file: string, markdown = markdownOf(file)) {
  return tokensOf(markdown).flatMap((token) => {
    if (token.type !== 'link' && token.type !== 'image') return [];
    if (URL.canParse(token.href)) return [];
    const [relative, anchor] = token.href.split('#').map(decodeURIComponent);
    const target = relative ? path.join(path.dirname(file), relative) : file;
    return [{ target, anchor, text: token.text }];
  });
}

/** Returns the text of each heading, without its markup. */
function headingsIn(file: string): string[] {
  const plain = (token: Token): string => {
    if ('tokens' in token && token.tokens) return token.tokens.map(plain).join('');
    return 'text' in token && token.type !== 'html' ? token.text : '';
  };
  return tokensOf(markdownOf(file))
    .filter(({ type }) => type === 'heading')
    .map(plain);
}

/** Returns the anchors that a file has on GitHub and on the pages. */
function anchorsIn(file: string): string[] {
  const slugger = new GithubSlugger();
  return headingsIn(file).map((heading) => slugger.slug(heading));
}

/** JupyterLab only replaces a heading's spaces, so its anchors keep capitals and punctuation. */
function jupyterLabAnchorsIn(file: string): string[] {
  return headingsIn(file).map((heading) => heading.replaceAll(' ', '-'));
}
