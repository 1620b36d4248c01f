// Leads a search result into a covered explanation, if that is where its excerpt comes from.
import unescape from 'lodash/unescape';
import { EXPLANATION_SUFFIX } from '../course';
import type { Excerpt, Hit } from './section';

/**
 * Returns the address of the explanation that has one of an excerpt's matches, if there is one.
 * A link to the section's heading would leave those words covered.
 */
export function explanationWith(excerpt: Excerpt, hit: Hit): string | undefined {
  const anchorAt = (at: number) => hit.anchors.findLast(({ location }) => location <= at);
  const explanation = matchesIn(excerpt, hit)
    .map(anchorAt)
    .find((anchor) => anchor?.element === 'div' && anchor.id.endsWith(EXPLANATION_SUFFIX));
  return explanation && `${hit.url}#${explanation.id}`;
}

/** Pagefind doesn't say where an excerpt begins, so this looks for its text in the page. */
function matchesIn({ plain_excerpt, locations }: Excerpt, { content }: Hit): number[] {
  const offset = content.indexOf(unescape(plain_excerpt));
  if (offset < 0) return [];
  const start = content.slice(0, offset).split(/\s+/).length - 1;
  const end = start + plain_excerpt.split(/\s+/).length;
  return locations.filter((at) => at >= start && at < end);
}
