// Finds the cells on which a check depends. It uses the editor's parser, which is small and can
// read half-typed code.
import { parser } from '@lezer/javascript';
import memoize from 'lodash/memoize';
import { hash } from './hash';

/** Returns a hash of the cells that a check depends on. */
export function fingerprintOf(check: number, sources: string[]): string {
  return hash(JSON.stringify(dependenciesOf(check, sources).map((index) => sources[index])));
}

/**
 * Returns the positions of a check and of all the cells that declare or change a name that it uses,
 * directly or indirectly. It errs towards including a cell, which only costs an extra check.
 *
 * @param check the check's position. A cell below it counts if it declares or changes a name again.
 */
export function dependenciesOf(check: number, sources: string[]): number[] {
  const call = sources[check] ?? '';
  const above = sources.slice(0, check).flatMap((source) => namesIn(source).written);
  const visible = new Set([...above, ...namesIn(call).read]);
  const relevant = new Set([call]);
  for (const user of relevant) {
    const used = namesIn(user).read.filter((name) => visible.has(name));
    for (const source of sources) {
      if (namesIn(source).written.some((name) => used.includes(name))) relevant.add(source);
    }
  }
  return sources.flatMap((source, index) => (relevant.has(source) ? index : []));
}

const typescript = parser.configure({ dialect: 'ts' });
const SCOPE = /^(Block|ClassBody|ArrowFunction|ForStatement|(Type)?ParamList)$/;
const FUNCTION = /^(ClassBody|ArrowFunction|Function(Declaration|Expression))$/;
const GLOBALS = ['console', 'Object'];

/** The names that a cell mentions, and those that its top level declares or may change. */
const namesIn = memoize((source: string) => {
  const read: string[] = [];
  const written = mutatedBy(source);
  let depth = 0;
  typescript.parse(source).iterate({
    enter({ name: kind, from, to, node }) {
      const text = source.slice(from, to);
      if (SCOPE.test(kind)) depth += 1;
      const isShorthand =
        /^Property(Name|Definition)$/.test(kind) && node.nextSibling?.name !== ':';
      const isIn = (parent: string) => isShorthand && node.parent?.name === parent;
      if (/^(Variable|Type)Name$/.test(kind) || isIn('Property')) read.push(text);
      if (depth > 0) return;
      if (/^(Variable|Type)Definition$/.test(kind) || isIn('PatternProperty')) written.push(text);
      // A statement such as `list.push(…)` may change the variable that it begins with.
      if (kind === 'ExpressionStatement') written.push(...(/^[\w$]+(?=[.[])/.exec(text) ?? []));
    },
    leave({ name: kind }) {
      if (SCOPE.test(kind)) depth -= 1;
    },
  });
  return { read, written: written.filter((name) => !GLOBALS.includes(name)) };
});

/**
 * Returns the names whose values a cell may change. An assignment may go through an alias, so if
 * the cell has one, every name that it uses outside functions counts.
 */
function mutatedBy(source: string): string[] {
  const values: string[] = [];
  let assigns = false;
  typescript.parse(source).iterate({
    enter({ name: kind, from, to, node }) {
      const text = source.slice(from, to);
      if (kind === 'VariableName' && node.nextSibling?.name !== 'ArgList') values.push(text);
      assigns ||= kind === 'AssignmentExpression' || /^(\+\+|--|delete|Object\.assign)$/.test(text);
      const isMethod = kind === 'Property' && node.getChild('ParamList');
      return !FUNCTION.test(kind) && !isMethod;
    },
  });
  return assigns ? values : [];
}
