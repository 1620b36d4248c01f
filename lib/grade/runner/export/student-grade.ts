// Combines the grades of one student's notebooks into one result for each exercise.
import maxBy from 'lodash/maxBy';
import sumBy from 'lodash/sumBy';
import uniq from 'lodash/uniq';
import { basename } from 'node:path';
import type { ManifestEntry } from '../../../manifest';
import { EXERCISES, questionsOf } from '../cells';
import type { Findings, Found } from '../find/find-submissions';
import type { Row } from '../run/grade-class';
import type { NotebookGrade } from '../run/notebook';
import { type Upload, uploadIn } from '../find/platform-names';
import { isAttempted } from './report';
import { NOT_AN_EXERCISE } from '../find/submission';

/** The row of each notebook that was graded. Notebooks of exercises that weren't set have none. */
export type Rows = Map<Found, Row>;

/** A student's result for one exercise. */
export interface ExerciseResult {
  exercise: ManifestEntry;
  status: 'graded' | 'untouched' | 'missing' | 'not graded';
  /** It is present only if the status is `graded`. */
  grade?: NotebookGrade;
  /** Sentences that explain why there is no grade, or which notebook the grade is from. */
  notes: string[];
}

export interface StudentGrade {
  results: ExerciseResult[];
  points: number;
  /** The points possible in all the exercises that were set, whether or not they were handed in. */
  of: number;
  /** The notes of all results, and those about files that belong to no exercise. */
  notes: string[];
  /** Whether a person has to look at the submission, because some or all of it has no grade. */
  hasError: boolean;
}

/**
 * Returns the exercises that appear to have been set. Those are the ones that somebody has worked
 * on, because every clone also contains the later exercises.
 */
export function exercisesSetIn(rows: Rows): ManifestEntry[] {
  const all = [...rows.keys()];
  const present = EXERCISES.filter((exercise) => candidatesFor(exercise, all, rows).length > 0);
  const begun = present.filter((exercise) => candidatesFor(exercise, all, rows).some(isWorkedOn));
  return [begun, present].find(({ length }) => length > 0) ?? EXERCISES;
}

/** Returns a student's results for the exercises that were set. */
export function gradeStudent(work: Findings, rows: Rows, exercises: ManifestEntry[]): StudentGrade {
  const results = exercises.map((each) => resultFor(each, work, rows));
  const missing = results.filter(({ status }) => status === 'missing');
  // A home directory also contains notebooks that have nothing to do with this course.
  const unreadable = work.found.flatMap((each) =>
    'error' in each && each.error !== NOT_AN_EXERCISE ? each : [],
  );
  // Only its name can show that an unreadable file is an exercise that wasn't set.
  const notSet = EXERCISES.filter((each) => !exercises.includes(each));
  const mayCount = ({ notebook }: Found): boolean =>
    !notSet.some(({ file }) => basename(notebook).includes(basename(file, '.ipynb')));
  // The note on a file that can't be graded already says why its exercise is missing.
  const isExplained = unreadable.filter(mayCount).length >= missing.length;
  for (const result of isExplained ? missing : []) result.notes = unreadable.map(cannotBeGraded);
  return {
    results,
    points: sumBy(results, ({ grade }) => grade?.points ?? 0),
    of: sumBy(exercises.flatMap(questionsOf), 'points'),
    notes: uniq([
      ...unreadable.map(cannotBeGraded),
      ...results.flatMap(({ notes }) => notes),
      ...(missing.length > 0 ? describeUnused(work, rows) : []),
    ]),
    hasError:
      unreadable.some(mayCount) ||
      missing.length === results.length ||
      results.some(({ status }) => status === 'not graded'),
  };
}

/** Returns the rows of the notebooks that contain an exercise, reduced to its questions. */
function candidatesFor(exercise: ManifestEntry, found: Found[], rows: Rows): Row[] {
  const belongs = ({ id }: { id: string }): boolean => id.startsWith(`${exercise.number}.`);
  return found.flatMap((each) => {
    const row = rows.get(each);
    if (!row || 'error' in each || !each.exercises.includes(exercise)) return [];
    if ('error' in row) return row;
    const questions = row.questions.filter(belongs);
    const totals = { points: sumBy(questions, 'points'), of: sumBy(questions, 'of') };
    return { ...row, ...totals, questions, writtenAnswers: row.writtenAnswers?.filter(belongs) };
  });
}

function isWorkedOn(row: Row): boolean {
  return 'error' in row || isAttempted(row) || !!row.writtenAnswers?.some(({ text }) => text);
}

function resultFor(exercise: ManifestEntry, work: Findings, rows: Rows): ExerciseResult {
  const candidates = candidatesFor(exercise, work.found, rows);
  const title = `Exercise ${exercise.number}`;
  if (candidates.length === 0) {
    return { exercise, status: 'missing', notes: [`${title} wasn't found.`] };
  }
  const begun = candidates.filter(isWorkedOn);
  if (begun.length === 0) {
    return { exercise, status: 'untouched', notes: [`${title} hasn't been attempted.`] };
  }
  const chosen = choose(exercise, begun);
  const others = begun
    .filter((row) => row !== chosen)
    .map((row) => `${row.notebook} (${pointsOf(row)})`);
  if (!chosen) {
    const note = `${title} has no grade, because it is in several notebooks: ${others.join(', ')}. Keep only the notebook that should count.`;
    return { exercise, status: 'not graded', notes: [note] };
  }
  const notes = [];
  if (others.length > 0) {
    notes.push(`${title} is taken from ${chosen.notebook}, and not from ${others.join(', ')}.`);
  }
  const later = fileOfLaterAttempt(chosen, work);
  if (later) {
    notes.push(
      `${title} is taken from ${chosen.notebook}, because the latest attempt has no answers to it: ${later}.`,
    );
  }
  if ('error' in chosen) {
    return { exercise, status: 'not graded', notes: [...notes, cannotBeGraded(chosen)] };
  }
  if (chosen.warning) notes.push(`Warning about ${chosen.notebook}: ${chosen.warning}.`);
  return { exercise, status: 'graded', grade: chosen, notes };
}

/**
 * Returns the notebook that counts: the latest attempt, and within it the file that the student's
 * own grade reads. It never prefers more points, because the notebooks might be two students'.
 */
function choose({ file }: ManifestEntry, rows: Row[]): Row | undefined {
  const times = rows.map(({ notebook }) => attemptOf(notebook)?.time);
  const latestTime = Math.max(...times.map((time) => time ?? 0));
  const latest = times.includes(undefined) ? rows : rows.filter((_, i) => times[i] === latestTime);
  const originals = latest.filter(({ notebook }) => `/${notebook}`.endsWith(`/${file}`));
  const best = originals.length > 0 ? originals : latest;
  if (new Set(best.map(pointsOf)).size > 1) return undefined;
  // The points are the same, so the choice only has to keep a warning from being lost.
  return best.find(({ warning }) => warning) ?? best[0];
}

function attemptOf(label: string): Upload | undefined {
  const uploads = label.split('/').map(uploadIn);
  return uploads.find((upload) => upload?.time);
}

/** Returns a file from the student's latest attempt at the row's assignment, if the row is older. */
function fileOfLaterAttempt(row: Row, { found, leftOut }: Findings): string | undefined {
  const own = attemptOf(row.notebook);
  // Blackboard's receipt sorts before the attempt's files, so the reversal prefers those.
  const labels = [...leftOut.map(({ label }) => label), ...found.map(({ notebook }) => notebook)];
  const later = labels.reverse().filter((label) => {
    const other = attemptOf(label);
    return own && other?.owner === own.owner && other.time! > own.time!;
  });
  return maxBy(later, (label) => attemptOf(label)!.time);
}

function pointsOf(row: Row): string {
  return 'error' in row ? 'not graded' : `${row.points} of ${row.of}`;
}

function cannotBeGraded({ notebook, error }: { notebook: string; error: string }): string {
  return `${notebook} can't be graded: ${error}.`;
}

const MAX_UNUSED_FILES = 3;

/** Names the files that the student may have handed in instead of a missing exercise. */
function describeUnused({ found, leftOut }: Findings, rows: Rows): string[] {
  const unused = [
    ...found.flatMap((each) => {
      if (!('error' in each)) {
        const numbers = each.exercises.map(({ number }) => number).join(' and ');
        return rows.has(each) ? [] : { label: each.notebook, reason: `it is exercise ${numbers}` };
      }
      return each.error === NOT_AN_EXERCISE ? { label: each.notebook, reason: each.error } : [];
    }),
    ...leftOut.filter(({ label }) => !basename(label).startsWith('.')),
  ].map(({ label, reason }) => `${label} was left out (${reason}).`);
  if (unused.length <= MAX_UNUSED_FILES) return unused;
  return [...unused.slice(0, MAX_UNUSED_FILES), `In all, ${unused.length} files were left out.`];
}
