// Makes errors read the same in Chromium, Firefox and Safari.
import uniqBy from 'lodash/uniqBy';
import { inspect } from 'node-inspect-extracted';
import { nameOfCell } from '../course';

/** A line of a stack in Firefox and Safari: the function, which may have no name, and its location. */
const FRAME = /^(.*?)@(.*)$/gm;

/** Returns the text for an error of the cell at `index`, with the innermost line of each cell in its stack. */
export function describeError(error: unknown, index: number, sources: string[]): string {
  if (!(error instanceof Error)) return `Thrown: ${inspect(error, { customInspect: false })}`;
  if (error instanceof SyntaxError && error.message.startsWith('line ')) return error.message;
  const frames = [...String(error.stack).matchAll(/\bcell-(\d+):(\d+)/g)];
  const lines = uniqBy(frames, ([, cell]) => cell).map(([, cell, line]) => {
    const place = Number(cell) === index ? '' : ` of ${nameOfCell(sources[Number(cell)] ?? '')}`;
    return `\n    at line ${line}${place}`;
  });
  const cause = error.cause instanceof Error ? `\n    caused by ${headline(error.cause)}` : '';
  return `${headline(error)}${lines.join('')}${cause}`;
}

/**
 * Node's `inspect` prints only an error's stack, which in Firefox and Safari lacks the name and the
 * message. This rewrites such a stack when the error is printed, even from inside another value.
 */
export function printErrorsWithMessages(): void {
  // oxlint-disable-next-line no-extend-native -- `inspect` has no other hook for nested errors
  Object.defineProperty(Error.prototype, Symbol.for('nodejs.util.inspect.custom'), {
    configurable: true,
    writable: true,
    value(this: Error): Error {
      const stack = String(this.stack ?? '');
      if (stack.includes('@') && !stack.includes('\n    at ') && !stack.startsWith(`${this}`)) {
        const frames = [...stack.matchAll(FRAME)].map(
          ([, name, location]) => `    at ${name || '<anonymous>'} (${location})`,
        );
        const value = [headline(this), ...frames].join('\n');
        Reflect.defineProperty(this, 'stack', { value, configurable: true, writable: true });
      }
      return this; // `inspect` then formats the error as usual
    },
  });
}

/** The name and the message. Checks recognise a missing answer by the wording "is not defined". */
function headline(error: Error): string {
  return String(error).replace(
    /^ReferenceError: Can't find variable: (\S+)$/,
    'ReferenceError: $1 is not defined',
  );
}
