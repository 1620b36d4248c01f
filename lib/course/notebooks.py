"""Finds notebooks by their numbers in the manifest, and keeps copies of what a learner changed."""

import hashlib
import json
import os
import shutil
import subprocess
import time
from pathlib import Path

import nbformat

MANIFEST = json.loads(Path("lib/manifest.json").read_text("utf8"))
ORIGINAL = Path(".lease-lab/original")  # the course as shipped, where it isn't a clone


def find(numbers: list[str]) -> list[dict]:
    """The entries with these numbers (03 for a lesson, 1 for an exercise) or parts of a name; without any, all."""
    entries = MANIFEST["notebooks"]
    for number in numbers:
        if not any(matches(entry, number) for entry in entries):
            listed = ", ".join(each["number"] for each in entries)
            raise SystemExit(f"There's no notebook {number} in lib/manifest.json, which lists only {listed}.")
    return [entry for entry in entries if not numbers or any(matches(entry, number) for number in numbers)]


def find_each(names: list[str]) -> list[dict]:
    """Returns the one entry that each name identifies, and exits if a name matches no entry or several."""
    found = []
    for name in names:
        # A solution's path doesn't count, because it names another file than the entry's exercise.
        entries = [entry for entry in find([name]) if name == entry["number"] or name in entry["file"]]
        if not entries:
            raise SystemExit(f'"{name}" matches only solutions, so nothing was changed. Name a lesson or an exercise.')
        if len(entries) > 1:
            choices = "".join(f"\n  {entry['number']:>2}  {entry['file']}" for entry in entries)
            raise SystemExit(f'"{name}" matches several notebooks, so nothing was changed. Use their numbers:{choices}')
        found += entries
    return [entry for entry in MANIFEST["notebooks"] if entry in found]


def matches(entry: dict, name: str) -> bool:
    if name.isdigit() or not name:
        return entry["number"] == name
    return name in entry["file"] or name in entry.get("solution", "")


def committed(file: Path, commit: str = "") -> str | None:
    """A notebook as it's in a commit; without one, as it's staged. Outside a clone, as it was shipped."""
    if ORIGINAL.exists():
        return decode((ORIGINAL / file).read_bytes()) if (ORIGINAL / file).exists() else None
    return git("show", f"{commit}:{file.as_posix()}")


def decode(content: bytes) -> str:
    """Returns a file's text with Unix line endings. It accepts the same encodings as update/notebook.mjs."""
    try:
        text = content.decode(json.detect_encoding(content))
    except UnicodeDecodeError:
        text = content.decode("cp1252", "replace")
    return text.replace("\r\n", "\n")


def read_notebook(text: str) -> nbformat.NotebookNode:
    """Parses a notebook, and raises ValueError if it's damaged. It rejects the same cells as update/notebook.mjs."""
    try:
        notebook = nbformat.reads(text, 4)
        for number, cell in enumerate(notebook.cells, 1):
            if cell.get("cell_type") not in ("code", "markdown", "raw") or not isinstance(cell.get("source"), str):
                raise ValueError(f"Cell {number} has no valid type or text. Save the notebook in JupyterLab.")
        # nbformat only logs most faults when it reads, and fails on them later, when it writes.
        nbformat.v4.writes(stamped(notebook))
    except (AttributeError, KeyError, TypeError, nbformat.ValidationError) as error:
        raise ValueError(f"The notebook is damaged ({error}). Save it in JupyterLab, or reset it.") from None
    return notebook


def text_of(notebook) -> str:
    """As JupyterLab saves it."""
    return nbformat.writes(notebook) + "\n"


def stamped(notebook):
    """With its format, and a checksum that tells without git whether a cell was edited (see update/notebook.mjs)."""
    sources = "\0".join(cell.source.replace("\r\n", "\n") for cell in notebook.cells)
    stamp = {"format": MANIFEST["format"], "checksum": hashlib.sha256(sources.encode()).hexdigest()[:16]}
    metadata = {**notebook.metadata, "lease_lab": {**notebook.metadata.get("lease_lab", {}), **stamp}}
    return nbformat.from_dict({**notebook, "metadata": metadata})


def is_unedited(content: bytes | str) -> bool:
    try:
        notebook = read_notebook(decode(content) if isinstance(content, bytes) else content)
        return stamped(notebook) == notebook
    except ValueError:
        return False


def replace_keeping_copy(file: Path, text: str) -> None:
    copy = file.with_suffix(time.strftime(".kept-%Y-%m-%d-%H%M%S.ipynb"))
    while copy.exists():
        copy = copy.with_stem(f"{copy.stem}-2")
    try:
        # We are about to replace the file. Jupyter writes in place, so a save until then reaches the link too.
        os.link(file.resolve(), copy)
    except OSError:  # Some disks have no links.
        shutil.copy2(file, copy)
    try:
        write(file, text)
    except OSError:
        copy.unlink()  # The file is unchanged, and a link to it would change with every later save.
        raise
    print(f"Your copy is kept as {copy}.")


def write(file: Path, text: str) -> None:
    """Replaces a file atomically. It keeps its permissions, and a symbolic link stays a link."""
    file = file.resolve()
    partial = file.with_name(f".{file.name}.{os.getpid()}.partial")
    try:
        with partial.open("w", encoding="utf8") as stream:
            if file.exists():
                shutil.copymode(file, partial)
            stream.write(text)
        partial.replace(file)
    finally:
        partial.unlink(missing_ok=True)


def git(*args: str) -> str | None:
    try:
        return decode(subprocess.run(["git", *args], check=True, capture_output=True).stdout)
    except (FileNotFoundError, subprocess.CalledProcessError):
        return None
