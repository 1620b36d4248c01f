import { host } from './host';
import type { PriceFile } from './import-file';
import { parsePrices } from './parse-prices';

/** The days for which there is a price file, in the order of upload. */
export const DAYS = ['monday', 'tuesday'] as const;
export type Day = (typeof DAYS)[number];

/** Returns one of store 17's price files. It is read on every call, because a learner may have edited it. */
export function readPriceFile(day: Day): PriceFile {
  if (!DAYS.includes(day)) {
    throw new Error(`There is no price file for ${JSON.stringify(day)}. Use ${DAYS.join(' or ')}.`);
  }
  const path = `data/${day}.csv` as const;
  const prices = parsePrices(host.readFile(path), path);
  return { file: `${day}.csv`, upload: DAYS.indexOf(day) + 1, prices };
}
