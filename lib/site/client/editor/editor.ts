// CodeMirror, set up for a cell. `field.ts` loads it at the first focus.
import { acceptCompletion, closeCompletion, selectedCompletion } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentWithTab,
  isolateHistory,
} from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { type Extension, Prec } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { CellInPage } from '../types/messages';
import { courseHighlights, SYNTAX } from './highlight';
import { typeScriptHelp } from './typescript';

export interface Editor {
  /** Replaces the text, in a step that the editor's undo command can reverse. */
  setText(text: string): void;
  focus(anchor: number, head: number): void;
  /** Makes Tab leave the editor instead of indenting, until the next click or other key. */
  letTabLeave(): void;
}

export interface EditorOptions {
  label: string;
  onInput(text: string): void;
  /** This is missing if the text is an answer in words. */
  code?: { run(): void; inPage(): CellInPage };
}

/**
 * How long Tab leaves the editor after Esc, unless another key is pressed. CodeMirror's default of
 * two seconds is too short for some readers.
 */
const ESCAPE_LASTS_MS = 600_000;

/** Adds a CodeMirror editor to `parent`, and returns the methods that control it. */
export function createEditor(parent: HTMLElement, text: string, options: EditorOptions): Editor {
  const { label, code, onInput } = options;
  const view = new EditorView({
    parent,
    doc: text,
    extensions: [
      code ? forCode(code) : [],
      history(),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': label, spellcheck: String(!code) }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) onInput(state.doc.toString());
      }),
    ],
  });
  return {
    setText(insert) {
      const changes = { from: 0, to: view.state.doc.length, insert };
      view.dispatch({ changes, annotations: isolateHistory.of('full') });
    },
    focus(anchor, head) {
      const { length } = view.state.doc;
      view.dispatch({
        selection: { anchor: Math.min(anchor, length), head: Math.min(head, length) },
      });
      view.focus();
    },
    letTabLeave: () => letTabLeave(view),
  };
}

function forCode({ run, inPage }: NonNullable<EditorOptions['code']>): Extension {
  const runCell = () => {
    run();
    return true;
  };
  return [
    Prec.highest(
      keymap.of([
        ...['Shift-Enter', 'Ctrl-Enter', 'Meta-Enter'].map((key) => ({ key, run: runCell })),
        { key: 'Escape', run: letTabLeave },
        { key: 'Enter', run: closeFinishedCompletion },
        { key: 'Tab', run: acceptCompletion },
        indentWithTab,
      ]),
    ),
    // Somebody who tabs through the page doesn't mean to indent every cell on the way.
    EditorView.domEventObservers({
      focus: ({ relatedTarget }, view) => relatedTarget !== null && letTabLeave(view),
      pointerup: (_, view) => view.setTabFocusMode(false),
    }),
    typescriptLanguage,
    syntaxHighlighting(SYNTAX),
    Prec.highest(courseDecorations),
    lineNumbers(),
    indentOnInput(),
    bracketMatching(),
    typeScriptHelp(inPage),
    EditorView.contentAttributes.of({
      'aria-description': 'Tab indents the line. To leave the editor, press Esc and then Tab.',
    }),
  ];
}

function letTabLeave(view: EditorView): false {
  view.setTabFocusMode(ESCAPE_LASTS_MS);
  return false;
}

/** After a word that's typed in full, Enter begins a line instead of completing it to itself. */
function closeFinishedCompletion(view: EditorView): false {
  const { state } = view;
  const label = selectedCompletion(state)?.label;
  if (label && state.sliceDoc(0, state.selection.main.head).endsWith(label)) closeCompletion(view);
  return false;
}

const courseDecorations = EditorView.decorations.compute(['doc'], ({ doc }) => {
  const ranges = courseHighlights(doc.toString()).map(({ from, to, className }) =>
    Decoration.mark({ class: className }).range(from, to),
  );
  return Decoration.set(ranges, true);
});
