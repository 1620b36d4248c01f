// Tests a real kernel in a small course whose files and folders a learner adds, edits and moves.
import assert from 'node:assert/strict';
import { renameSync, rmSync, symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { Directory } from '../course/test/scratch';
import { startKernel } from './test/kernel';

const course = Directory.scratch({ after });
const folder = course.at('exercises').write({ 'README.md': '' });
let kernel: Awaited<ReturnType<typeof startKernel>>;
const run = async (code: string) => (await kernel.run(code)).output;

before(async () => {
  for (const part of ['lib', 'node_modules']) symlinkSync(resolve(part), course.at(part).path);
  kernel = await startKernel({ folder: folder.path });
  await run("import * as library from '../lib';");
});
after(() => kernel.close());

test('a cell names a folder that was renamed, and runs once the folder is back', async () => {
  await run('const balance = 100;');
  const renamed = course.at('renamed').path;
  renameSync(folder.path, renamed);
  const { status, output } = await kernel.run('balance + 60');
  renameSync(renamed, folder.path);
  assert.equal(status, 'error');
  assert.ok(output.includes(`${folder.path} has been renamed, moved or deleted`), output);
  assert.equal(await run('balance + 60'), '160');
});

for (const name of ['../lib/', '../lib/index', '../lib/index.js', '../lib/index.ts']) {
  test(`'${name}' gives the same module as '../lib'`, async () => {
    assert.equal(await run(`import * as same from '${name}'; Object.is(same, library)`), 'true');
  });
}

test("a type error that comes from mixing '../lib/index' with '../lib' says what to import", async () => {
  const use = 'const clock: library.FakeClock = new FakeClock();';
  const advice = /Write '\.\.\/lib' instead/;
  assert.match(await run(`import { FakeClock } from '../lib/index'; ${use}`), advice);
  assert.doesNotMatch(await run(`class FakeClock {} ${use}`), advice);
});

test("a part of the library that can't be loaded says what to import", async () => {
  for (const part of ['sim', 'grade/index', 'browser', 'root']) {
    assert.match(await run(`import '../lib/${part}';`), /^Error: Import from '\.\.\/lib' inst/);
  }
  folder.write({ 'nested/part.ts': "import '../../lib/race';" });
  assert.match(await run("import './nested/part';"), /^Error: Import from '\.\.\/\.\.\/lib' inst/);
});

test('a source file of the simulator, or a compiled part of the library, can be imported', async () => {
  assert.equal(await run("Object.keys(await import('../lib/sim/lease')).length > 0"), 'true');
  assert.equal(
    await run("(await import('../lib/dist/sim')).FakeClock === library.FakeClock"),
    'true',
  );
});

test("a learner's directory is imported through its index.ts, which may appear and change", async () => {
  assert.match(await run("import { fee } from './helpers';"), /Cannot find module/);
  folder.write({ 'helpers/untitled.txt': '' });
  assert.match(await run("import { fee } from './helpers';"), /Cannot find module/);
  folder.write({
    'helpers/index.ts': "export * from './fee'; export { FakeClock } from '../../lib/index';",
    'helpers/fee.ts': 'export const fee: number = 1;',
  });
  for (const name of ['./helpers', './helpers/', './helpers/index']) {
    const cell = `import { fee, FakeClock } from '${name}';
      [fee, Object.is(FakeClock, library.FakeClock)]`;
    assert.equal(await run(cell), '[ 1, true ]');
  }
  folder.write({ 'helpers/fee.ts': "export const fee: string = 'one';" });
  assert.equal(await run("import { fee } from './helpers'; fee.length"), '3');
});

test('the type check follows a file that moves into a directory and back, or is deleted', async () => {
  const importOf = (name: string) => run(`import { ${name} } from './moved'; ${name}`);
  const remove = (name: string) => rmSync(folder.at(name).path, { recursive: true });
  folder.write({ 'moved.ts': 'export const first = 1;' });
  assert.equal(await importOf('first'), '1');
  remove('moved.ts');
  folder.write({ 'moved/index.ts': 'export const second = 2;' });
  assert.equal(await importOf('second'), '2');
  remove('moved');
  assert.match(await importOf('second'), /Cannot find module '\.\/moved' or its/);
  folder.write({ 'moved.ts': 'export const third = 3;' });
  assert.equal(await importOf('third'), '3');
});

test("a file in a subdirectory that imports '../lib' is told the library's path", async () => {
  folder.write({ 'copied/index.ts': "import '../lib';" });
  assert.match(await run("import './copied';"), /^Error: .*index\.ts .* Write '\.\.\/\.\.\/lib'/);
});

test('a module that Node can find comes before an index.ts', async () => {
  folder.write({
    'built/index.ts': "export const kind: string = 'source';",
    'built/index.js': "exports.kind = 'compiled';",
  });
  assert.equal(await run("import { kind } from './built'; kind"), "'compiled'");
});

test('any other path that the type check accepts says what to write instead', async () => {
  const code = 'export const n: number = 1;';
  folder.write({ 'a.mts': code, 'b.cts': code, 'c.ts': code, 'd.d.ts': 'export const n: 1;' });
  for (const name of ['./a.mjs', './b.cjs', `${folder.path}/c`, './c.jsx', './d']) {
    assert.match(
      await run(`import { n } from '${name}';`),
      /^Error: .* such as '\.\/helper'/,
      name,
    );
  }
});

test("an error in a learner's own file gets no advice about its path", async () => {
  folder.write({ 'throws/index.ts': "throw new RangeError('mine'); export {};" });
  for (const name of ['./throws', './throws/index.ts']) {
    assert.match(await run(`import '${name}';`), /^RangeError: mine/);
  }
});
