import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { compareTypes } from './compare-types';

const directory = mkdtempSync(join(tmpdir(), 'lease-lab-types-'));
after(() => rmSync(directory, { recursive: true }));

/** Each case declares `X`, which gets a different name in each pair of files. */
function changedCases(cases: string[][]): string[][] {
  const pairs = cases.map((versions, index) =>
    versions.map((declaration, version) => {
      const file = join(directory, `${index}-${version}.d.ts`);
      writeFileSync(file, `export declare ${declaration.replaceAll('X', `X${index}_`)}`);
      return file;
    }),
  );
  const changes = compareTypes(pairs as [string, string][]).join();
  return cases.filter((_, index) => changes.includes(`X${index}_`));
}

test('a change that could break a program is reported', () => {
  const cases = [
    ['const X: 1', 'const Y: 1'],
    ['class X {}', 'interface X {}'],
    ['interface X { a: 1 }', 'interface X {}'],
    ['interface X { a: 1 }', 'interface X { a?: 1 }'],
    ['interface X { a: 1 }', 'interface X { readonly a: 1 }'],
    ["interface X { to?: 'lock' | 'storage' }", 'interface X { to?: string }'],
    ["type X = 'a' | 'b'", "type X = 'a'"],
    ['type X = { a: 1 } | { b: 1 }', 'type X = { a: 1 } | { b: 2 }'],
    ['type X = Record<string, number>', 'type X = Record<string, string>'],
    ['class X { a(): void }', 'class X { private a }'],
    ['class X { constructor(a: number) }', 'class X { constructor(a: string) }'],
    ['function X(): Promise<{ a: number }[]>', 'function X(): Promise<{ a: bigint }[]>'],
    ['function X(): number', 'function X(): number | undefined'],
    ['function X(a?: 1): void', 'function X(a: 1): void'],
    ['function X(a: string | number): void', 'function X(a: string): void'],
    ['function X(a: { b?: 1 }): void', 'function X(a: { b: 1 }): void'],
    ['function X(a: { b: 1 }): void', 'function X(a: { b: 1; c: 1 }): void'],
    ['function X(f: (a: 1) => void): void', 'function X(f: (a: number) => void): void'],
    ['function X<T>(a: T): T', 'function X<T extends object>(a: T): T'],
  ];
  assert.deepEqual(changedCases(cases), cases);
});

test('an addition is not reported', () => {
  const cases = [
    ['interface X { a: 1; next: X }', 'interface X { a: 1; b: 1; next: X }'],
    ["type X = 'a' | 'b'", "type X = 'a' | 'b' | 'c'"],
    ['class X { private a; b(): X }', 'class X { private c; b(): X; d(): void }'],
    ['function X(a: 1): void', 'function X(renamed: number, b?: 1): void'],
    ['function X(a: { b: 1 }): void', 'function X(a: { b?: 1; c?: 1 }): void'],
    ['function X(f: (a: 1) => void): void', 'function X(f: (a: 1, b: 2) => void): void'],
  ];
  assert.deepEqual(changedCases(cases), []);
});
