// The messages between a page and the worker that runs TypeScript's language service.

/** The code of all the cells on a page, and the position of the cell in question. */
export interface CellInPage {
  sources: string[];
  index: number;
}

export interface Span {
  from: number;
  to: number;
}

export interface Problem extends Span {
  line: number;
  message: string;
  code: number;
}

export interface Completion {
  label: string;
  type: string;
  boost: number;
}

export interface Help extends Span {
  signature: string;
  documentation: string;
}

export interface Answers {
  problems: Problem[];
  /** Within a string, `span` is what a completion replaces. */
  completions: { options: Completion[]; span?: Span };
  help: Help | undefined;
}

export interface TypeRequest extends CellInPage {
  question: keyof Answers;
  position: number;
}
