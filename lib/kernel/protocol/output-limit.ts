import type { Output } from './messages';

const MAX_LINES = 20_000;
const MAX_PRINTED = 200_000;
/** This counts displays, their updates, and each change between stdout and stderr. */
const MAX_OUTPUTS = 500;
const MAX_DISPLAYED = 2_000_000;

const format = (count: number): string => count.toLocaleString('en-US');

/**
 * Passes on the outputs of one cell until they reach a limit, and then says once that the rest is
 * hidden. Without a limit, a loop that prints or displays would freeze the browser's tab.
 */
export class OutputLimit {
  #lines = 0;
  #printed = 0;
  #outputs = 0;
  #displayed = 0;
  #lastStream?: string;
  #isReached = false;

  constructor(private readonly send: (output: Output) => void) {}

  publish(output: Output): void {
    if (this.#isReached) return;
    const stream = output.type === 'stream' ? output.content : undefined;
    if (!stream || stream.name !== this.#lastStream) this.#outputs += 1;
    if (!stream) this.#displayed += JSON.stringify(output.content).length;
    this.#lastStream = stream?.name;
    if (this.#outputs > MAX_OUTPUTS || this.#displayed > MAX_DISPLAYED) {
      this.#reach(`${MAX_OUTPUTS} outputs or ${format(MAX_DISPLAYED)} displayed characters`);
    } else if (stream) this.#print(stream.name, stream.text);
    else this.send(output);
  }

  #print(name: 'stdout' | 'stderr', whole: string): void {
    // A cut inside a surrogate pair would leave half a character, which isn't valid in UTF-8.
    const start = whole.slice(0, MAX_PRINTED - this.#printed).replace(/\p{Cs}$/u, '');
    const text = start.split(/(?<=\n)/, MAX_LINES - this.#lines).join('');
    this.#printed += text.length;
    this.#lines += text.split('\n').length - 1;
    if (text) this.send({ type: 'stream', content: { name, text } });
    if (text === whole) return;
    this.#reach(`${format(MAX_LINES)} printed lines or ${format(MAX_PRINTED)} characters`);
  }

  #reach(limit: string): void {
    this.#isReached = true;
    const text = `This cell has reached the limit of ${limit}, so the rest of its output is hidden. If the cell doesn't finish, press Stop (■).\n`;
    this.send({ type: 'stream', content: { name: 'stderr', text } });
  }
}
