import { Store } from '../client/work/store';

/** Stands in for a browser's localStorage. */
export class FakeStorage extends Map<string, string> {
  isFull = false;
  get length() {
    return this.size;
  }
  key = (index: number) => [...this.keys()][index];
  getItem = (key: string) => this.get(key) ?? null;
  removeItem = (key: string) => void this.delete(key);
  setItem(key: string, value: string) {
    if (this.isFull) throw new Error('quota exceeded');
    this.set(key, value);
  }
}

/** Returns the store that one tab has on this storage. */
export const tabOn = (storage: FakeStorage) => new Store(() => storage, 'lease-lab /');
