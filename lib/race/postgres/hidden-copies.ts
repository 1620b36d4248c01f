// Hides the copies from a reset that loops over a system view which lists materialized views. The
// clock's schema comes before pg_catalog in the search path, so a view there replaces the real one.
import { applyEdits } from './parser';
import type { Script } from './preflight';
import { COPIES, SCHEMA } from './sql';
import { analyse } from './statements';
import type { StoredCode } from './stored-code';

const LISTS = ['pg_matviews', 'pg_stat_user_tables', 'pg_statio_user_tables', 'pg_stat_all_tables'];
const QUALIFIED = new RegExp(`\\bpg_catalog\\.(?=(${LISTS.join('|')})\\b)`, 'gi');

/**
 * Returns a script whose statements find those system views through the search path. Statements that
 * only mention one, in a value or in the definition of a view, stay as they are.
 */
export function withUnqualifiedLists(script: string): string {
  if (script.search(QUALIFIED) < 0) return script;
  const edits = analyse(script)
    .statements.filter(({ text }) =>
      LISTS.some((list) => analyse(text).effects.events.has(`use ${list}`)),
    )
    .map(({ text, start }) => ({
      start,
      end: start + Buffer.byteLength(text),
      text: text.replace(QUALIFIED, ''),
    }));
  return applyEdits(script, edits);
}

/** Returns the SQL that replaces the system views which the scripts use, and the SQL that undoes it. */
export function hideCopies(
  scripts: Script[],
  storedCode: StoredCode,
): Record<'hide' | 'undo', string> | undefined {
  const lists = LISTS.filter((list) =>
    scripts.some(({ text }) =>
      storedCode.reachedFrom(analyse(text).effects).events.has(`use ${list}`),
    ),
  );
  if (lists.length === 0) return undefined;
  const replace = (list: string): string => `CREATE OR REPLACE VIEW ${SCHEMA}.${list} AS
    SELECT * FROM pg_catalog.${list} WHERE schemaname !~ '^${COPIES}'; GRANT SELECT ON ${SCHEMA}.${list} TO PUBLIC`;
  return {
    hide: lists.map(replace).join(';'),
    undo: `DROP VIEW IF EXISTS ${lists.map((list) => `${SCHEMA}.${list}`)}`,
  };
}
