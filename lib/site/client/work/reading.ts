// Records which lessons have been read to the end, and where the reader left off.
import { find, findAll } from '../site';
import { store } from './browser-store';

interface Bookmark {
  notebook: string;
  /** The id of a heading. */
  anchor: string;
}

/** Returns the page and heading at which the reader left off, or {} if there is none. */
export const bookmark = (): Partial<Bookmark> => store.get<Bookmark>('bookmark') ?? {};
/** Returns whether the reader has reached the end of a notebook's page. */
export const hasRead = (notebook: string): boolean => Boolean(store.get(`read:${notebook}`));

/** Moves the bookmark as the reader scrolls, and marks the page as read when its end, or that of its core, is visible. */
export function trackReading(notebook: string): void {
  const headings = findAll('main h2[id]');
  const setBookmark = () => {
    const passed = headings.findLast((each) => each.getBoundingClientRect().top < innerHeight / 2);
    const anchor = passed?.id ?? '';
    const saved = bookmark();
    if (saved.notebook !== notebook || saved.anchor !== anchor) {
      store.set('bookmark', { notebook, anchor });
    }
  };
  setBookmark();
  addEventListener('scroll', setBookmark, { passive: true });

  const observer = new IntersectionObserver((entries) => {
    if (entries.some((each) => each.isIntersecting)) store.set(`read:${notebook}`, {});
  });
  const parts = findAll('main > p:not(.aside), main > h2');
  const further = parts.findIndex(({ id }) => id.startsWith('going-further'));
  const closing = (further < 0 ? parts : parts.slice(0, further)).slice(-1);
  for (const end of [...closing, find('body > nav')]) observer.observe(end);
}
