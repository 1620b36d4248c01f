import { host } from './host';
import type { PriceFile } from './import-file';
import { parsePrices } from './parse-prices';

export const DAYS = ['monday', 'tuesday'] as const;
export type Day = (typeof DAYS)[number];

/** Reads one of store 17's files, anew each time, since a learner may have changed it. */
export function readPriceFile(day: Day): PriceFile {
  if (!DAYS.includes(day)) {
    throw new Error(`There is no price file for ${JSON.stringify(day)}. Use ${DAYS.join(' or ')}.`);
  }
  const path = `data/${day}.csv` as const;
  const prices = parsePrices(host.readFile(path), path);
  return { file: `${day}.csv`, upload: DAYS.indexOf(day) + 1, prices };
}
