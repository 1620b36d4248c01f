// Decides which cells can run on a page, from the names that each cell uses but doesn't declare.
import * as browser from '../../browser';
import { pageQuestions } from '../../grade/questions/check';
import * as everything from '../../index';
import { referencesOf } from '../../kernel/compiler/references';
import type { Needs } from '../client/course';
import {
  importedName,
  importsOf,
  namesOf,
  parseCell,
  type ParsedCell,
} from '../client/worker/compile';
import * as library from '../client/worker/library';
import { hasModule } from '../client/worker/modules';

export interface CellFacts {
  needs: Needs;
  declares: string[];
  /** Whether the cell ends in an expression, whose value is displayed. */
  hasResult: boolean;
  /** The id of the question that the cell checks. */
  question?: string;
}

export const SERVER_ONLY_NAMES = Object.keys(everything).filter((name) => !(name in library));

const NODE_GLOBALS = ['process', 'Buffer', 'require', '__dirname', 'setImmediate'];

/**
 * Returns what each cell declares, and what it needs in order to run.
 *
 * @param sources the code cells of a notebook, in order
 */
export function analyseCells(sources: string[]): CellFacts[] {
  const needsOfName = new Map<string, Needs>(NODE_GLOBALS.map((name) => [name, 'server']));
  return sources.map((source) => {
    const parsed = tryToParse(source);
    // The reader can finish a half-typed cell on the page.
    if (!parsed) return { needs: 'nothing', declares: [], hasResult: true };
    const { program } = parsed;
    const question = /^(?:await )?check\('([\d.]+)', [\w$]+\);?$/.exec(source)?.[1];

    const imports = importsOf(program).map(({ source: { value }, specifiers }) => {
      for (const each of specifiers) {
        needsOfName.set(each.local.name, needsOfImport(String(value), importedName(each)));
      }
      return hasModule(String(value)) ? 'nothing' : 'server';
    });
    const body = program.body.filter(({ type }) => type !== 'ImportDeclaration');
    const used = referencesOf({ ...program, body }, parsed.code).uses.map((name) =>
      needsOfName.get(name),
    );
    let needs = greatest([...imports, ...used, needsOfCheck(question)]);
    // PGlite has only one connection, so a cell that opens another needs a real server.
    if (needs === 'postgres' && /\.connect\(/.test(source)) needs = 'server';

    const declares = body.flatMap(namesOf).map(({ name }) => name);
    for (const name of declares) needsOfName.set(name, needs);
    return { needs, declares, question, hasResult: body.at(-1)?.type === 'ExpressionStatement' };
  });
}

function tryToParse(source: string): ParsedCell | undefined {
  try {
    return parseCell(source);
  } catch {
    return undefined;
  }
}

function needsOfImport(module: string, name: string): Needs {
  if (module !== '../lib') return hasModule(module) ? 'nothing' : 'server';
  if (SERVER_ONLY_NAMES.includes(name)) return 'server';
  return name in library && !(name in browser) ? 'postgres' : 'nothing';
}

function needsOfCheck(question?: string): Needs {
  return !question || pageQuestions.some(({ id }) => id === question) ? 'nothing' : 'postgres';
}

function greatest(all: (Needs | undefined)[]): Needs {
  return (['server', 'postgres'] as const).find((needs) => all.includes(needs)) ?? 'nothing';
}
