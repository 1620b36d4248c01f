"""Runs lessons and solutions, writes their outputs into them, and generates the exercises from the solutions.
It also generates check-lines.json, which records the code that the course provides in the learner's cells.

npm run make              everything
npm run make -- 03 1      lesson 03 and exercise 1
npm run make -- --check   writes nothing, and fails where a committed notebook or check-lines.json is out of date
"""

import argparse
import asyncio
import difflib
import os
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import nbformat
from nbclient import NotebookClient
from nbclient.exceptions import CellExecutionError, DeadKernelError

from check_lines import CHECK_LINES, find_changed_entries, find_owners, save_entries
from exercise import exercise_of, without_marks
from needs import prepare_programs, reason_not_to_run, reason_to_skip
from notebooks import committed, find, is_unedited, read_notebook, replace_keeping_copy, stamped, text_of, write
from progress import drop_progress
from shipped import record_shipped
from unix_sockets import unix_sockets

UNREADABLE = (OSError, ValueError, nbformat.ValidationError)


async def main() -> int:
    parser = argparse.ArgumentParser("npm run make --", None, __doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("numbers", nargs="*", help="of lessons (03) and exercises (1), or parts of their names")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--check", action="store_true", help="compare instead of writing")
    mode.add_argument("--to", metavar="DIR", help="run nothing, and write the exercises into DIR")
    mode.add_argument("--solved", metavar="DIR", help="the same, with the answers filled in")
    parser.add_argument("--lessons", action="store_true", help="generate no other files; check files as they're saved")
    args = parser.parse_args()
    entries = find(args.numbers)
    if folder := args.to or args.solved:
        return export(entries, Path(os.environ.get("INIT_CWD", ""), folder), solved=bool(args.solved))

    read = committed if args.check and not args.lessons else saved
    # The table comes first, because a kernel with an old table would report a renamed check as missing.
    is_table_ok = args.lessons or make_check_lines(entries, read, only_check=args.check)
    missing = prepare_programs(entries)
    skipped = []
    written = []
    two_at_a_time = asyncio.Semaphore(2)

    async def make(entry: dict) -> str:
        file = source_of(entry)
        reasons = []
        if args.check and (obstacle := reason_not_to_run(entry, missing)):
            skipped.append(f"- skipped {file}: {obstacle}\n")
            return "-"
        async with two_at_a_time:
            started = time.monotonic()
            try:
                original = read(file)
                notebook = parse(original)
                texts = await fresh(entry, notebook, missing, with_exercise=not args.lessons)
                if not args.check:
                    save(texts, file, original)
                    written.extend(texts)
                faults = [difference(path, read(path) or "", text) for path, text in texts.items() if args.check]
                reasons = [reason for cell in notebook.cells if (reason := reason_to_skip(cell, missing))]
                skipped.extend(f"- skipped cells of {file}: {reason}\n" for reason in dict.fromkeys(reasons))
            except (CellExecutionError, DeadKernelError, TimeoutError, *UNREADABLE) as error:
                faults = [f"{error}\n"]
            # A notebook that showed a recorded result hasn't passed, even if all its other cells have.
            mark = "✗" if any(faults) else "-" if reasons else "✓"
            print(*faults, f"{mark} {file} ({time.monotonic() - started:.1f} s)", sep="", flush=True)
            return mark

    results = await asyncio.gather(*map(make, entries))
    if not is_table_ok:
        results.append("✗")
    if written:
        record_shipped(written)
    print(*skipped, f"{results.count('✓')} passed, {results.count('✗')} failed, {results.count('-')} skipped", sep="")
    return 1 if "✗" in results else 0


def make_check_lines(entries: list[dict], read: Callable[[Path], str | None], only_check: bool) -> bool:
    """Updates check-lines.json unless `only_check` is set, and returns whether it now agrees with these notebooks."""
    course = {}
    # A copy takes the next free number, so this order puts it after its original.
    for entry in sorted(find([]), key=by_number):
        with suppress(*UNREADABLE):  # The notebook's own run reports the fault.
            notebook = parse(read(source_of(entry)))
            # An exercise is made from its solution, because its own file may have a learner's answers.
            course[str(source_of(entry))] = exercise_of(notebook) if "solution" in entry else notebook
    files = [file for entry in entries if (file := str(source_of(entry))) in course]
    changed = find_changed_entries(files, course)
    if not changed:
        return True
    if only_check:
        owners = find_owners(course)
        outdated = {owners[cell_id] for cell_id in changed}
        numbers = " ".join(entry["number"] for entry in entries if str(source_of(entry)) in outdated)
        print(
            f"✗ {CHECK_LINES} is out of date for {', '.join(changed)}. "
            f"Run `npm run make -- {numbers}`, and `git add` its results."
        )
        return False
    save_entries(changed)
    print(f"{CHECK_LINES} was updated for {', '.join(changed)}.", flush=True)
    return True


async def fresh(entry: dict, notebook, missing: dict[str, str], with_exercise: bool) -> dict[Path, str]:
    """The notebook after a run and, for a solution, the exercise made from it, which has to run to its end, too."""
    await run(notebook, entry, missing)
    texts = {source_of(entry): text_of(stamped(notebook))}
    if with_exercise and "solution" in entry:
        exercise = stamped(exercise_of(notebook))
        texts[Path(entry["file"])] = text_of(exercise)
        await run(exercise, entry, missing)
    return texts


async def run(notebook, entry: dict, missing: dict[str, str]) -> None:
    recorded = [(cell, list(cell.outputs)) for cell in notebook.cells if reason_to_skip(cell, missing)]
    client = NotebookClient(
        notebook,
        kernel_name="tslab",
        timeout_func=lambda cell: None if is_grade(cell) else entry["timeLimitSeconds"],  # a grade has its own limits
        record_timing=False,
        coalesce_streams=True,
        resources={"metadata": {"path": str(source_of(entry).parent)}},
    )
    with unix_sockets() as config:
        client.update_config(config)
        await client.async_execute()
    drop_progress(notebook.cells)
    for cell, outputs in recorded:
        cell.outputs = outputs
    for cell in notebook.cells:
        if "outputs-not-kept" in cell.metadata.get("tags", []):  # they depend on the learner's own file
            cell.outputs, cell.execution_count = [], None


def save(texts: dict[Path, str], source: Path, original: str) -> None:
    """Writes the results of a run, unless their source has changed since it was read."""
    if saved(source) != original:
        raise ValueError(f"{source} was saved during the run, so nothing was written. Run the command again.")
    for file, text in texts.items():
        if file != source:
            write_keeping_answers(file, text)
        else:
            write(file, text)


def export(entries: list[dict], folder: Path, solved: bool) -> int:
    exercises = [entry for entry in entries if "solution" in entry]
    if not exercises:
        raise SystemExit("--to and --solved write exercises, and none was named.")
    if folder.resolve() == Path("solutions").resolve():
        raise SystemExit("That would overwrite the solutions: name another directory.")
    for entry in exercises:
        file = folder / Path(entry["file"]).name
        try:
            solution = parse(saved(source_of(entry)))
            exercise = stamped(exercise_of(solution))
            if solved:
                answers = {cell.id: cell.source for cell in solution.cells}
                for cell in exercise.cells[1:]:  # the title stays the exercise's
                    cell.source = answers[cell.id]
            folder.mkdir(parents=True, exist_ok=True)
            write_keeping_answers(file, text_of(exercise))
        except UNREADABLE as error:
            raise SystemExit(f"Can't make {file} from {source_of(entry)}: {error}") from None
        print(f"✓ {file}")
    return 0


def by_number(entry: dict) -> tuple[int, str]:
    number = str(entry["number"])
    return len(number), number


def source_of(entry: dict) -> Path:
    return Path(entry.get("solution", entry["file"]))


def is_grade(cell) -> bool:
    return "await grade(" in cell.source


def saved(file: Path) -> str | None:
    return file.read_text("utf-8-sig", "surrogateescape") if file.exists() else None


def parse(text: str | None):
    if text is None:
        raise FileNotFoundError("The manifest lists this notebook, but it's missing (for --check, `git add` it).")
    text.encode()  # fails on what wasn't UTF-8, before the file is opened for writing
    return without_marks(read_notebook(text))


def write_keeping_answers(file: Path, replacement: str) -> None:
    if file.exists() and saved(file) != replacement and not is_unedited(file.read_bytes()):
        replace_keeping_copy(file, replacement)
    else:
        write(file, replacement)


def difference(file: Path, old: str, text: str) -> str:
    before, after = old.splitlines(), text.splitlines()
    lines = difflib.unified_diff(before, after, f"{file}", "a fresh run", n=1, lineterm="")
    return "".join(f"{line[:200]}\n" for line in [*lines][:20])


sys.exit(asyncio.run(main()))
