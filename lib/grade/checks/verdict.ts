import { quiet, Shown, stack } from '../../show/shown';
import { scoreQuestion } from '../score';
import { htmlOf, plainText } from './message';
import type { Question, Verdict } from './question';

/** What an answer has earned, as data that JSON can hold. */
export interface Mark {
  id: string;
  title: string;
  result: Verdict['result'];
  points: number;
  of: number;
  message: string;
}

/** What `check` returns: a verdict that draws itself. */
export class Checked extends Shown {
  constructor(
    { html, text }: Shown,
    readonly verdict: Mark,
  ) {
    super(html, text);
  }
}

export const HEADS: Record<Verdict['result'], string> = {
  passed: '✓ **Right.**',
  failed: '✗ **Not yet.**',
  'not attempted': '○ **Not attempted.**',
};

/** A verdict as a cell shows it, with the question's hints folded below it. */
export function showVerdict(question: Question, verdict: Verdict): Checked {
  const { result, message, shows } = verdict;
  const parts = [prose(`${HEADS[result]} ${message}`)];
  if (shows) parts.push(shows);
  if (result !== 'passed') parts.push(folded(question.hints));
  return new Checked(stack(...parts), scoreQuestion(question, { result, message }));
}

/** Each hint opens the way to the next. */
function folded([hint, ...others]: string[], summary = 'Hint'): Shown {
  const more = others.length > 0 ? folded(others, 'Another hint').html : '';
  // Unlike the folded answers in lessons: no lines and circles.
  const html =
    `<details style="border:0;margin-top:8px">` +
    `<summary style="cursor:pointer;list-style:revert">${quiet(summary)}</summary>` +
    `<div style="margin-left:18px">${prose(hint).html}${more}</div></details>`;
  return new Shown(html, '');
}

/** A paragraph with `code` and **bold** as in Markdown. */
export function prose(text: string): Shown {
  return new Shown(`<p>${htmlOf(text)}</p>`, plainText(text));
}
