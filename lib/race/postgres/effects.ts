// Finds out from a syntax tree what a statement does.
import type { DefElem, FuncCall, Node, SelectStmt, TypeCast, VariableSetStmt } from 'libpg-query';
import {
  applyEdits,
  namesOf,
  type ParsedStatement,
  parsePlPgSql,
  parseSql,
  tokensOf,
  walk,
} from './parser';

export type Trait =
  /** It reads rows other than those that it changes. */
  | 'reads'
  | 'writes'
  | 'controlsTransaction'
  | 'defersConstraints'
  | 'locksSession'
  | 'unlocksSession'
  /** It may leave something in its session, such as a setting, a cursor or an advisory lock. */
  | 'changesSession'
  | 'resetsSettings'
  /** It may change something in the database other than rows and sequences. */
  | 'changesSchema'
  | 'changesSequence'
  /** It creates a function, view, trigger, rule or policy. */
  | 'definesCode'
  /** It calls a function such as `now()` that the search path redirects to the simulated clock. */
  | 'callsClock'
  | 'pinsSearchPath'
  /** It contains a string such as 'today' whose type only the server can determine. */
  | 'hasDateWord'
  /** It reads something that a dump of the rows doesn't show, such as `lastval()` or `xmin`. */
  | 'readsHiddenState'
  | 'aggregatesUnsortedRows'
  /** It runs code that we can't read, such as dynamic SQL. */
  | 'isOpaque';

/** The input of a date or time type reads the real clock when it meets one of these words. */
export const DATE_WORD = /(?<![a-z])(now|today|tomorrow|yesterday)(?![a-z])/gi;

const DATE_TYPE = /^(date|time(stamp)?(tz)?|(date|ts|tstz)(multi)?range)$/;
const SIMULATED_FUNCTION = /^(now|(clock|statement|transaction)_timestamp|uuidv7)$/;
const ORDERED_AGGREGATE = /^((array|string|jsonb?|json_object)_agg|any_value)$/;
const HIDDEN_STATE = /^(xmin|xmax|cmin|cmax|ctid|pg_locks|pg_stat_activity)$/;

/** The statements that run the expressions in them, instead of storing them for later. */
const EVALUATES =
  /^(Select|Insert|Update|Delete|Merge|Call|Do|Explain|Copy|DeclareCursor|Execute|CreateTableAs|VariableSet|Return)Stmt$/;
const KEEPS_SCHEMA =
  /^(Select|Insert|Update|Delete|Merge|Call|Do|Explain|Copy|DeclareCursor|Execute|Variable\w+|Return|Transaction|Lock|Truncate|Notify|Unlisten|Discard|Prepare|Deallocate|Fetch|ClosePortal|ConstraintsSet)Stmt$/;
const DEFINES_CODE = /^(CreateFunction|View|CreateTrig|Rule|CreatePolicy)Stmt$/;

const FUNCTION_TRAITS: [name: RegExp, traits: Trait[]][] = [
  [/^pg_(try_)?advisory_lock/, ['locksSession', 'changesSession']],
  [/^pg_advisory_unlock/, ['unlocksSession']],
  [/^(set_config|setseed)$|^dblink/, ['changesSession']],
  [/^(nextval|setval)$/, ['changesSequence']],
  [/^(currval|lastval)$/, ['readsHiddenState']],
  [/^(lo_|lowrite$)/, ['changesSchema']],
  [/^(query|table|cursor|schema|database)_to_xml/, ['reads']],
];

const UNSUPPORTED_FUNCTIONS: [name: RegExp, reason: string][] = [
  [/^pg_sleep(_for|_until)?$/, 'takes real time. Sleep in the client instead'],
  [/^pg_(terminate|cancel)_backend$/, "acts between steps. Use the fault 'disconnects' instead"],
];

/** What some SQL can do when it runs, as far as its syntax tree shows. */
export class Effects {
  readonly traits = new Set<Trait>();
  /**
   * The events that can run stored code: `call NAME`, `use TABLE` and `write TABLE`.
   * `sort COLUMN` and `compare COLUMN` run no code, but show where it matters that two values are equal.
   */
  readonly events = new Set<string>();
  /** The settings that get a value other than zero. A number stands for a query parameter. */
  readonly settings = new Set<string | number>();
  /** For each LIMIT without ORDER BY, the `table.column`s that its WHERE fixes to one value. */
  readonly unsortedLimits = new Set<string[]>();
  /** An expression that reads the real clock, and that race can't redirect. */
  realClock?: string;
  /** A feature that race can't run, followed by the reason. */
  unsupported?: string;
  /** It contains a keyword such as CURRENT_TIMESTAMP, which reads the real clock unless rewritten. */
  hasTimeKeyword = false;

  /** Returns whether the SQL has a trait. */
  has(trait: Trait): boolean {
    return this.traits.has(trait);
  }

  /** Adds traits. */
  add(...traits: Trait[]): void {
    for (const trait of traits) this.traits.add(trait);
  }

  /** Adds all the effects of other SQL, such as a function that this SQL calls. */
  include(other: Effects): void {
    this.add(...other.traits);
    for (const event of other.events) this.events.add(event);
    for (const setting of other.settings) this.settings.add(setting);
    for (const columns of other.unsortedLimits) this.unsortedLimits.add(columns);
    this.realClock ??= other.realClock;
    this.unsupported ??= other.unsupported;
    this.hasTimeKeyword ||= other.hasTimeKeyword;
  }
}

/** Returns what a statement does when it runs. Creating a function doesn't run the function. */
export function effectsOfRunning(statement: ParsedStatement): Effects {
  const { type } = statement;
  let effects = effectsOfCode(statement);
  if (!EVALUATES.test(type)) {
    const { realClock, unsupported, hasTimeKeyword } = effects;
    effects = Object.assign(new Effects(), { realClock, unsupported, hasTimeKeyword });
  }
  if (!KEEPS_SCHEMA.test(type)) effects.add('changesSchema');
  if (DEFINES_CODE.test(type)) effects.add('definesCode');
  if (type === 'TransactionStmt') effects.add('controlsTransaction');
  if (type === 'PrepareStmt' || type === 'DeclareCursorStmt') effects.add('changesSession');
  if (Reflect.get(statement.tree, 'ConstraintsSetStmt')?.deferred) effects.add('defersConstraints');
  if (type === 'DiscardStmt') effects.add('resetsSettings');
  return effects;
}

/** Returns what the code in a statement can do, whether it runs now or is stored for later. */
export function effectsOfCode(statement: ParsedStatement): Effects {
  const effects = new Effects();
  let hasSelect = false;
  const typedConstants = new Set<object>();
  walk(statement.tree, (name, node) => {
    if (name === 'SelectStmt' && !node.valuesLists) hasSelect = true;
    if (name === 'TypeCast') typedConstants.add(node.arg.A_Const);
    if (name === 'A_Const' && !typedConstants.has(node) && hasDateWord(node.sval?.sval)) {
      effects.add('hasDateWord');
    }
    const picksRows = node.limitCount ?? node.limitOffset ?? node.distinctClause?.[0].ColumnRef;
    if (picksRows && !node.sortClause) effects.unsortedLimits.add(fixedColumnsOf(node));
    addNode(effects, name, node, statement.type === 'VariableSetStmt');
  });
  if (hasSelect && effects.has('writes')) effects.add('reads');
  addBody(effects, statement);
  return effects;
}

/** Returns whether a value is a string that contains a word such as 'now' or 'today'. */
export function hasDateWord(value: unknown): value is string {
  return typeof value === 'string' && value.search(DATE_WORD) >= 0;
}

export interface Body {
  language: string;
  code: string;
  /** Where the string that contains the code starts. */
  start: number;
}

/** Returns the string that contains the code of a function or of a DO block. */
export function bodyOf({ tree }: ParsedStatement): Body | undefined {
  const list =
    'DoStmt' in tree
      ? tree.DoStmt.args
      : 'CreateFunctionStmt' in tree
        ? tree.CreateFunctionStmt.options
        : undefined;
  const options = (list ?? []).map((option) => (option as { DefElem: DefElem }).DefElem);
  const [source, language] = ['as', 'language'].map((name) =>
    options.find(({ defname }) => defname === name),
  );
  if (!source?.arg) return undefined;
  return {
    language: language ? namesOf([language.arg!])[0].toLowerCase() : 'plpgsql',
    code: namesOf('List' in source.arg ? source.arg.List.items : [source.arg])[0],
    // The parser reports this position, although its types don't declare it.
    start: Reflect.get(source, 'arg_location'),
  };
}

function addNode(effects: Effects, name: string, node: any, isSetStatement: boolean): void {
  switch (name) {
    // The target of a write has the field name `relation`, so this is a table in FROM or USING.
    case 'RangeVar':
      effects.add('reads');
      effects.events.add(`use ${node.relname}`);
      if (HIDDEN_STATE.test(node.relname)) effects.add('readsHiddenState');
      return;
    case 'InsertStmt':
    case 'UpdateStmt':
    case 'DeleteStmt':
    case 'MergeStmt':
      effects.add('writes');
      if (name === 'MergeStmt') effects.add('reads');
      effects.events.add(`use ${node.relation.relname}`).add(`write ${node.relation.relname}`);
      return;
    case 'ExecuteStmt':
      return effects.add('reads', 'writes');
    case 'intoClause':
    case 'into':
      return effects.add('changesSchema');
    case 'FuncCall':
    case 'funccall':
      return addCall(effects, node);
    case 'CreateTrigStmt':
      effects.events.add(`call ${namesOf(node.funcname).at(-1)}`);
      return;
    case 'A_Expr':
      effects.events.add(`call ${namesOf(node.name).at(-1)}`);
      if (namesOf(node.name)[0] === '=' && !node.rexpr.SubLink)
        addColumns(effects, 'compare', node);
      return;
    case 'ColumnRef':
      if (HIDDEN_STATE.test(namesOf(node.fields).at(-1)!)) effects.add('readsHiddenState');
      return;
    case 'SortBy':
      return addColumns(effects, 'sort', node);
    case 'SQLValueFunction':
      return addKeyword(effects, node.op);
    case 'TypeCast':
      return addCast(effects, node);
    case 'VariableSetStmt':
      return addSetting(effects, node, isSetStatement);
    case 'ListenStmt':
      effects.unsupported ??= 'LISTEN, which waits for messages between steps. Poll instead';
      return;
    case 'CopyStmt':
      if (!node.filename) {
        effects.unsupported ??= 'COPY, which streams its rows. Use INSERT or SELECT instead';
      }
      return;
    case 'TransactionStmt':
      if (node.kind === 'TRANS_STMT_PREPARE') {
        effects.unsupported ??= 'PREPARE TRANSACTION, which would outlive the run';
      }
  }
}

function addColumns(effects: Effects, use: string, expression: object): void {
  walk(expression, (name, node) => {
    if (name === 'ColumnRef') effects.events.add(`${use} ${namesOf(node.fields).at(-1)}`);
  });
}

function addCall(effects: Effects, { funcname, args = [], agg_order }: FuncCall): void {
  const names = namesOf(funcname);
  const [name, schema] = names.toReversed();
  effects.events.add(`call ${name}`);
  for (const [pattern, traits] of FUNCTION_TRAITS) if (pattern.test(name)) effects.add(...traits);
  if (ORDERED_AGGREGATE.test(name) && !agg_order) effects.add('aggregatesUnsortedRows');
  if (schema !== undefined && schema !== 'pg_catalog') return;

  for (const [pattern, reason] of UNSUPPORTED_FUNCTIONS) {
    if (pattern.test(name)) effects.unsupported ??= `${name}, which ${reason}`;
  }
  const isSimulated = SIMULATED_FUNCTION.test(name) || (name === 'age' && args.length === 1);
  if (name === 'timeofday' || (isSimulated && schema)) effects.realClock ??= `${names.join('.')}()`;
  else if (isSimulated) effects.add('callsClock');
  if (name === 'set_config' && args.length > 1 && !isZero(args[1])) {
    const setting = withoutCasts(args[0]);
    if ('ParamRef' in setting) effects.settings.add(setting.ParamRef.number!);
    else effects.settings.add(stringOf(setting) ?? '');
  }
}

/** @param operation a name such as SVFOP_CURRENT_TIME_N, where `_N` means that it has a precision */
function addKeyword(effects: Effects, operation: string): void {
  const keyword = operation.replace(/^SVFOP_|_N$/g, '');
  if (keyword === 'CURRENT_TIME' || keyword === 'LOCALTIME') effects.realClock ??= keyword;
  else if (/TIMESTAMP|DATE/.test(keyword)) effects.hasTimeKeyword = true;
}

function addCast(effects: Effects, { arg, typeName }: TypeCast): void {
  const text = stringOf(withoutCasts(arg!));
  if (hasDateWord(text) && DATE_TYPE.test(namesOf(typeName?.names).at(-1)!)) {
    effects.realClock ??= `'${text}'`;
  }
}

/** @param isStatement is false for the SET clause of a function, which only applies to its calls */
function addSetting(effects: Effects, node: VariableSetStmt, isStatement: boolean): void {
  const { kind, name = '', args = [], is_local: isLocal } = node;
  if (kind === 'VAR_RESET_ALL') effects.add('resetsSettings');
  if (isStatement && !isLocal && name !== 'TRANSACTION') effects.add('changesSession');
  if (kind !== 'VAR_SET_VALUE' || isZero(args[0])) return;
  if (isStatement || name.toLowerCase() !== 'search_path') effects.settings.add(name);
  else effects.add('pinsSearchPath');
}

function addBody(effects: Effects, statement: ParsedStatement): void {
  const body = bodyOf(statement);
  if (!body) return;
  const queries = queriesIn(effects, statement, body);
  const parsed = queries?.map(parseSql);
  if (!parsed || parsed.includes(undefined)) {
    effects.add('isOpaque');
    const { tree } = statement;
    const isFunction = 'CreateFunctionStmt' in tree && !tree.CreateFunctionStmt.is_procedure;
    if (!isFunction) effects.add('controlsTransaction');
  }
  const parts = (parsed ?? []).flatMap((statements) => statements ?? []).map(effectsOfRunning);
  for (const part of parts) effects.include(part);
  // One write can depend on the rows that another found, as in UPDATE … IF NOT FOUND THEN INSERT.
  if (parts.filter((part) => part.has('writes')).length > 1) effects.add('reads');
  if (effects.has('isOpaque')) effects.add('reads', 'writes', 'changesSession', 'changesSchema');
}

/** Returns the SQL in a body, with each expression of PL/pgSQL turned into a SELECT. */
function queriesIn(effects: Effects, statement: ParsedStatement, body: Body): string[] | undefined {
  if (body.language === 'sql') return [body.code];
  const tree = body.language === 'plpgsql' ? parsePlPgSql(statement.text) : undefined;
  if (!tree) return undefined;
  const queries: string[] = [];
  walk(tree, (name, node) => {
    if (/^(PLpgSQL_stmt_dyn\w+|dynquery)$/.test(name)) effects.add('isOpaque');
    if (/^PLpgSQL_stmt_(commit|rollback)$/.test(name)) effects.add('controlsTransaction');
    if (name === 'PLpgSQL_expr') queries.push(asQuery(node.query, node.parseMode));
  });
  return queries;
}

/** @param parseMode is 0 for a statement, 2 for an expression, and higher for an assignment */
function asQuery(code: string, parseMode = 0): string {
  if (parseMode === 0) return code;
  const operator = parseMode > 2 && tokensOf(code).find(({ text }) => /^:?=$/.test(text));
  return `SELECT ${operator ? applyEdits(code, [{ start: 0, end: operator.end, text: '' }]) : code}`;
}

function fixedColumnsOf({ fromClause = [], whereClause }: SelectStmt): string[] {
  const [from] = fromClause;
  if (fromClause.length !== 1 || !('RangeVar' in from)) return [];
  const columnsIn = (node?: Node): string[] => {
    if (node && 'BoolExpr' in node && node.BoolExpr.boolop === 'AND_EXPR') {
      return node.BoolExpr.args!.flatMap(columnsIn);
    }
    if (!node || !('A_Expr' in node)) return [];
    const { kind, name, lexpr, rexpr } = node.A_Expr;
    if (kind !== 'AEXPR_OP' || namesOf(name)[0] !== '=' || !('ColumnRef' in lexpr!)) return [];
    const value = withoutCasts(rexpr!);
    if (!('A_Const' in value || 'ParamRef' in value)) return [];
    return [`${from.RangeVar.relname}.${namesOf(lexpr.ColumnRef.fields).at(-1)}`];
  };
  return columnsIn(whereClause);
}

function withoutCasts(node: Node): Node {
  return 'TypeCast' in node ? withoutCasts(node.TypeCast.arg!) : node;
}

function stringOf(node: Node): string | undefined {
  return 'A_Const' in node ? node.A_Const.sval?.sval : undefined;
}

function isZero(node: Node): boolean {
  if (!('A_Const' in node)) return false;
  const { ival, sval } = node.A_Const;
  return ival ? !ival.ival : /^0+\s*[a-z]*$/.test(sval?.sval ?? '');
}
