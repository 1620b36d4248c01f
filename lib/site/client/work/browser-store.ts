import { root } from '../site';
import { Store } from './store';

/** Holds the reader's drafts, verdicts and progress for this site. */
export const store = new Store(() => localStorage, `lease-lab ${root.pathname}`);

addEventListener('storage', () => store.notify());
// A page that comes back from the browser's back-forward cache has missed those events.
addEventListener('pageshow', () => store.notify());
