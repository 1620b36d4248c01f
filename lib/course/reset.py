"""Gives lessons and exercises back as they were, and keeps your copy beside them.

npm run reset -- 1     exercise 1
npm run reset -- 04    lesson 04
"""

import argparse
import subprocess
from contextlib import suppress
from pathlib import Path

from exercise import exercise_of
from notebooks import committed, find_each, git, is_unedited, read_notebook, replace_keeping_copy, stamped, text_of, write


def fresh(entry: dict) -> tuple[str | None, str]:
    """The text of a notebook, and what it's like. It's fresh even if the learner's changes were committed."""
    state = "without answers" if "solution" in entry else "as it was shipped"
    if (text := committed(Path(entry["file"]), "HEAD")) and is_unedited(text):
        return text, state
    if pulled := git("merge-base", "HEAD", "@{upstream}"):
        if (shipped := committed(Path(entry["file"]), pulled.strip())) and is_unedited(shipped):
            return shipped, state
    if "solution" in entry and (solution := committed(Path(entry["solution"]), "HEAD")):
        with suppress(ValueError):  # If the solution is damaged too, the history may still have the exercise.
            return text_of(stamped(exercise_of(read_notebook(solution)))), state
    # During an unfinished pull, the course may be only in MERGE_HEAD.
    for commit in (git("log", "--format=%H", "--ignore-missing", "HEAD", "MERGE_HEAD", "--", entry["file"]) or "").split():
        if (older := committed(Path(entry["file"]), commit)) and is_unedited(older):
            return older, state
    return text, "as it was last committed"


parser = argparse.ArgumentParser("npm run reset --", None, __doc__, formatter_class=argparse.RawTextHelpFormatter)
parser.add_argument("numbers", nargs="+", help="of lessons (04) and exercises (1), or parts of names that match one each")

entries = find_each(parser.parse_args().numbers)
# The copy that's kept should be a notebook that opens, and git shouldn't stay in mid-merge.
if git("ls-files", "--unmerged") and subprocess.run(["node", "lib/course/update/main.mjs", "--rescue"]).returncode:
    raise SystemExit(1)

unavailable = []
for entry in entries:
    file = Path(entry["file"])
    text, state = fresh(entry)
    if text is None:
        unavailable.append(str(file))
        continue
    if file.exists() and file.read_bytes() == text.encode():
        print(f"{file} was not changed, because it is already {state}.")
        continue
    if file.exists():
        replace_keeping_copy(file, text)
    else:
        file.parent.mkdir(exist_ok=True)
        write(file, text)
    print(f"{file} has been restored, {state}. If JupyterLab still shows your version, choose File > Reload Notebook from Disk.")
if unavailable:
    raise SystemExit(f"This course has no unedited copy of {', '.join(unavailable)}: take one from your download.")
