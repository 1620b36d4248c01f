import { element, find, root } from '../site';
import { explanationWith } from '../search/explanation';
import { findPages, MAX_HITS, type Pagefind } from '../search/find-pages';
import { bestSection, type Hit } from '../search/section';

const LOAD_FAILURE = 'The search could not be loaded. Make sure that you are online, and reload.';

/** Makes the search box show the matching pages as the reader types. */
export function connectSearch(): void {
  const input = find('#search') as HTMLInputElement;
  const update = async () => {
    const query = input.value;
    const shown = query.trim() ? await search(query.trim()).catch(() => [LOAD_FAILURE]) : [];
    if (input.value === query) find('.hits').replaceChildren(...shown);
  };
  input.oninput = update;
  // The Back button restores the query after `pageshow`, and fires no `input` event.
  addEventListener('pageshow', () => setTimeout(update));
}

async function search(query: string): Promise<(Node | string)[]> {
  const pagefind: Pagefind = await import(new URL('pagefind/pagefind.js', root).href);
  const { results, keywords, parts } = await findPages(pagefind, query);
  if (results.length === 0) return [`No lesson or exercise contains “${query}”.`];
  const hits = await Promise.all(results.slice(0, MAX_HITS).map((result) => result.data()));
  const shown: (Node | string)[] = hits.map((hit) => drawHit(hit, keywords));
  if (parts) {
    const quoted = parts.map((part) => `“${part}”`).join(' or ');
    shown.unshift(
      element('p', {}, `No page has all of these words. The following pages contain ${quoted}.`),
    );
  }
  if (results.length > MAX_HITS) {
    shown.push(`These are the best ${MAX_HITS} of the ${results.length} pages that match.`);
  }
  return shown;
}

function drawHit(hit: Hit, keywords: string[]): HTMLElement {
  const best = bestSection(hit, keywords);
  const excerpt = element('span', { innerHTML: best.excerpt });
  const href = explanationWith(best, hit) ?? best.url;
  return element('p', {}, element('a', { href }, hit.meta.title), excerpt);
}
