// The programs that some tests need and that a machine may lack. If Redis or PostgreSQL is missing,
// many long tests fail instead of being skipped.
import type { Browser } from 'playwright-core';
import { findBrowser, HOW_TO_GET_A_BROWSER } from '../course/setup/browser.mjs';
import { manifest, type ManifestEntry } from '../manifest';
import {
  howToGet,
  isObtainable,
  locateProgram,
  type Program,
  whyRedisIsTooOld,
} from '../real/servers/programs';

/** Options for `test` and `describe`. A reason for a skip says what is missing, and how to get it. */
export interface Needs {
  skip: string | false;
}

const browser = findBrowser();

export const needsBrowser = {
  skip: !browser && `A browser is missing: install one with ${HOW_TO_GET_A_BROWSER}.`,
};

const needsRedis = needsProgram('redis');
/** For a test that runs `race` on Redis. */
export const needsRecentRedis: Needs = { skip: needsRedis.skip || (whyRedisIsTooOld() ?? false) };
export const needsPostgres = needsProgram('postgres');
export const needsEtcd = needsProgram('etcd');
export const needsLibfaketime = needsProgram('libfaketime');
export const needsZooKeeper = needsProgram('zookeeper');

/** Only a slow test may start kube-apiserver, because the test downloads it. */
export const needsKubernetes = {
  skip: needsEtcd.skip || (!isObtainable('kube-apiserver') && howToGet('kube-apiserver')),
};

const NEEDS_OF_PROGRAM: Record<string, Needs> = {
  redis: needsRedis,
  postgres: needsPostgres,
  etcd: needsEtcd,
  'kube-apiserver': needsKubernetes,
  libfaketime: needsLibfaketime,
  zookeeper: needsZooKeeper,
};

/** Returns the options for a test that has all of these needs. */
export function needsAll(...needs: Needs[]): Needs {
  return { skip: needs.map(({ skip }) => skip).find(Boolean) ?? false };
}

/** Returns the options for a test that runs a notebook of the manifest, which is skipped if a server can't start. */
export function needsOfNotebook(file: string): Needs {
  const { programs = [] } = entryOf(file);
  return needsAll(needsToRun(file), ...programs.map((name) => NEEDS_OF_PROGRAM[name]));
}

/** Returns what a notebook needs to reach its end. For the other servers, it has recorded results. */
export function needsToRun(file: string): Needs {
  const { programs = [], simulatesRedisTime } = entryOf(file);
  const required = programs.filter((name) => ['redis', 'postgres'].includes(name));
  const needs = required.map((name) => NEEDS_OF_PROGRAM[name]);
  return needsAll(...needs, ...(simulatesRedisTime ? [needsRecentRedis] : []));
}

function entryOf(file: string): ManifestEntry {
  return manifest.find((entry) => [entry.file, entry.solution].includes(file))!;
}

export async function launchBrowser(): Promise<Browser> {
  const { chromium } = await import('playwright-core');
  return chromium.launch({ executablePath: browser });
}

/** `npm test` downloads what it can before any test starts, so a program that is missing now stays missing. */
function needsProgram(program: Program): Needs {
  return { skip: !locateProgram(program) && howToGet(program) };
}
