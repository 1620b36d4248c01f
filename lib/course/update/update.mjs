// The steps of `npm run update`. An interrupted update can be finished by running it again, because each
// file is replaced atomically, merging a second time changes nothing, and the new release is recorded last.
import { cpSync, existsSync, lstatSync, renameSync, rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { releasesOfClone } from './clone.mjs';
import { readFile, STATE } from './files.mjs';
import { isWritable, SHARED_RELEASE } from './installation.mjs';
import { redoLineMerges } from './line-merges.mjs';
import { applyChanges, BACKUP, mergeCourse } from './merge-files.mjs';
import { backedUpVersion, replacedVersion } from './old-version.mjs';
import { isClone, keepOriginal, releasesOfCopy } from './original.mjs';
import { rescue } from './rescue.mjs';
import { rememberSource, resolveSource, savedSource } from './source.mjs';

/**
 * @typedef {object} Releases
 * @property {import('./files.mjs').Files} base The release that the learner started from.
 * @property {import('./files.mjs').Files} theirs The newer release.
 * @property {string} source The URL or the path from which the newer release came.
 * @property {() => void} record Makes the newer release the base of the next update.
 */

const HELP = `npm run update              brings in the newer course, and keeps your answers and changes
npm run update -- SOURCE    takes it from a git URL (URL#branch), now and from now on;
                            outside a clone, also from a directory or an npm tarball
npm run update -- --rescue  only repairs what \`git pull\` or nbgitpuller left behind

Save your notebooks first. Each file that changes is copied to ${STATE}/backups.`;

// On a JupyterHub, the learner doesn't start JupyterLab, and can only reload the notebooks.
const RELOAD =
  'If a notebook is open in JupyterLab, restart its kernel. If its tab still shows the old version, choose File > Reload Notebook from Disk before you edit it.';
const SHARE = 'To give the new library to all users, run `sudo npm run share` as you did before.';
const RESTART = 'If you started JupyterLab with `npm start`, stop it and run that command again.';
const AFTER_AN_UPDATE =
  "An update can't fix code that you copied from the course, such as a lock recipe, so read lib/course/update/README.md to see what else you may need to do.";

/**
 * Runs `npm run update` with these arguments. Throws an error whose message is meant for the
 * learner.
 *
 * @param {string[]} args
 */
export function update(args) {
  const { values, positionals } = parseArgs({
    args,
    options: { rescue: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } },
    allowPositionals: true,
  });
  if (values.help) return console.log(HELP);
  if (positionals.length > 1) throw new Error(`Name one source at most.\n\n${HELP}`);
  if (!existsSync('lib/course/run.mjs')) throw new Error("Run this in your course's directory.");
  // Without this, the user would get git's advice about ownership, or an error halfway through.
  if (!isWritable('.')) {
    throw new Error(
      "You can't write to this course's directory, so it can't be updated. If it is the shared installation, run the command with sudo.",
    );
  }
  try {
    // The repairs need only the history, so they come first, in case the source can't be reached.
    if (isClone()) {
      rescue();
      redoLineMerges();
    }
    if (!values.rescue) updateFrom(positionals[0]);
  } finally {
    if (existsSync(BACKUP)) {
      if (!isSharedInstallation()) console.log(RELOAD);
      console.log(`The previous versions of the changed files are in ${BACKUP}.`);
    }
  }
}

/** A student's copy has the same file, but only through a link. */
function isSharedInstallation() {
  return existsSync(SHARED_RELEASE) && !lstatSync('lib/dist').isSymbolicLink();
}

/** @param {string | undefined} named */
function updateFrom(named) {
  const source = named ? resolveSource(named, process.env.INIT_CWD ?? '.') : savedSource();
  keepOriginal(); // This comes first, because a course that has the copy doesn't count as a clone.
  const releases = isClone() ? releasesOfClone(source) : releasesOfCopy(source);
  const { base, theirs, record } = releases;
  if (!theirs.has('lib/course/update/main.mjs')) {
    throw new Error(
      `${source ?? 'The remote'} has no Lease Lab course, or one that is too old to update from. Name another source.`,
    );
  }
  const changes = mergeCourse(base, readFile, theirs);
  if (named && source) rememberSource(source);
  withCopyOfUpdater(() => {
    applyChanges(changes);
    record();
  });
  // The repairs may have made all the changes already, in which case they have also made backups.
  if (changes.length === 0 && !existsSync(BACKUP)) reportUpToDate(releases.source);
  else reportUpdated(replacedVersion(base, theirs));
}

/** @param {string} source */
function reportUpToDate(source) {
  console.log(`The course is up to date.\n${describeSource(source)}`);
  const oldVersion = backedUpVersion();
  if (oldVersion) console.log(`According to the backups, your old version was ${oldVersion}.`);
}

/** @param {string | undefined} oldVersion */
function reportUpdated(oldVersion) {
  const version = oldVersion ? ` Your old version was ${oldVersion}.` : '';
  const nextStep = isSharedInstallation() ? SHARE : RESTART;
  console.log(`The course is updated.${version} ${nextStep}\n${AFTER_AN_UPDATE}`);
}

/**
 * In a copy that was made from a template, the upstream is the learner's own repository, which never
 * has anything newer.
 *
 * @param {string} source
 */
function describeSource(source) {
  const withoutLogin = source.replace(/\/\/\S*@/, '//');
  return `It was compared with ${withoutLogin}. If that is your own copy, update from the original repository: npm run update -- URL`;
}

/**
 * Calls `work` while a complete copy of the updater exists. The copy is removed only if `work`
 * succeeds, so that main.mjs can use it to finish an interrupted update.
 *
 * @param {() => void} work
 */
function withCopyOfUpdater(work) {
  const [copy, partial] = [`${STATE}/updating`, `${STATE}/updating.partial`];
  rmSync(partial, { recursive: true, force: true });
  if (!existsSync(copy)) {
    cpSync(import.meta.dirname, partial, { recursive: true });
    renameSync(partial, copy);
  }
  work();
  renameSync(copy, partial);
  rmSync(partial, { recursive: true });
}
