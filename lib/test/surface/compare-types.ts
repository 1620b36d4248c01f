// Compares the declared types of two versions of a module, and lists whatever isn't an addition.
import ts from 'typescript-6'; // TypeScript 7 has no API.

/** Whether a program reads a value from the library, or passes one to it. */
type Use = 'reads' | 'passes';
const OPPOSITE: Record<Use, Use> = { reads: 'passes', passes: 'reads' };

/**
 * Returns a sentence for each change between pairs of declaration files, other than an addition.
 * Additions are new exports, members, overloads and alternatives of a union, optional parameters,
 * and wider types for what a program passes in.
 */
export function compareTypes(pairs: [before: string, after: string][]): string[] {
  const program = ts.createProgram(pairs.flat(), {
    strict: true,
    lib: ['lib.es2023.d.ts'],
    types: ['node'],
    resolveJsonModule: true,
  });
  const checker = program.getTypeChecker();
  const exportsOf = (file: string) =>
    checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!);
  const resolve = (symbol: ts.Symbol) =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  const comparison = new Comparison(checker);

  const changes = pairs.flatMap(([before, after]) => {
    const current = new Map(exportsOf(after).map((symbol) => [symbol.name, resolve(symbol)]));
    return exportsOf(before).flatMap((symbol) =>
      comparison.ofExport(symbol.name, resolve(symbol), current.get(symbol.name)),
    );
  });
  return [...new Set(changes)].sort();
}

class Comparison {
  /** The result for each pair of types. It is empty while a recursive type is being compared. */
  readonly #results = new Map<string, string[]>();

  constructor(private readonly checker: ts.TypeChecker) {}

  ofExport(name: string, before: ts.Symbol, after?: ts.Symbol): string[] {
    const { checker } = this;
    const { Value, Type } = ts.SymbolFlags;
    if (!after || [Value, Type].some((kind) => before.flags & kind && !(after.flags & kind))) {
      return [`${name} is no longer exported.`];
    }
    const changes: string[] = [];
    if (before.flags & Type) {
      const [a, b] = [before, after].map((symbol) => checker.getDeclaredTypeOfSymbol(symbol));
      changes.push(...this.#ofTypes(name, a, b, 'reads'));
    }
    if (before.flags & Value) {
      const [a, b] = [before, after].map((symbol) => checker.getTypeOfSymbol(symbol));
      changes.push(...this.#ofTypes(name, a, b, 'reads'));
    }
    return changes;
  }

  #ofTypes(path: string, before: ts.Type, after: ts.Type, use: Use): string[] {
    if (before === after) return [];
    const key = [Reflect.get(before, 'id'), Reflect.get(after, 'id'), use].join();
    if (!this.#results.has(key)) {
      this.#results.set(key, []);
      this.#results.set(key, this.#ofNewPair(path, before, after, use));
    }
    return this.#results.get(key)!;
  }

  #ofNewPair(path: string, before: ts.Type, after: ts.Type, use: Use): string[] {
    const { checker } = this;
    const [was, is] = [before, after].map((type) =>
      checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation),
    );
    const changed = [`${path} was ${was}, and is ${is}.`];
    if (use === 'passes' && checker.isTypeAssignableTo(before, after)) return [];

    if (before.isUnion() || after.isUnion()) {
      const [olds, news] = [before, after].map((type) => (type.isUnion() ? type.types : [type]));
      const mayBeMissing = (types: ts.Type[]) =>
        types.some(({ flags }) => flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null));
      if (use === 'reads' && mayBeMissing(news) && !mayBeMissing(olds)) return changed;
      return olds.flatMap((old) => {
        const closest = fewest(news.map((each) => this.#ofTypes(path, old, each, use)));
        return closest.length > 0 && !isObject(old) ? changed : closest;
      });
    }
    if (!isObject(before) || !isObject(after)) return was === is ? [] : changed;

    // A generic type of the language or of a dependency is compared by its arguments.
    const [target, newTarget] = [before, after].map(genericTypeOf);
    if (target && target === newTarget) {
      const [olds, news] = [before, after].map((type) =>
        checker.getTypeArguments(type as ts.TypeReference),
      );
      return olds.flatMap((old, index) => this.#ofTypes(path, old, news[index], use));
    }
    if (isGenericMapping(before)) return was === is ? [] : changed;
    const name = nameOf(before) ?? path;
    return [
      ...this.#ofMembers(name, before, after, use),
      ...this.#ofSignatures(name, before.getCallSignatures(), after.getCallSignatures(), use),
      ...this.#ofSignatures(
        `new ${name}`,
        before.getConstructSignatures(),
        after.getConstructSignatures(),
        use,
      ),
      ...checker.getIndexInfosOfType(before).flatMap(({ keyType, type }) => {
        const current = checker.getIndexInfoOfType(
          after,
          keyType.flags & ts.TypeFlags.Number ? ts.IndexKind.Number : ts.IndexKind.String,
        );
        return current ? this.#ofTypes(`${name}[]`, type, current.type, use) : changed;
      }),
    ];
  }

  #ofMembers(name: string, before: ts.Type, after: ts.Type, use: Use): string[] {
    const [olds, news] = [before, after].map(publicMembersOf);
    const changes = [...olds].flatMap(([member, old]) => {
      const [path, current] = [`${name}.${member}`, news.get(member)];
      if (!current) return `${path} no longer exists.`;
      if (use === 'passes' && isOptional(old) && !isOptional(current)) {
        return `${path} has become required.`;
      }
      if (use === 'reads' && !isOptional(old) && isOptional(current)) {
        return `${path} has become optional.`;
      }
      if (use === 'reads' && !isReadonly(old) && isReadonly(current)) {
        return `${path} has become read-only.`;
      }
      const [a, b] = [old, current].map((symbol) => this.checker.getTypeOfSymbol(symbol));
      return this.#ofTypes(path, a, b, use);
    });
    // A program can't write an instance of our classes by hand, so they may gain members.
    if (use === 'reads' || before.getSymbol()?.flags === ts.SymbolFlags.Class) return changes;
    const required = [...news].filter(([member, each]) => !olds.has(member) && !isOptional(each));
    return [...changes, ...required.map(([member]) => `${name}.${member} is new and required.`)];
  }

  #ofSignatures(
    name: string,
    olds: readonly ts.Signature[],
    news: readonly ts.Signature[],
    use: Use,
  ): string[] {
    if (olds.length > 0 && news.length === 0) return [`${name} can no longer be called.`];
    return olds.flatMap((old) =>
      fewest(news.map((current) => this.#ofSignature(name, old, current, use))),
    );
  }

  #ofSignature(name: string, before: ts.Signature, after: ts.Signature, use: Use): string[] {
    const [needed, nowNeeded] = [before, after].map((each) =>
      Number(Reflect.get(each, 'minArgumentCount')),
    );
    if (use === 'reads' && nowNeeded > needed) return [`${name} needs more arguments.`];
    if (after.parameters.length < before.parameters.length) {
      return [`${name} takes fewer arguments.`];
    }
    const parameters = before.parameters.flatMap((parameter, index) => {
      const [a, b] = [parameter, after.parameters[index]].map((symbol) =>
        this.checker.getTypeOfSymbol(symbol),
      );
      return this.#ofTypes(`${name}(${parameter.name})`, a, b, OPPOSITE[use]);
    });
    const bounds = (before.typeParameters ?? []).flatMap((parameter, index) => {
      const [a, b] = [parameter, after.typeParameters?.[index]].map(
        (each) => each?.getConstraint() ?? this.checker.getUnknownType(),
      );
      return this.#ofTypes(`${name}<${parameter.symbol.name}>`, a, b, OPPOSITE[use]);
    });
    const result = this.#ofTypes(`${name}()`, before.getReturnType(), after.getReturnType(), use);
    return [...parameters, ...bounds, ...result];
  }
}

function fewest(alternatives: string[][]): string[] {
  // A change inside an object says more than the fact that two unrelated types differ.
  const cost = (changes: string[]) => changes.length + changes.join().split(', and is ').length;
  return alternatives.toSorted((a, b) => cost(a) - cost(b))[0];
}

function isObject({ flags }: ts.Type): boolean {
  return Boolean(flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection));
}

function genericTypeOf(type: ts.Type): ts.Type | undefined {
  const reference = type as ts.TypeReference;
  return reference.objectFlags & ts.ObjectFlags.Reference ? reference.target : undefined;
}

/** A type such as `{ [K in keyof T]: … }` has no members until `T` is known. */
function isGenericMapping(type: ts.Type): boolean {
  const isMapped = (type as ts.ObjectType).objectFlags & ts.ObjectFlags.Mapped;
  return Boolean(isMapped) && type.getProperties().length === 0 && !type.getStringIndexType();
}

function nameOf(type: ts.Type): string | undefined {
  const symbol = type.aliasSymbol ?? type.getSymbol();
  const isNamed = symbol && symbol.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.Class);
  return isNamed ? symbol.name : undefined;
}

function publicMembersOf(type: ts.Type): Map<string, ts.Symbol> {
  const members = type.getProperties().filter((member) => {
    const isHidden = modifiersOf(member) & ts.ModifierFlags.NonPublicAccessibilityModifier;
    return !isHidden && !member.name.includes('#');
  });
  // The name of a member whose key is a symbol ends in a number that differs between files.
  return new Map(members.map((member) => [member.name.replace(/@\d+$/, ''), member]));
}

function isOptional({ flags }: ts.Symbol): boolean {
  return Boolean(flags & ts.SymbolFlags.Optional);
}

function isReadonly(member: ts.Symbol): boolean {
  const isGetterOnly = (member.flags & ts.SymbolFlags.Accessor) === ts.SymbolFlags.GetAccessor;
  return isGetterOnly || Boolean(modifiersOf(member) & ts.ModifierFlags.Readonly);
}

function modifiersOf({ valueDeclaration }: ts.Symbol): ts.ModifierFlags {
  return valueDeclaration ? ts.getCombinedModifierFlags(valueDeclaration) : ts.ModifierFlags.None;
}
