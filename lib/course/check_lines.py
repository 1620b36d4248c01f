"""Keeps check-lines.json up to date, from which the kernel and the pages tell a learner how to restore a cell.

No entry is ever removed, because an update keeps a cell that a learner has edited, even if the course has dropped it.
"""

import json
import subprocess
from pathlib import Path
from typing import Any

from nbformat import NotebookNode

from notebooks import write

CHECK_LINES = Path("lib/kernel/notebook/check-lines.json")
# The entries are extracted in Node, because that needs a parser for TypeScript.
EXTRACTOR = Path(__file__).parent.parent / "dist/course/check-lines.js"
# This cell was released with the same id as a cell of lesson 11, to which that id's entry belongs.
RELEASED_DUPLICATE = ("notebooks/07-model-a-race.ipynb", "ts-import-explore-type-world-from-lib-const")


def find_changed_entries(files: list[str], course: dict[str, NotebookNode]) -> dict[str, Any]:
    """Returns the entries of these files that are missing or different in the table, by their cells' ids.

    `course` has every notebook by its file, with an original before its copies. A copied cell that has kept its id
    gets a warning instead of an entry, because it would replace the original's entry.
    """
    owners = find_owners(course)
    table = read_table()
    own_cells = [cell for file in files for cell in course[file].cells if owners.get(cell.get("id")) == file]
    entries = extract_entries(own_cells)
    # A copy may have turned an ordinary cell into a task, whose id isn't in the table yet.
    ids_needing_entry = {*table, *extract_entries([cell for file in files for cell in course[file].cells])}
    for file in files:
        for cell_id in cell_ids(file, course[file]):
            if owners[cell_id] != file and cell_id in ids_needing_entry:
                warn_of_copy(cell_id, file, owners[cell_id])
    return {cell_id: entry for cell_id, entry in entries.items() if entry != table.get(cell_id)}


def find_owners(course: dict[str, NotebookNode]) -> dict[str, str]:
    """Returns the first file in which each cell id occurs."""
    owners: dict[str, str] = {}
    for file, notebook in course.items():
        for cell_id in cell_ids(file, notebook):
            owners.setdefault(cell_id, file)
    return owners


def cell_ids(file: str, notebook: NotebookNode) -> list[str]:
    return [cell.id for cell in notebook.cells if "id" in cell and (file, cell.id) != RELEASED_DUPLICATE]


def extract_entries(cells: list[NotebookNode]) -> dict[str, Any]:
    output = subprocess.check_output(["node", EXTRACTOR], input=json.dumps([{"cells": cells}]).encode())
    entries: dict[str, Any] = json.loads(output)
    return entries


def warn_of_copy(cell_id: str, copy: str, original: str) -> None:
    print(
        f'Warning: {copy} and {original} both have a cell with the id "{cell_id}". {CHECK_LINES.name} records only '
        "the second notebook's cell, so learners may get wrong advice about a missing check.\n"
        f'  Open {copy} in a text editor, add a suffix to that cell\'s "id" to make it unique, and run make again.',
        flush=True,
    )


def save_entries(entries: dict[str, Any]) -> None:
    CHECK_LINES.parent.mkdir(parents=True, exist_ok=True)
    write(CHECK_LINES, json.dumps(read_table() | entries, indent=2, ensure_ascii=False) + "\n")


def read_table() -> dict[str, Any]:
    return json.loads(CHECK_LINES.read_bytes()) if CHECK_LINES.exists() else {}
