// Finds the browser that the tests drive. `doctor` reports it too, without any compiled tests.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export const HOW_TO_GET_A_BROWSER = '`sudo apt install chromium` or `brew install google-chrome`';

/** The headless shell comes first, because it opens a page with a third of the full browser's work. */
const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'google-chrome',
  'chromium-browser',
  'Google Chrome',
];

/** Returns the path of Chromium or Chrome, if either is installed. @returns {string | undefined} */
export function findBrowser() {
  const directories = [
    ...(process.env.PATH ?? '').split(delimiter),
    '/Applications/Google Chrome.app/Contents/MacOS',
  ];
  return NAMES.flatMap((name) => directories.map((directory) => join(directory, name))).find(
    existsSync,
  );
}
