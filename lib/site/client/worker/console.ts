// A browser's `console` writes only to its developer tools, so a page replaces its methods.
import { format, inspect } from 'node-inspect-extracted';
import { columnsOf, tableOf } from '../../../show/data-table';
import { escape } from '../../../show/shown';
import { printable } from '../../../show/text';
import { print, reportLine } from './output';

const counts = new Map<string, number>();
const startTimes = new Map<string, number>();
let indent = '';

function log(...values: unknown[]): void {
  print(`${format(...values).replace(/^/gm, indent)}\n`);
}

// As in Node, the methods below print through `console.log`, so that a check's limit applies to them.

function logAs(title: string, values: unknown[]): void {
  console.log(values.length > 0 ? `${title}: ${format(...values)}` : title);
}

function group(...labels: unknown[]): void {
  if (labels.length > 0) console.log(...labels);
  indent += '  ';
}

function timeLog(label = 'default', ...values: unknown[]): void {
  const startMs = startTimes.get(label);
  if (startMs === undefined) return console.log(`No timer has the label '${label}'.`);
  logAs(label, [`${(performance.now() - startMs).toFixed(1)}ms`, ...values]);
}

function table(data: unknown, columns?: string[]): void {
  if (typeof data !== 'object' || data === null) return console.log(data);
  const items = data instanceof Map || data instanceof Set ? [...data] : data;
  const rows = Object.values(items).map(columnsOf);
  const names = columns ?? [...new Set(rows.flatMap((row) => [...row.keys()]))];
  const body = Object.keys(items).map((index, i) => [
    printable(index),
    ...names.map((name) => (rows[i].has(name) ? inspect(rows[i].get(name)) : '')),
  ]);
  const [head, ...cells] = [['(index)', ...names.map(printable)], ...body].map((row) =>
    row.map(escape),
  );
  console.log(tableOf(head, cells).text);
}

/** Redirects `console` to the cell's output, and progress reports to the page. */
export function captureConsole(): void {
  for (const name of ['log', 'info', 'debug', 'warn', 'error', 'dirxml'] as const)
    console[name] = log;
  Object.assign(console, { group, groupCollapsed: group, table, timeLog });
  console.groupEnd = () => void (indent = indent.slice(2));
  console.dir = (value: unknown, options?: object) => log(inspect(value, options));
  console.assert = (holds: unknown, ...values: unknown[]) =>
    void (holds || logAs('Assertion failed', values));
  console.trace = (...values: unknown[]) => logAs('Trace', values);
  console.count = (label = 'default') => {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    logAs(label, [counts.get(label)]);
  };
  console.countReset = (label = 'default') => void counts.delete(label);
  console.time = (label = 'default') => void startTimes.set(label, performance.now());
  console.timeEnd = (label = 'default') => {
    timeLog(label);
    startTimes.delete(label);
  };
  // As in the kernel, libraries report their progress here, and it stays out of the output.
  Reflect.set(globalThis, Symbol.for('Jupyter.progress'), reportLine);
}
