// Decides which definition a name means. The kernel, the grader and the pages all use this rule.

/** What one run of a cell has defined. */
export interface Defining {
  /** The declared names that got a value before the cell ended. */
  defined: string[];
  types?: string[];
}

/**
 * Returns the run whose definition a name means after these runs, which is the last one that reached
 * a definition of the name.
 *
 * @param meaning matters only if a value and a type have the same name
 */
export function originOf<Run extends Defining>(
  name: string,
  runs: Run[],
  meaning: 'value' | 'value or type' = 'value',
): Run | undefined {
  return runs.findLast(
    ({ defined, types }) =>
      defined.includes(name) || (meaning !== 'value' && types?.includes(name)),
  );
}
