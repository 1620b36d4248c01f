import assert from 'node:assert/strict';
import { relative } from 'node:path';
import { test } from 'node:test';
import ts from 'typescript-6'; // TypeScript 7 has no API

const ENTRIES = {
  'lease-lab': 'lib/dist/index.d.ts',
  'lease-lab/race': 'lib/dist/race/index.d.ts',
};
const program = ts.createProgram(Object.values(ENTRIES), { noLib: true, types: [] });
const checker = program.getTypeChecker();

for (const [name, entry] of Object.entries(ENTRIES)) {
  test(`${name} exports every type in its public signatures`, () => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(entry)!)!;
    const exported = checker.getExportsOfModule(module).map(withoutAlias);
    const reached = new Set(exported);
    for (const symbol of reached) {
      for (const type of symbol.declarations!.flatMap(ourTypesIn)) reached.add(type);
    }
    const hidden = [...reached].filter((symbol) => !exported.includes(symbol));
    assert.ok(exported.length > 0);
    assert.deepEqual(
      hidden.map((symbol) => `${symbol.name} in ${fileOf(symbol)}`),
      [],
    );
  });
}

function ourTypesIn(node: ts.Node): ts.Symbol[] {
  const found = ts.isIdentifier(node) && checker.getSymbolAtLocation(node);
  if (!found) return ts.isJSDoc(node) ? [] : node.getChildren().flatMap(ourTypesIn);
  const symbol = withoutAlias(found);
  const { Class, Interface, TypeAlias } = ts.SymbolFlags;
  const isType = symbol.flags & (Class | Interface | TypeAlias);
  return isType && fileOf(symbol).startsWith('lib/') ? [symbol] : [];
}

function withoutAlias(symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

function fileOf(symbol: ts.Symbol): string {
  return relative('.', symbol.declarations?.[0].getSourceFile().fileName ?? '');
}
