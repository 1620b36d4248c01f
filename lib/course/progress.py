"""Keeps progress reports out of saved notebooks, because they appear only in a first run or a slow one.

`make` always runs the course's own kernel. There the library reports its progress through the kernel's progress line
(kernel/protocol/display.ts) instead of stderr, and that line is marked in its metadata.
"""

from typing import Any, TypedDict

Output = dict[str, Any]


class Cell(TypedDict, total=False):
    outputs: list[Output]


def drop_progress(cells: list[Cell]) -> None:
    """Removes the progress lines from the outputs of these cells."""
    for cell in cells:
        if "outputs" in cell:
            cell["outputs"] = without_progress(cell["outputs"])


def without_progress(outputs: list[Output]) -> list[Output]:
    """Returns the outputs without progress lines, and joins the parts of stdout that such a line had separated."""
    kept: list[Output] = []
    for output in outputs:
        if output.get("metadata", {}).get("progress"):
            continue
        if kept and kept[-1].get("name") == output.get("name") == "stdout":
            kept[-1]["text"] = "".join([*kept[-1]["text"], *output["text"]])
        else:
            kept.append(output)
    return kept
