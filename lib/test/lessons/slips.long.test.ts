// Makes the common slips in each of our own answers, and follows the advice that they produce.
import assert from 'node:assert/strict';
import { dirname, resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { parseSync, Visitor } from 'oxc-parser';
import { compileCell } from '../../kernel/compiler/compile';
import { missingNamesIn, wordsOf } from '../../kernel/compiler/names';
import { Types } from '../../kernel/compiler/types';
import { describeMissingCheck } from '../../kernel/notebook/missing-check';
import { describeLostNames } from '../../kernel/notebook/lost-names';
import { startKernel, textOf } from '../../kernel/test/kernel';
import { manifest, type ManifestEntry } from '../../manifest';
import { analyseCells } from '../../site/build/needs';
import { typesOfPages } from '../../site/test/type-service';
import { needsToRun } from '../needs';
import { type Answer, answersOf, codeOf, declarationsIn, puzzlesOf } from './answers';

const pages = typesOfPages();
const withAnswers = manifest.filter((entry) => answersOf(entry).length > 0);

/** Returns the type errors that a cell's new text has on its page, unless the cell can't run there. */
function errorsOnPage(code: Record<string, string>, id: string, source: string): string[] {
  const [sources, index] = [Object.values(code), Object.keys(code).indexOf(id)];
  if (analyseCells(sources)[index].needs === 'server') return [];
  const problems = pages.problems({ sources: sources.with(index, source), index });
  return problems.map(({ message }) => message);
}

/** Yields each answer with a function that returns the type errors of another text in its cell. */
async function* withTypeCheckers(t: TestContext, entry: ManifestEntry) {
  const code = codeOf(entry);
  const answers = answersOf(entry);
  const types = new Types(resolve(dirname(entry.file)));
  t.after(() => types.close());
  for (const [id, source] of Object.entries(code)) {
    const answer = answers.find((each) => each.id === id);
    const { names } = compileCell(answer?.solved ?? source);
    const errorsIn = async (text: string) => ({
      kernel: (await types.check(text, names))!.map(({ message }) => message),
      page: errorsOnPage(code, id, text),
    });
    if (answer) yield { ...answer, errorsIn };
    await types.keep(answer?.solved ?? source, names);
  }
}

/** Returns a copy of the code for each `await`, in which only that `await` is missing. */
function withoutEachAwait(source: string): { line: string; slipped: string }[] {
  const starts: number[] = [];
  const { program } = parseSync('cell.ts', source, { sourceType: 'module' });
  new Visitor({ AwaitExpression: ({ start }) => starts.push(start) }).visit(program);
  return starts.map((start) => ({
    line: source.slice(start).split('\n')[0],
    slipped: source.slice(0, start) + source.slice(start + 'await'.length),
  }));
}

for (const entry of withAnswers) {
  test(`${entry.file}: if a missing await causes type errors, the first one mentions await`, async (t) => {
    const unexplained: string[] = [];
    for await (const { id, solved, errorsIn } of withTypeCheckers(t, entry)) {
      assert.deepEqual(await errorsIn(solved), { kernel: [], page: [] }, id);
      for (const { line, slipped } of withoutEachAwait(solved)) {
        for (const [place, [error]] of Object.entries(await errorsIn(slipped))) {
          if (error && !/\bawait\b/.test(error))
            unexplained.push(`${place}, ${id}, ${line}: ${error}`);
        }
      }
    }
    assert.deepEqual(unexplained, []);
  });

  test(`${entry.file}: a Markdown code fence around an answer is named`, async (t) => {
    for await (const { id, solved, errorsIn } of withTypeCheckers(t, entry)) {
      const fenced = `\`\`\`ts\n${solved}\n\`\`\``;
      const { kernel, page } = await errorsIn(fenced);
      for (const message of [kernel[0], ...page]) assert.match(message, /code fence/, id);
      // An answer that has backticks of its own doesn't get as far as the type check.
      if (solved.includes('`')) assert.throws(() => compileCell(fenced), /code fence/, id);
    }
  });
}

/** Returns what a learner may paste: all the declarations that they have to write, or only the functions. */
function pastesOf({ stub, solved }: Answer): string[] {
  const all = declarationsIn(solved).map(({ text }) => text);
  const written = all.filter((text) => !stub.includes(text));
  const functions = all.filter((text) => /^(async )?function /.test(text));
  const pastes = [functions.length > 0 ? functions : written, [...functions, ...written]];
  return [...new Set(pastes.map((texts) => [...new Set(texts)].join('\n\n')))];
}

/** Does what a notice says, and returns the new code of the check's cell and of the answer's cell. */
function follow(notice: string, pasted: string, stub: string): [check: string, answer?: string] {
  const first = /`([^`]+)` as its first line/.exec(notice)?.[1] ?? '';
  const last = /`([^`]+)` as its last line|at its end:\s+```ts\n(.*)\n```/s.exec(notice);
  assert.ok(last, `This notice can't be followed: ${notice}`);
  const replaced = /the answer's own cell, .*definition of `(\w+)`/.exec(notice)?.[1];
  if (!replaced) return [[first, pasted, last[1] ?? last[2]].join('\n')];
  const { text } = declarationsIn(stub).find(({ name }) => name === replaced)!;
  return [`${first}\n${last[1]}`, stub.replace(text, () => pasted)];
}

for (const entry of withAnswers) {
  const title = `${entry.file}: the notice about a pasted-over check leads to a verdict`;
  test(title, needsToRun(entry.file), async (t) => {
    const kernel = await startKernel({ folder: resolve(dirname(entry.file)) });
    t.after(kernel.close);
    const code = codeOf(entry);
    const ids = Object.keys(code);
    const run = async (id: string) => (await kernel.runInNotebook(id, code)).map(textOf);

    for (const answer of answersOf(entry)) {
      const { id, stub } = answer;
      const checkId = ids.slice(ids.indexOf(id)).find((each) => /^await check/m.test(code[each]))!;
      for (const pasted of pastesOf(answer)) {
        code[checkId] = pasted;
        const notice = (await run(checkId)).find((text) => text.includes("isn't checked")) ?? '';
        const [check, moved] = follow(notice, pasted, stub);
        Object.assign(code, { [id]: moved, [checkId]: check });
        // A review's function doesn't include the decision, which the verdict then asks for.
        const verdict = check.includes('decision: notAttempted()') ? /○ .*`decision`/ : /✓ Right\./;
        assert.match((await run(checkId)).join('\n'), verdict, `${id}: ${notice}`);

        // The pages give the same notice, but a question's check can't be edited there.
        if (moved) continue;
        const onPage = describeMissingCheck(id, pasted)!;
        assert.ok(notice.includes(onPage.text) && notice.includes(onPage.code ?? ''), id);
        assert.deepEqual(errorsOnPage(codeOf(entry), id, check), [], id);
      }
    }
  });
}

function statementsIn(source: string): string[] {
  const { program } = parseSync('cell.ts', source, { sourceType: 'module' });
  return program.body.map(({ start, end }) => source.slice(start, end));
}

/** Does what a cell's output says, and returns the cell's new code, or nothing if there is no advice. */
function restore(output: string, source: string): string | undefined {
  if (output.includes("isn't checked")) return follow(output, source, '')[0];
  const imports = /at the top of that cell:\n\n((?:import .*\n?)+)/.exec(output)?.[1] ?? '';
  const definitions = /above the code that uses it:\n\n(.*)/s.exec(output)?.[1] ?? '';
  if (!imports && !definitions) return undefined;
  const statements = statementsIn(source);
  const names = declarationsIn(definitions).map(({ name }) => name);
  const user = statements.findIndex((text) => names.some((name) => wordsOf(text).has(name)));
  return [imports, ...statements.toSpliced(user, 0, definitions)].join('\n');
}

/** Returns the advice that a page gives about a cell's new text. */
function adviceOnPage(code: Record<string, string>, id: string, source: string): string {
  const advice = describeMissingCheck(id, source);
  if (advice) return `${advice.text}\n\`\`\`ts\n${advice.code}\n\`\`\``;
  const errors = errorsOnPage(code, id, source).join('\n');
  return describeLostNames(id, source, missingNamesIn(errors)) ?? '';
}

const CHECK = /^(await check|findTheRace\().*/m;

for (const entry of manifest) {
  const puzzles = puzzlesOf(entry);
  for (const answer of [...answersOf(entry), ...puzzles]) {
    const { id, stub, solved } = answer;
    const written = statementsIn(solved).filter((text) => !stub.includes(text));
    const ownCheck = CHECK.exec(stub)?.[0];
    const pastes = ownCheck ? [written, [...written, ownCheck]] : [written];

    const title = `${entry.file}: only the answer, pasted over ${id}, leads to a pass`;
    test(title, needsToRun(entry.file), async (t) => {
      for (const pasted of pastes.map((statements) => statements.join('\n\n'))) {
        // A kernel that had run the cell before would still know its types.
        const kernel = await startKernel({ folder: resolve(dirname(entry.file)) });
        t.after(kernel.close);
        const code = { ...codeOf(entry), [id]: pasted };
        const run = async (each: string) =>
          (await kernel.runInNotebook(each, code)).map(textOf).join('\n');

        let output = await run(id);
        const restored = restore(output, pasted);
        if (restored) {
          code[id] = restored;
          output = await run(id);
        }
        if (!ownCheck && !puzzles.includes(answer)) {
          const ids = Object.keys(code);
          output = await run(ids.slice(ids.indexOf(id)).find((each) => CHECK.test(code[each]))!);
        }
        assert.match(output, /✓ (Right|Your design passes)\./);

        const onPage = restore(adviceOnPage(codeOf(entry), id, pasted), pasted) ?? pasted;
        assert.deepEqual(errorsOnPage(codeOf(entry), id, onPage), []);
        assert.ok(onPage.includes(ownCheck ?? ''), onPage);
      }
    });
  }
}
