import GithubSlugger from 'github-slugger';
import escape from 'lodash/escape';
import { Marked } from 'marked';
import { type DefaultTreeAdapterTypes as Tree, parseFragment, serialize } from 'parse5';
import { typeset } from '../client/draw/typeset';
import { highlightedHtml } from '../client/editor/highlight';
import { inlineImage, type Links } from './links';

const marked = new Marked({
  renderer: {
    code({ text, lang = '' }) {
      const isScript = /^(ts|js|typescript|javascript)$/.test(lang);
      return `<pre><code>${isScript ? highlightedHtml(text, false) : escape(text)}</code></pre>\n`;
    },
  },
});

/** Renders the Markdown of one file. */
export class Markdown {
  private readonly slugger = new GithubSlugger();

  constructor(
    private readonly file: string,
    private readonly links: Links,
  ) {}

  /**
   * Returns the HTML for some Markdown. It is parsed and serialised again, so that a tag which is
   * left open ends with its cell.
   */
  render(source: string): string {
    const fragment = parseFragment(marked.parse(source, { async: false }));
    for (const element of elementsOf(fragment)) {
      this.resolveAddresses(element);
      if (/^h[1-6]$/.test(element.tagName)) this.addAnchor(element);
      if (/^(pre|code)$/.test(element.tagName))
        element.attrs.push({ name: 'translate', value: 'no' });
      if (element.tagName === 'table') markProseTable(element);
      if (element.tagName === 'details') markFold(element);
    }
    // In a phrase such as "A adds 50", which introduces a client, the letter gets the client's
    // colour.
    return typeset(serialize(fragment)).replace(
      /\b([A-C])(?= adds \d)(?![^<]*>)/g,
      '<b class="$1">$1</b>',
    );
  }

  private resolveAddresses(element: Tree.Element): void {
    element.attrs = element.attrs.flatMap((attribute) => {
      let value: string | undefined = attribute.value;
      if (attribute.name === 'href') value = this.links.resolve(value, this.file);
      else if (/^src(set)?$/.test(attribute.name)) value = inlineImage(value, this.file);
      return value === undefined ? [] : { ...attribute, value };
    });
  }

  private addAnchor(heading: Tree.Element): void {
    const id = this.slugger.slug(textOf(heading).trim());
    heading.attrs.push({ name: 'id', value: id });
    if (heading.tagName === 'h1') return;
    const link = `<a class="anchor" href="#${id}" aria-label="Link to this section"></a>`;
    heading.childNodes.push(...parseFragment(link).childNodes);
  }
}

/**
 * A fold such as "Show our answer" isn't one of a question's options. Its code is left out of the
 * search, because an excerpt would give the answer away.
 */
function markFold(details: Tree.Element): void {
  const inside = elementsOf(details);
  const summary = inside.find(({ tagName }) => tagName === 'summary');
  const isOption = summary && !textOf(summary).trim().startsWith('Show ');
  details.attrs.push({ name: 'class', value: isOption ? 'option' : 'more' });
  for (const code of inside.filter(({ tagName }) => tagName === 'pre')) {
    code.attrs.push({ name: 'data-pagefind-ignore', value: '' });
  }
}

/** A table with a longer cell than this holds sentences, which need the whole width of a phone. */
const MAX_SHORT_CELL = 40;

/** Lets the style sheet show each row as a block, in which the column headings label the cells. */
function markProseTable(table: Tree.Element): void {
  const [headings = [], ...rows] = elementsOf(table)
    .filter(({ tagName }) => tagName === 'tr')
    .map(({ childNodes }) => childNodes.filter((node) => 'tagName' in node));
  const hasHeadings = headings.every(({ tagName }) => tagName === 'th');
  if (!hasHeadings || rows.flat().every((cell) => textOf(cell).length <= MAX_SHORT_CELL)) return;
  table.attrs.push({ name: 'class', value: 'prose' });
  for (const row of rows) {
    for (const [column, cell] of row.slice(0, headings.length).entries()) {
      cell.attrs.push({ name: 'data-label', value: textOf(headings[column]) });
    }
  }
}

/** Closes the tags that are left open, and drops those that close nothing. */
export const balanced = (html: string): string => serialize(parseFragment(html));

function elementsOf({ childNodes }: Tree.ParentNode): Tree.Element[] {
  return childNodes.flatMap((node) => ('tagName' in node ? [node, ...elementsOf(node)] : []));
}

function textOf(node: Tree.ChildNode): string {
  if ('childNodes' in node) return node.childNodes.map(textOf).join('');
  return 'value' in node ? node.value : '';
}
