// In `WHERE day = 'today'`, the string reads the real clock if `day` is a date, but not if it is
// text. Only the server knows the type, so we ask it to prepare the statement with a nonsense word
// in place of 'today'. If it complains about an invalid date, the string was a date.
import { DATE_WORD, hasDateWord } from './effects';
import { applyEdits, type ParsedStatement, quoteLiteral, tokensOf, walk } from './parser';
import type { Session } from './session';

const INVALID_DATE = '22007';
/** The errors which show that the server has accepted the string, or read it as another type. */
const OTHER_TYPE = ['22P02', '42P18'];

interface Candidate {
  value: string;
  location: number;
}

export interface DateWord {
  value: string;
  /** Is false if the server couldn't tell, for example because the statement can't be prepared. */
  isCertain: boolean;
}

/** Finds the strings and parameters of a query that the server would read as the current date. */
export class DateWordFinder {
  readonly #errorCodes = new Map<string, string | undefined>();
  readonly #withoutLiterals = new WeakSet<ParsedStatement>();

  constructor(private readonly session: Session) {}

  /** Returns the strings and parameters, such as 'today', that the server may read as a date. */
  async find(statements: ParsedStatement[], values: unknown[] = []): Promise<DateWord[]> {
    const found: DateWord[] = [];
    const texts = values.map(textOf);
    for (const statement of statements) {
      for (const candidate of this.#candidatesIn(statement, texts)) {
        const code = await this.#prepareWithout(candidate, statement);
        if (code === undefined || OTHER_TYPE.includes(code)) continue;
        found.push({ value: candidate.value, isCertain: code === INVALID_DATE });
      }
    }
    return found;
  }

  #candidatesIn(statement: ParsedStatement, texts: unknown[]): Candidate[] {
    if (this.#withoutLiterals.has(statement) && !texts.some(hasDateWord)) return [];
    const candidates: Candidate[] = [];
    walk(statement.tree, (name, node) => {
      const value = name === 'ParamRef' ? texts[node.number - 1] : node.sval?.sval;
      if (hasDateWord(value)) candidates.push({ value, location: node.location });
    });
    if (candidates.length === 0) this.#withoutLiterals.add(statement);
    return candidates;
  }

  async #prepareWithout(
    { value, location }: Candidate,
    { text, start }: ParsedStatement,
  ): Promise<string | undefined> {
    const token = tokensOf(text).find((each) => each.start === location - start);
    if (!token) return undefined;
    const nonsense = quoteLiteral(value.replace(DATE_WORD, 'never'));
    const probe = applyEdits(text, [{ ...token, text: nonsense }]);
    if (!this.#errorCodes.has(probe)) {
      // A client may have locked the table, and it can't release the lock while we wait.
      const sql = `SET LOCAL lock_timeout = 100; PREPARE probe AS ${probe}\n; DEALLOCATE probe`;
      this.#errorCodes.set(probe, await this.session.rehearse(() => this.session.errorCodeOf(sql)));
    }
    return this.#errorCodes.get(probe);
  }
}

/** Writes an array of strings as the server would receive it, apart from its other elements. */
function textOf(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const element = value.flat(Infinity).find(hasDateWord);
  return element && `{${JSON.stringify(element)}}`;
}
