import uniq from 'lodash/uniq';
import { withVerdict } from '../../show/record';
import { COLOURS, quiet, Shown, stack } from '../../show/shown';
import { scoreQuestion } from '../score';
import { htmlOf, plainText } from './message';
import type { HintedVerdict, Question, Verdict } from './question';

/** The result of a check and the points that it earned, as plain data. */
export interface Mark {
  id: string;
  title: string;
  result: Verdict['result'];
  points: number;
  of: number;
  message: string;
}

/** The result of `check`. A notebook displays it, and a program can read its `verdict`. */
export class Checked extends Shown {
  constructor(
    { html, text }: Shown,
    readonly verdict: Mark,
  ) {
    super(html, text);
    if (verdict.result !== 'not attempted') withVerdict(this, verdict.result);
  }
}

/** The words with which a displayed verdict begins. */
export const HEADS: Record<Verdict['result'], string> = {
  passed: '✓ **Right.**',
  failed: '✗ **Not yet.**',
  'not attempted': '○ **Not attempted.**',
};

/**
 * Returns a verdict as a cell displays it. Unless the answer passed, the hints are folded below it.
 */
export function showVerdict(question: Question, verdict: HintedVerdict): Checked {
  const { result, message, shows, hint = question.hints[0] } = verdict;
  const parts = [prose(`${HEADS[result]} ${message}`)];
  if (shows) parts.push(shows);
  if (result !== 'passed') parts.push(folded(uniq([hint, ...question.hints])));
  return new Checked(stack(...parts), scoreQuestion(question, { result, message }));
}

/** Nests each hint inside the previous one, so that the learner opens them in order. */
function folded([hint, ...others]: string[], summary = 'Hint'): Shown {
  const more = others.length > 0 ? folded(others, 'Another hint').html : '';
  // The inline styles remove the borders and markers that a lesson's folded answers have.
  const html =
    `<details style="border:0;margin-top:8px">` +
    `<summary style="cursor:pointer;list-style:revert">${quiet(summary)}</summary>` +
    `<div style="margin-left:18px">${prose(hint).html}${more}</div></details>`;
  return new Shown(html, '');
}

/**
 * Returns a paragraph in which `code` and **bold** are formatted as in Markdown. If it begins with
 * the head of a failed verdict, that head has the colour of a violation.
 */
export function prose(text: string): Shown {
  const head = text.startsWith(HEADS.failed) ? HEADS.failed : '';
  const coloured = head && `<span style="color:${COLOURS.violation}">${htmlOf(head)}</span>`;
  return new Shown(`<p>${coloured}${htmlOf(text.slice(head.length))}</p>`, plainText(text));
}
