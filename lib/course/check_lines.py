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


def find_changed_entries(notebooks: list[NotebookNode]) -> dict[str, Any]:
    """Returns the entries of these notebooks that are missing or different in the table, by their cells' ids."""
    entries = json.loads(subprocess.check_output(["node", EXTRACTOR], input=json.dumps(notebooks).encode()))
    table = read_table()
    return {cell_id: entry for cell_id, entry in entries.items() if entry != table.get(cell_id)}


def save_entries(entries: dict[str, Any]) -> None:
    CHECK_LINES.parent.mkdir(parents=True, exist_ok=True)
    write(CHECK_LINES, json.dumps(read_table() | entries, indent=2, ensure_ascii=False) + "\n")


def read_table() -> dict[str, Any]:
    return json.loads(CHECK_LINES.read_bytes()) if CHECK_LINES.exists() else {}
