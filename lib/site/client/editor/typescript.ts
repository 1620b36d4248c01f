import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { type Diagnostic, linter } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, type Tooltip } from '@codemirror/view';
import { element } from '../site';
import { askTypeScript } from '../types/ask';
import type { CellInPage } from '../types/messages';

/** Returns the editor extension for completion, help on hover, and underlined type errors. */
export function typeScriptHelp(cell: () => CellInPage): Extension {
  return [
    autocompletion({ override: [(context) => complete(cell(), context)], icons: false }),
    hoverTooltip((_, position) => help(cell(), position), { hideOnChange: true }),
    // A change in another cell may have fixed an error of this one.
    linter(() => diagnose(cell()), { delay: 300, needsRefresh: (update) => update.focusChanged }),
  ];
}

async function complete(
  cell: CellInPage,
  context: CompletionContext,
): Promise<CompletionResult | null> {
  if (!context.explicit && !context.matchBefore(/[.'"]|\b[a-z_$][\w$]*/i)) return null;
  const found = await askTypeScript('completions', cell, context.pos);
  if (!found) return null;
  const { options, span } = found;
  if (span) {
    // CodeMirror would filter by the whole string, also by what follows the cursor.
    const typed = context.state.sliceDoc(span.from, context.pos).toLowerCase();
    const fitting = options.filter(({ label }) => label.toLowerCase().startsWith(typed));
    return { ...span, options: fitting, filter: false };
  }
  if (!context.explicit && context.matchBefore(/['"]/)) return null;
  return { from: context.matchBefore(/[\w$]*/)!.from, options, validFor: /^[\w$]*$/ };
}

async function help(cell: CellInPage, position: number): Promise<Tooltip | null> {
  const found = await askTypeScript('help', cell, position);
  if (!found) return null;
  const signature = element('code', {}, found.signature);
  const dom = element('div', { className: 'help' }, signature, found.documentation);
  return { pos: found.from, end: found.to, create: () => ({ dom }) };
}

async function diagnose(cell: CellInPage): Promise<Diagnostic[]> {
  const problems = (await askTypeScript('problems', cell)) ?? [];
  return problems.map(({ from, to, message }) => ({ from, to, message, severity: 'error' }));
}
