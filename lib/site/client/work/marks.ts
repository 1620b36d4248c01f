// Verdicts that outlive a reload. Each counts only for the code that earned it.
import { type Grade, scoreQuestions } from '../../../grade/score';
import type { Exercise } from '../course';
import type { PlainVerdict } from '../worker/messages';
import { Draft, draftKey } from './drafts';
import { fingerprintOf } from './fingerprint';
import type { Store } from './store';

/** Changes with the code of the checks. The bundler fills it in. */
declare const CHECKS_HASH: string;

interface Mark {
  verdict: PlainVerdict;
  fingerprint: string;
  checks: string;
}

export function saveMark(
  store: Store,
  id: string,
  fingerprint: string,
  verdict: PlainVerdict,
): void {
  store.set(`mark:${id}`, { verdict, fingerprint, checks: CHECKS_HASH } satisfies Mark);
}

export function savedVerdict(
  store: Store,
  id: string,
  fingerprint: string,
): PlainVerdict | undefined {
  const mark = store.get<Mark>(`mark:${id}`);
  return mark?.fingerprint === fingerprint && mark.checks === CHECKS_HASH
    ? mark.verdict
    : undefined;
}

export function gradeOf(store: Store, exercise: Exercise): Grade {
  const sources = sourcesOf(store, exercise);
  const originals = exercise.cells.map(({ source }) => source);
  return scoreQuestions(exercise.questions, ({ id }) => {
    const check = exercise.cells.findIndex(({ question }) => question === id);
    const fingerprint = fingerprintOf(check, sources);
    const isUntouched = fingerprint === fingerprintOf(check, originals);
    const saved = savedVerdict(store, id, fingerprint);
    return { result: saved?.result ?? (isUntouched ? 'not attempted' : 'not checked') };
  });
}

/** The exercise's code, with the reader's changes. */
export function sourcesOf(store: Store, { name, cells }: Exercise): string[] {
  return cells.map(({ id, source }) => new Draft(store, draftKey(name, id), source).text);
}
