// Finds the browser that the tests drive. `doctor` reports it too, without any compiled tests.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export const HOW_TO_GET_A_BROWSER = '`sudo apt install chromium` or `brew install google-chrome`';

/** Returns the path of Chromium or Chrome, if either is installed. @returns {string | undefined} */
export function findBrowser() {
  const directories = [
    ...(process.env.PATH ?? '').split(delimiter),
    '/Applications/Google Chrome.app/Contents/MacOS',
  ];
  return ['chromium', 'google-chrome', 'chromium-browser', 'Google Chrome']
    .flatMap((name) => directories.map((directory) => join(directory, name)))
    .find(existsSync);
}
