// The programs that some tests need and the course doesn't install.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Browser } from 'playwright-core';
import { findBrowser, HOW_TO_GET_A_BROWSER } from '../course/setup/browser.mjs';

const browser = findBrowser();

/** Options for `test` and `describe`. */
export const needsBrowser = {
  skip: !browser && `needs a browser: ${HOW_TO_GET_A_BROWSER}`,
};

export const needsZooKeeper = {
  skip:
    !(find(['zookeeper.jar'], '/usr/share/java') && find(['java'])) &&
    'needs ZooKeeper: `sudo apt install zookeeper`',
};

export async function launchBrowser(): Promise<Browser> {
  const { chromium } = await import('playwright-core');
  return chromium.launch({ executablePath: browser });
}

function find(names: string[], ...alsoIn: string[]): string | undefined {
  const directories = [...(process.env.PATH ?? '').split(delimiter), ...alsoIn];
  return names.flatMap((name) => directories.map((each) => join(each, name))).find(existsSync);
}
