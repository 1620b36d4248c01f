// Pages for the READMEs and source files that other pages link to, including their released addresses.
import { readFileSync } from 'node:fs';
import escape from 'lodash/escape';
import { decodeText } from '../../grade/runner/read-notebook';
import { highlightedHtml } from '../client/editor/highlight';
import type { Page } from './frame';
import { type Links, pagePath } from './links';
import { Markdown } from './markdown';

/** The released path of each file that has moved since it got a page. */
const RELEASED_PATHS: Record<string, string | undefined> = {
  'lib/explore/field.unit.test.ts': 'lib/sim/field.unit.test.ts',
};

/** For each README, the released anchor of each heading that has been renamed, by its present anchor. */
const RELEASED_ANCHORS: Record<string, Record<string, string> | undefined> = {
  'exercises/README.md': {
    submissions: 'what-you-can-hand-to-it',
    'what-you-have-to-judge-yourself': 'whats-judged-by-hand',
  },
  'lib/course/README.md': { 'the-prototype': 'the-first-release' },
  'lib/race/README.md': { tutorial: 'find-a-race-fix-it-keep-the-test' },
  'notebooks/README.md': {
    'leases-and-their-limits': 'how-a-lock-fails',
    'protecting-the-resource': 'what-holds',
    'real-lock-services': 'locks-you-can-install',
    'designing-your-own-system': 'your-own-system',
  },
};

/** Yields a page for each file that has been linked to, including the files that these pages link to. */
export function* documentPages(links: Links): Generator<Page> {
  // Rendering a README adds files to the set, and the loop visits those too.
  for (const file of links.documents) {
    const page = { title: file, label: escape(file), body: `<main>${htmlOf(file, links)}</main>` };
    for (const path of [file, RELEASED_PATHS[file]])
      if (path) yield { ...page, path: pagePath(path) };
  }
}

function htmlOf(file: string, links: Links): string {
  const text = decodeText(readFileSync(file));
  if (!file.endsWith('.md')) {
    const code = file.endsWith('.ts') ? highlightedHtml(text, false) : escape(text);
    return `<h1>${escape(file.split('/').at(-1))}</h1><pre>\n${code}</pre>`;
  }
  const released = new Map(Object.entries(RELEASED_ANCHORS[file] ?? {}));
  return new Markdown(file, links)
    .render(text)
    .replace(/<h\d id="([^"]+)">/g, (tag, id: string) =>
      released.has(id) ? `${tag}<span id="${released.get(id)}"></span>` : tag,
    );
}
