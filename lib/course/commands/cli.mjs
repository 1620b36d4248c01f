#!/usr/bin/env node
// The package's command.
import { existsSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { runCommand } from './command.mjs';
import { readFile, writeFiles } from '../update/files.mjs';
import { ORIGINAL } from '../update/original.mjs';
import { readSource, rememberSource } from '../update/source.mjs';

const HELP = `lease-lab init DIR   makes your own copy of the course in a new directory
lease-lab demo       prints the five scenarios
lease-lab explore    counts the orderings that lose an update
lease-lab --version`;

const PACKAGE = resolve(import.meta.dirname, '../../..');
const load = createRequire(join(PACKAGE, 'package.json'));

await runCommand(() => {
  const [command = '--help', ...args] = process.argv.slice(2);
  if (command === 'demo') return load('./lib/dist/course/commands/demo.js').demo(args);
  if (command === 'explore')
    return load('./lib/dist/course/commands/explore.js').exploreCommand(args);
  if (command === '--version') return console.log(load('./package.json').version);
  if ([command, ...args].some((arg) => arg === '--help' || arg === '-h')) return console.log(HELP);
  if (command !== 'init') throw new Error(`There's no command ${command}.\n\n${HELP}`);
  if (args.length !== 1 || !/^[^-]/.test(args[0]))
    throw new Error(`Name one directory.\n\n${HELP}`);
  init(args[0]);
});

/** @param {string} directory */
function init(directory) {
  if (readFile(directory) || (existsSync(directory) && readdirSync(directory).length > 0)) {
    throw new Error(`${directory} exists already. Name a directory that's new or empty.`);
  }
  const files = readSource(PACKAGE);
  writeFiles(join(directory, ORIGINAL), files);
  rememberSource(PACKAGE, directory);
  writeFiles(directory, files);
  console.log(`Your course is in ${directory}. Go there, and run: npm start`);
}
