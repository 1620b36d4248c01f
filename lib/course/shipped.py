"""Records the notebooks that `make` has written, and their data files, in lib/shipped.json.

With that record, the tests can tell the course's own version of a file from one that a learner has edited or only run.
Each hash is the id that git gives the file's content, so the tests can also fetch that version from any history.
"""

import hashlib
import json
from pathlib import Path

from notebooks import MANIFEST, write

RECORD = Path("lib/shipped.json")


def record_shipped(written: list[Path]) -> None:
    """Updates the hashes of these notebooks and of the data files, and drops those of files that are gone."""
    before = RECORD.read_text("utf8") if RECORD.exists() else "{}"
    data = sorted(Path("data").glob("*.csv"))
    hashes = json.loads(before) | {file.as_posix(): blob_id(file.read_bytes()) for file in [*written, *data]}
    listed = [entry.get(key) for entry in MANIFEST["notebooks"] for key in ("file", "solution")]
    kept = {name: hashes[name] for name in sorted(hashes) if name in listed or Path(name) in data}
    text = json.dumps(kept, indent=2) + "\n"
    if text != before:  # Any write to lib makes the next kernel check whether it has to be compiled.
        write(RECORD, text)


def blob_id(content: bytes) -> str:
    return hashlib.sha1(b"blob %d\0" % len(content) + content, usedforsecurity=False).hexdigest()
