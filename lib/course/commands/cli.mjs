#!/usr/bin/env node
// The `lease-lab` command, which other projects get when they install the package.
import { existsSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { command } from './command.mjs';
import { readFile, writeFiles } from '../update/files.mjs';
import { ORIGINAL } from '../update/original.mjs';
import { readSource, rememberSource } from '../update/source.mjs';

const HELP = `lease-lab init DIR   makes your own copy of the course in a new directory
lease-lab demo       prints the five scenarios
lease-lab explore    counts the orderings that lose an update
lease-lab --version`;

const load = createRequire(import.meta.url);
const { LIBRARY_ROOT: PACKAGE } = load('../../dist/root.js');

const [name, ...args] = process.argv.slice(2);
if (name === 'demo') await load('../../dist/course/commands/demo.js').demo(args);
else if (name === 'explore')
  await load('../../dist/course/commands/explore.js').exploreCommand(args);
else await command({ help: HELP, options: { version: 'boolean' }, accepts: 'words', run });

/** @param {{ version?: true }} values @param {string[]} words */
function run({ version }, [subcommand, ...directories]) {
  if (version) return console.log(load(join(PACKAGE, 'package.json')).version);
  if (!subcommand) return console.log(HELP);
  if (subcommand !== 'init') throw new Error(`There is no command ${subcommand}.\n\n${HELP}`);
  if (directories.length !== 1 || !directories[0]) {
    throw new Error(`lease-lab init needs the name of one directory.\n\n${HELP}`);
  }
  init(directories[0]);
}

/** @param {string} directory */
function init(directory) {
  if (readFile(directory) || (existsSync(directory) && readdirSync(directory).length > 0)) {
    throw new Error(`${directory} already exists. Name a directory that is new or empty.`);
  }
  const files = readSource(PACKAGE);
  writeFiles(join(directory, ORIGINAL), files);
  rememberSource(PACKAGE, directory);
  writeFiles(directory, files);
  console.log(`Your course is in ${directory}. Go there, and run: npm start`);
}
