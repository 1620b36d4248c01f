import sortBy from 'lodash/sortBy';
import type { NotebookGrade } from './notebook';
import { isAttempted } from './report';

interface Tally {
  question: string;
  failed: number;
  'not attempted': number;
  passed: number;
}

/** Counts the results of a class, question by question. */
export class MostMissed {
  private readonly tallies = new Map<string, Tally>();

  /** Untouched exercises don't count: every clone has those that haven't been set yet. */
  add(grade: NotebookGrade): void {
    if (!isAttempted(grade)) return;
    for (const { id, title, result } of grade.questions) {
      const tally = this.tallies.get(id) ?? {
        question: `${id} ${title}`,
        failed: 0,
        'not attempted': 0,
        passed: 0,
      };
      tally[result] += 1;
      this.tallies.set(id, tally);
    }
  }

  top(count: number): Tally[] {
    const misses = (tally: Tally): number => tally.failed + tally['not attempted'];
    const missed = [...this.tallies.values()].filter((tally) => misses(tally) > 0);
    return sortBy(missed, [(tally) => -misses(tally), 'question']).slice(0, count);
  }
}
