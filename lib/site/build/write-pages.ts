// Writes the pages. This file runs in Node, and client/entries/notebook.ts is the browser's start.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { questions } from '../../grade/questions';
import { type Course, type Exercise, isTask, type Lesson } from '../client/course';
import { hash } from '../client/work/hash';
import { bundle, LIB } from './bundle';
import { contentsPage } from './contents';
import { documentPages } from './document-pages';
import { frame, type Page } from './frame';
import { Links } from './links';
import { type Notebook, readCourse } from './notebook';
import { notebookPage } from './notebook-page';
import type { OutputDirectory } from './output-directory';
import { importerFiles, writePGlite, writeWorkers } from './workers';

/** Writes everything except the game, from the course in the working directory. */
export async function writePages(out: OutputDirectory): Promise<void> {
  const pglite = writePGlite(out);
  await Promise.all([
    bundle(out, ['entries/notebook.ts', 'entries/contents.ts', 'entries/recipe.ts'], {
      define: {
        CHECKS_HASH: JSON.stringify(hashOfCode(['grade/checks', 'grade/questions'])),
        TASKS_HASH: JSON.stringify(hashOfCode(['grade/checks', 'grade/tasks'])),
        PUZZLES_HASH: JSON.stringify(hashOfCode(['explore', 'puzzles'])),
      },
    }),
    writeWorkers(out, pglite),
    writeTexts(out, `${(pglite.bytes / 1e6).toFixed(1)} MB`),
  ]);
}

async function writeTexts(out: OutputDirectory, postgresSize: string): Promise<void> {
  const write = (page: Page) => out.write(page.path, frame(page));
  const notebooks = readCourse();
  const course = notebooks.filter(({ kind }) => kind !== 'solution');
  const links = new Links(notebooks.map(({ name }) => `${name}.ipynb`));

  write(contentsPage(course));
  const exercises = course.filter(({ kind, saved }) => kind === 'exercise' && saved);
  const lessons = course.filter(({ kind }) => kind === 'lesson').flatMap(withTasks);
  out.write(
    'course.json',
    JSON.stringify({ exercises: exercises.map(exerciseOf), lessons } satisfies Course),
  );

  const searchable: Page[] = [];
  for (const notebook of notebooks) {
    const page = await notebookPage(notebook, { course, links, postgresSize });
    write(page);
    if (notebook.saved) out.write(`${notebook.name}.ipynb`, JSON.stringify(notebook.saved));
    else console.error(`One page is empty, because ${notebook.problem}`);
    // Solutions aren't indexed, because an excerpt would give away an answer.
    if (notebook.kind !== 'solution') searchable.push(page);
  }
  for (const page of documentPages(links)) write(page);
  for (const file of importerFiles()) out.write(file, readFileSync(file));

  // Pagefind is a native program, which some platforms lack.
  await writeSearchIndex(out, searchable).catch((error: Error) =>
    console.error(`The pages work, but have no search, because Pagefind failed: ${error.message}`),
  );
}

function hashOfCode(directories: string[]): string {
  const files = directories.flatMap((directory) =>
    readdirSync(join(LIB, directory), { recursive: true, encoding: 'utf8' })
      .filter((name) => !name.startsWith('test/'))
      .map((name) => join(LIB, directory, name)),
  );
  const sources = files.filter((file) => file.endsWith('.ts')).sort();
  return hash(sources.map((file) => readFileSync(file, 'utf8')).join(''));
}

function exerciseOf({ name, entry: { number, timeLimitSeconds }, cells }: Notebook): Exercise {
  return {
    number,
    name,
    timeLimitSeconds,
    cells: cells
      .filter(({ type }) => type === 'code')
      .map(({ id, source, question }) => ({ id, source, question })),
    questions: questions
      .filter(({ id }) => id.startsWith(`${number}.`))
      .map(({ id, title, points }) => ({ id, title, points })),
  };
}

function withTasks({ name, cells }: Notebook): Lesson | [] {
  const code = cells.filter(({ type }) => type === 'code');
  const tasks = code.flatMap(({ source, level, needs }, index) =>
    (isTask(source) || level) && needs !== 'server' ? index : [],
  );
  if (tasks.length === 0) return [];
  const used = code.slice(0, tasks.at(-1)! + 1);
  return {
    name,
    tasks,
    cells: used.map(({ id, source, level }) => ({ id, source, isPuzzle: Boolean(level) })),
  };
}

/** Indexes the pages with Pagefind, and writes the index and its script to `pagefind/`. */
export async function writeSearchIndex(out: OutputDirectory, pages: Page[]): Promise<void> {
  const pagefind = await importPagefind();
  try {
    const { index, errors } = await pagefind.createIndex();
    if (!index) throw new Error(errors.join('\n'));
    for (const page of pages) {
      // Pagefind would index the address of the first image, and a data URL is full of random words.
      const content = frame(page).replace(/<img\b[^>]*>/g, '');
      await index.addHTMLFile({ sourcePath: page.path, content });
    }
    const { files } = await index.getFiles();
    for (const { path, content } of files) out.write(`pagefind/${path}`, content);
    out.sources.add(join(LIB, '../node_modules/pagefind/package.json'));
  } finally {
    await pagefind.close();
  }
}

/**
 * Pagefind can't be loaded with `require()`, so this hides the `import()` that our compiler would
 * rewrite.
 */
const importPagefind = new Function("return import('pagefind')") as () => Promise<
  typeof import('pagefind', { with: { 'resolution-mode': 'import' } })
>;
