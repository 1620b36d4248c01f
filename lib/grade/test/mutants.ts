const MUTATIONS: [pattern: RegExp, replacement: string][] = [
  [/ < /g, ' > '],
  [/ < /g, ' <= '],
  [/ > /g, ' < '],
  [/ !== /g, ' === '],
  [/ === /g, ' !== '],
  [/ \|\| /g, ' && '],
  [/ && /g, ' || '],
  [/ \+ /g, ' - '],
  [/\b[1-9][\d_]*\b/g, '$& + 1'],
  [/^ {4,}[^\s}].*;$/gm, ''], // This deletes a statement.
];

/**
 * Returns every version of the source that has one likely mistake, each with a description of the
 * changed line.
 */
export function mutants(source: string): [change: string, mutant: string][] {
  const mutated = MUTATIONS.flatMap(([pattern, replacement]) =>
    [...source.matchAll(pattern)].map(({ 0: found, index }) => {
      const before = source.slice(0, index);
      return before + source.slice(index).replace(found, replacement);
    }),
  );
  const lines = source.split('\n');
  const changeOf = (mutant: string) => {
    const i = mutant.split('\n').findIndex((line, at) => line !== lines[at]);
    return `${lines[i].trim()} → ${mutant.split('\n')[i].trim()}`;
  };
  return [...mutated, ...staticFields(source)].map((mutant) => [changeOf(mutant), mutant]);
}

function staticFields(source: string): string[] {
  const [, name] = /class (\w+)/.exec(source) ?? [];
  return [...source.matchAll(/^  (?:private )?((\w+) = .*;)$/gm)].map(
    ([line, declaration, field]) =>
      source
        .replace(line, `  static ${declaration}`)
        .replaceAll(`this.${field}`, `${name}.${field}`),
  );
}
