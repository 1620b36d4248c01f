// Chooses the section of a page to which a search result leads.
import orderBy from 'lodash/orderBy';

/** What Pagefind reports about the matches in a page, or in one of its sections. */
export interface Excerpt {
  url: string;
  /** Escaped HTML with `<mark>`s. */
  excerpt: string;
  /** The same HTML without the `<mark>`s. */
  plain_excerpt: string;
  /** The positions of the matching words in the page's content. */
  locations: number[];
}

/** A page that Pagefind has found. */
export interface Hit extends Excerpt {
  content: string;
  meta: { title: string };
  /** The elements that have an id, in page order, each with the position of its first word. */
  anchors: { element: string; id: string; location: number }[];
  /** The matches under each heading. There are none if only the page's metadata matches. */
  sub_results: Section[];
}

interface Section extends Excerpt {
  title: string;
}

/** Words that begin with the same letters count as forms of one word, as "expires" and "expired" do. */
const STEM_LETTERS = 4;

/**
 * Returns the section that has the most of the keywords. Of several, it prefers the first whose
 * heading names the most keywords, which may be the page's title, or else the one with most matches.
 */
export function bestSection(hit: Hit, keywords: string[]): Excerpt {
  const content = hit.content.split(/\s+/);
  const keywordsIn = (text: string): number => countKeywords(text, keywords);
  const ranks = [
    ({ locations }: Section) => keywordsIn(locations.map((at) => content[at]).join(' ')),
    ({ title }: Section) => keywordsIn(title),
    ({ title, locations }: Section) => (keywordsIn(title) > 0 ? 0 : locations.length),
  ];
  return orderBy(hit.sub_results, ranks, ['desc', 'desc', 'desc'])[0] ?? hit;
}

/** Returns how many of the keywords a text has, in any form. */
export function countKeywords(text: string, keywords: string[]): number {
  const words = wordsOf(text);
  const stems = keywords.map((keyword) => wordsOf(keyword)[0].slice(0, STEM_LETTERS));
  return stems.filter((stem) => words.some((word) => word.startsWith(stem))).length;
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
