// Covers the explanation of a task, a puzzle or a prediction, which would otherwise give its answer away.
import escape from 'lodash/escape';
import { type DefaultTreeAdapterTypes as Tree, parseFragment } from 'parse5';
import { EXPLANATION_SUFFIX } from '../client/course';

const SUMMARY =
  '<summary data-pagefind-ignore><b>Continue</b> to the explanation, which may give the answer away.</summary>';

/**
 * Puts everything between the first run of folds and the next heading behind a "Continue" control.
 * The cover is itself a fold, so it opens without a script, and a browser can find text in it.
 *
 * @param html the rendered Markdown cell that has the folds
 * @param cellId the id of the task, puzzle or prediction
 */
export function coverExplanation(html: string, cellId: string): string {
  const nodes = parseFragment(html, { sourceCodeLocationInfo: true }).childNodes.filter(isContent);
  const heading = nodes.find(({ nodeName }) => /^h[1-6]$/.test(nodeName));
  const section = heading ? nodes.slice(0, nodes.indexOf(heading)) : nodes;
  const first = section.find((node, i) => i > 0 && isFold(section[i - 1]) && !isFold(node));
  if (!first) return html;
  const start = first.sourceCodeLocation!.startOffset;
  const end = heading?.sourceCodeLocation!.startOffset ?? html.length;
  const text = `<div id="${escape(cellId)}${EXPLANATION_SUFFIX}" tabindex="-1">${html.slice(start, end)}</div>`;
  return `${html.slice(0, start)}<details class="explanation cover">${SUMMARY}${text}</details>\n${html.slice(end)}`;
}

const isFold = ({ nodeName }: Tree.ChildNode): boolean => nodeName === 'details';

const isContent = (node: Tree.ChildNode): boolean =>
  'tagName' in node || ('value' in node && node.value.trim() !== '');
