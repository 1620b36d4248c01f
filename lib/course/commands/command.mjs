// What all commands have in common: options, help, errors and exit codes. It is plain JavaScript,
// because some commands have to run before lib has been compiled.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync } from 'node:fs';
import { constants } from 'node:os';
import { resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';

/** @typedef {Record<string, 'boolean' | 'string'>} Options The type of each option, by its name. */
/**
 * @template {Options} Declared
 * @typedef {{ [Name in keyof Declared]?: Declared[Name] extends 'string' ? string : true }} Values
 */

/**
 * Parses a command's arguments and runs it, or prints its help. If the command throws an error,
 * this prints the message without a stack trace, and sets the exit code.
 *
 * @template {Options} const Declared
 * @param {object} definition
 * @param {string} definition.help The text that `--help` prints.
 * @param {Declared} [definition.options]
 * @param {'nothing' | 'words' | 'anything'} [definition.accepts] What may appear beside the options.
 *   `anything` includes unknown options, for a command that passes them on to another program.
 * @param {number} [definition.errorCode] The exit code after an error.
 * @param {(values: Values<Declared>, rest: string[]) => unknown} definition.run
 * @param {string[]} [args]
 * @returns {Promise<void>}
 */
export async function command(definition, args = process.argv.slice(2)) {
  const { help, options = {}, accepts = 'nothing', errorCode = 1, run } = definition;
  try {
    const { values, rest, problem } = parse(args, { ...options, help: 'boolean' }, accepts);
    if (problem) throw new Error(`${problem}\n\n${help}`);
    if (values.help) return console.log(help);
    await run(/** @type {Values<Declared>} */ (values), rest);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = errorCode;
  }
}

/**
 * Node's strict mode would reject `--pauses -1` before the command could name the allowed range,
 * so this function checks the parser's tokens itself.
 *
 * @param {string[]} args @param {Options} options @param {string} accepts
 * @returns {{ values: Record<string, string | true>, rest: string[], problem?: string }}
 */
function parse(args, options, accepts) {
  const declared = Object.entries(options).map(([name, type]) => [name, { type }]);
  const { tokens } = parseArgs({
    args,
    options: { ...Object.fromEntries(declared), help: { type: 'boolean', short: 'h' } },
    strict: false,
    tokens: true,
  });
  /** @type {Record<string, string | true>} */
  const values = {};
  /** The positions of the other arguments. A group such as `-xy` is several tokens at one position. */
  const others = new Set();
  const fail = (/** @type {string} */ problem) => ({ values, rest: [], problem });
  let hasWord = false;

  for (const token of tokens) {
    const quoted = inspect(args[token.index]);
    if (token.kind === 'option-terminator') {
      if (accepts === 'anything') others.add(token.index);
    } else if (token.kind === 'positional') {
      if (accepts === 'nothing') return fail(`This command doesn't take the argument ${quoted}.`);
      others.add(token.index);
      hasWord = true;
    } else if (!Object.hasOwn(options, token.name)) {
      if (accepts !== 'anything') return fail(`${quoted} isn't an option of this command.`);
      others.add(token.index);
    } else if (token.name === 'help' && accepts === 'anything' && hasWord) {
      others.add(token.index); // In `legacy explore --help`, the option belongs to `explore`.
    } else if (options[token.name] === 'boolean') {
      if (token.value !== undefined) return fail(`--${token.name} doesn't take a value.`);
      values[token.name] = true;
    } else if (token.value === undefined || (!token.inlineValue && token.value.startsWith('--'))) {
      return fail(`--${token.name} needs a value.`);
    } else {
      values[token.name] = token.value;
    }
  }
  return { values, rest: [...others].map((index) => args[index]) };
}

/**
 * Returns an option's value if it is one of the allowed values, and otherwise throws an error.
 *
 * @template {string} const Value
 * @param {string} option @param {string} text @param {readonly Value[]} allowed
 * @returns {Value}
 */
export function oneOf(option, text, allowed) {
  const value = allowed.find((each) => each === text);
  if (value) return value;
  throw new Error(`--${option} must be one of ${allowed.join(', ')}, but is ${inspect(text)}.`);
}

/**
 * Returns an option's value as a whole number, and throws an error if it isn't within the range.
 *
 * @param {string} option @param {string} text @param {number} min @param {number} [max]
 * @returns {number}
 */
export function wholeNumber(option, text, min, max = Infinity) {
  const number = text.trim() === '' ? NaN : Number(text);
  if (Number.isInteger(number) && number >= min && number <= max) return number;
  const range = max === Infinity ? `of at least ${min}` : `from ${min} to ${max}`;
  throw new Error(`--${option} must be a whole number ${range}, but is ${inspect(text)}.`);
}

/**
 * Returns the absolute form of a path that the user typed. npm runs every command in the course's
 * directory, but the user means a path relative to the directory in which they called npm.
 *
 * @param {string} path
 * @returns {string}
 */
export function fromCaller(path) {
  return resolve(process.env.INIT_CWD ?? '.', path);
}

/**
 * Runs a program in this terminal, and ends this process with the program's exit code.
 *
 * @param {string} program @param {string[]} args
 * @param {import('node:child_process').SpawnOptions} [options]
 * @returns {void}
 */
export function handOver(program, args, options) {
  const child = spawn(program, args, { stdio: 'inherit', ...options });
  process.on('SIGINT', () => {}); // Ctrl-C reaches the program too, which may need time to clean up.
  process.on('SIGTERM', () => child.kill());
  child.on('exit', (code) => process.exit(code ?? 1));
}

/**
 * Makes Ctrl-C, `kill` and a closed terminal end this process through `process.exit`, because a fatal
 * signal would skip the listeners for 'exit', which clean up.
 *
 * @returns {() => void} a function that removes the signals' handlers again
 */
export function exitOnSignals() {
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  const exit = (/** @type {NodeJS.Signals} */ signal) => {
    // Undocumented: Node 20 aborts if it exits while a standard stream is a terminal that has hung
    // up, so the last listener closes those streams.
    if (signal === 'SIGHUP') process.on('exit', () => [0, 1, 2].forEach((fd) => closeSync(fd)));
    process.exit(128 + constants.signals[signal]);
  };
  for (const signal of signals) process.on(signal, exit);
  return () => signals.forEach((signal) => process.off(signal, exit));
}

/**
 * Installs and compiles whatever is missing, and returns whether that succeeded. It is asynchronous
 * so that a signal to this process can end the set-up too.
 *
 * @param {('--no-python' | '--tools')[]} flags
 * @returns {Promise<boolean>}
 */
export async function setUp(...flags) {
  const args = ['lib/course/run.mjs', ...flags, 'true'];
  const restoreSignals = exitOnSignals();
  const child = spawn(process.execPath, args, { stdio: ['inherit', 2, 2] });
  process.on('exit', () => child.kill());
  const [code] = await once(child, 'exit');
  restoreSignals();
  return code === 0;
}
