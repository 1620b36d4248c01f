import ts from 'typescript-6'; // TypeScript 7 is a native program, so it can't run in a browser.
import { operandOffset, withHints } from '../../../kernel/compiler/hints';
import { adviceOnCodeFence, adviceOnQuotes } from '../../../kernel/compiler/syntax-error';
import type { Answers, CellInPage, Problem, Span } from './messages';

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts', 'lib.webworker.d.ts'],
  types: [],
};

/**
 * The errors about modules and globals that only Node has. Running the cell gives a clearer
 * message.
 */
const MISSING_ON_PAGES = [2307, 2580, 2591, 2882];
/** An implicit `any` isn't reported, because the kernel allows it too. */
const isImplicitAny = (code: number) => code >= 7005 && code <= 7057;

/** TypeScript's language service, for the cells of a page. */
export class TypeService {
  private readonly service: ts.LanguageService;
  private readonly cells = new Map<string, string>();

  /**
   * @param declarations the declaration files by path, of which those in `/node/` are always loaded
   */
  constructor(declarations: Record<string, string>) {
    const read = (file: string): string | undefined => this.cells.get(file) ?? declarations[file];
    const ambient = Object.keys(declarations).filter((file) => file.startsWith('/node/'));
    this.service = ts.createLanguageService({
      getCompilationSettings: () => OPTIONS,
      getScriptFileNames: () => [...ambient, ...this.cells.keys()],
      getScriptVersion: (file) => this.cells.get(file) ?? '',
      getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(read(file) ?? ''),
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/lib.es2023.d.ts',
      fileExists: (file) => read(file) !== undefined,
      readFile: read,
    });
  }

  /** Returns the cell's first syntax error, or all of its type errors if the syntax is valid. */
  problems(cell: CellInPage): Problem[] {
    const { file, offset } = this.open(cell);
    const source = cell.sources[cell.index];
    const syntactic = this.service.getSyntacticDiagnostics(file);
    const found = syntactic.length > 0 ? syntactic : this.service.getSemanticDiagnostics(file);
    const fence = adviceOnCodeFence(source);
    const problems = found.flatMap((diagnostic) => {
      const { start = 0, length = 0, code, relatedInformation = [] } = diagnostic;
      if (start < offset || isImplicitAny(code) || MISSING_ON_PAGES.includes(code)) return [];
      const span = spanOf({ start, length }, offset);
      const line = source.slice(0, span.from).split('\n').length;
      const [message, ...related] = [diagnostic, ...relatedInformation].map(textOf);
      const name = operandOffset(code, source.slice(span.from));
      const operand = name === undefined ? '' : this.help(cell, span.from + name)?.signature;
      const hinted = withHints({ code, message, related, operand });
      return { ...span, line, code, message: fence ?? hinted };
    });
    if (syntactic.length === 0) return problems;
    // As in the kernel, only the first syntax error is shown, because the others usually follow from it.
    return problems.slice(0, 1).map((problem) => {
      const advice = adviceOnQuotes(source.split('\n')[problem.line - 1], source[problem.from]);
      return { ...problem, message: fence ?? advice ?? problem.message };
    });
  }

  /** Returns the completions for a position in the cell. */
  completions(cell: CellInPage, position: number): Answers['completions'] {
    const { file, offset } = this.open(cell);
    const entries = this.service.getCompletionsAtPosition(file, offset + position, {})?.entries;
    const options = (entries ?? [])
      .filter(({ name }) => !name.startsWith('$$'))
      .map(({ name, kind, sortText }) => ({
        label: name,
        type: kind,
        boost: -(parseInt(sortText) || 99),
      }));
    const replaced = entries?.[0]?.replacementSpan;
    return { options, span: replaced && spanOf(replaced, offset) };
  }

  /** Returns the signature and documentation of the name at a position, if there is a name. */
  help(cell: CellInPage, position: number): Answers['help'] {
    const { file, offset } = this.open(cell);
    const info = this.service.getQuickInfoAtPosition(file, offset + position);
    if (!info) return undefined;
    const tags = (info.tags ?? []).map(
      (tag) => `@${tag.name} ${ts.displayPartsToString(tag.text)}`,
    );
    return {
      ...spanOf(info.textSpan, offset),
      signature: ts.displayPartsToString(info.displayParts).replace(/^\(alias\) |\nimport .*/g, ''),
      documentation: [ts.displayPartsToString(info.documentation), ...tags].join('\n').trim(),
    };
  }

  private open({ sources, index }: CellInPage): { file: string; offset: number } {
    const headers = headersOf(sources);
    this.cells.clear();
    sources.forEach((source, i) => this.cells.set(fileOf(i), headers[i] + source));
    return { file: fileOf(index), offset: headers[index].length };
  }
}

const textOf = ({ messageText }: ts.DiagnosticRelatedInformation): string =>
  ts.flattenDiagnosticMessageText(messageText, '\n');

const fileOf = (index: number) => `/notebooks/cell-${index}.ts`;

function spanOf({ start, length }: ts.TextSpan, offset: number): Span {
  return { from: start - offset, to: start - offset + length };
}

/**
 * Returns a first line for each cell, which imports the names of earlier cells and exports the
 * cell's own. Because each cell is then a module, it may declare a name again, as in the kernel,
 * and an unclosed bracket can't affect another cell.
 */
function headersOf(sources: string[]): string[] {
  const imports = new Map<string, string>();
  return sources.map((source, index) => {
    const { statements } = ts.createSourceFile('cell.ts', source, ts.ScriptTarget.ESNext);
    const own = new Map<string, string>();
    for (const statement of statements) {
      for (const name of namesOf(statement).filter(Boolean)) {
        own.set(name, importOf(name, index, isAssignable(statement)));
      }
    }
    const earlier = [...imports].filter(([name]) => !own.has(name)).map(([, line]) => line);
    const exported = [...own.keys()].map((name) => `${name} as $$${name}`);
    for (const [name, line] of own) imports.set(name, line);
    return `${earlier.join(' ')} export { ${exported.join(', ')} };\n`;
  });
}

function importOf(name: string, cell: number, assignable: boolean): string {
  const from = `from './cell-${cell}';`;
  if (!assignable) return `import { $$${name} as ${name} } ${from}`;
  return `import { $$${name} } ${from} declare let ${name}: typeof $$${name};`;
}

function isAssignable(statement: ts.Statement): boolean {
  const constant = ts.NodeFlags.Const | ts.NodeFlags.Using;
  return ts.isVariableStatement(statement) && !(statement.declarationList.flags & constant);
}

function namesOf(node: ts.Node | undefined): string[] {
  if (!node) return [];
  if (ts.isIdentifier(node)) return [node.text];
  if (ts.isVariableStatement(node)) return node.declarationList.declarations.flatMap(namesOf);
  if (ts.isImportDeclaration(node)) {
    return [node.importClause?.name, node.importClause?.namedBindings].flatMap(namesOf);
  }
  if (
    ts.isNamedImports(node) ||
    ts.isObjectBindingPattern(node) ||
    ts.isArrayBindingPattern(node)
  ) {
    return [...node.elements].flatMap(namesOf);
  }
  return namesOf((node as ts.NamedDeclaration).name);
}
