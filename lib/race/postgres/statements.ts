// Describes a query as a whole.
import { Effects, effectsOfRunning } from './effects';
import { type ParsedStatement, parseSql, tokensOf } from './parser';
import { withSimulatedTime } from './time-keywords';

export interface Analysis {
  /** The first word. Unlike the rest, which may contain random values, it is the same in every run. */
  keyword: string;
  /** Is false after a syntax error. The query is still sent, so the client gets the server's error. */
  isParsed: boolean;
  statements: ParsedStatement[];
  /** What the query does by itself, without the stored code that it causes to run. */
  effects: Effects;
  /** The text to send, which reads the simulated clock. */
  simulatedText: string;
  /** Whether a transaction is open afterwards, or `undefined` if the query doesn't change that. */
  leavesTransactionOpen?: boolean;
  /** The query is only a BEGIN, which takes neither a snapshot nor a lock. */
  isBareBegin: boolean;
  /** A statement that comes before a COMMIT in the same query is committed in the same step. */
  committed: Effects;
}

/** Clients send the same queries in every run, unless the queries contain random values. */
const MAX_CACHED_QUERIES = 2_000;
const cache = new Map<string, Analysis>();

/** Analyses a query. `loadParser` must have finished. */
export function analyse(sql: string): Analysis {
  let analysis = cache.get(sql);
  if (!analysis) {
    if (cache.size === MAX_CACHED_QUERIES) cache.clear();
    analysis = createAnalysis(sql);
    cache.set(sql, analysis);
  }
  return analysis;
}

function createAnalysis(sql: string): Analysis {
  const parsed = parseSql(sql);
  const statements = parsed ?? [];
  const effects = new Effects();
  const committed = new Effects();
  let leavesTransactionOpen: boolean | undefined;
  for (const statement of statements) {
    effects.include(effectsOfRunning(statement));
    if (!('TransactionStmt' in statement.tree)) continue;
    const { kind, chain = false } = statement.tree.TransactionStmt;
    if (kind === 'TRANS_STMT_BEGIN' || kind === 'TRANS_STMT_START') leavesTransactionOpen = true;
    if (kind === 'TRANS_STMT_COMMIT' || kind === 'TRANS_STMT_ROLLBACK') {
      leavesTransactionOpen = chain;
    }
    if (kind === 'TRANS_STMT_COMMIT') committed.include(effects);
  }
  // A procedure or a DO block can commit, too.
  if (leavesTransactionOpen === undefined && statements.some(({ type }) => mayCommit(type))) {
    committed.include(effects);
  }
  if (effects.has('writes') && looksLikeRead(sql)) effects.add('reads');
  const mayHaveKeyword = effects.hasTimeKeyword || effects.has('isOpaque');
  const firstWord = tokensOf(sql).find(({ text }) => /^\w+$/.test(text));
  return {
    keyword: firstWord?.text.toUpperCase() ?? 'query',
    isParsed: parsed !== undefined,
    statements,
    effects,
    simulatedText:
      mayHaveKeyword || effects.has('definesCode') ? withSimulatedTime(sql, statements) : sql,
    leavesTransactionOpen,
    isBareBegin:
      statements.length === 1 &&
      leavesTransactionOpen === true &&
      /^(BEGIN|START)$/i.test(firstWord!.text),
    committed,
  };
}

/**
 * Release 0.2.0 gave a write a separate commit step if its text looked as if it read something,
 * as `SET n = extract(epoch FROM now())` does. The step is harmless, and saved orderings include it.
 */
function looksLikeRead(sql: string): boolean {
  let isAfterSet = false;
  return tokensOf(sql).some(({ text }) => {
    const word = text.toUpperCase();
    if (word === 'SET' || word === ';') isAfterSet = word === 'SET';
    return word === 'SELECT' || word === 'USING' || (isAfterSet && word === 'FROM');
  });
}

function mayCommit(type: string): boolean {
  return type === 'CallStmt' || type === 'DoStmt';
}
