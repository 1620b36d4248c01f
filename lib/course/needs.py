"""Installs the servers that notebooks need, and finds the notebooks and cells that lack one."""

import json
import os
import subprocess
from typing import Any

from nbformat import NotebookNode

# No cell has a recorded result for these programs, so a notebook that lists one can't run without it.
REQUIRED_PROGRAMS = ["redis", "postgres"]

# A cell that has one of these tags shows a recorded result if any of the tag's programs is missing.
PROGRAMS_OF_TAG = {
    "needs-etcd": ["etcd"],
    "needs-libfaketime": ["libfaketime"],
    "needs-zookeeper": ["zookeeper"],
    "needs-kube-apiserver": ["etcd", "kube-apiserver"],
}


def prepare_programs(entries: list[dict[str, Any]]) -> dict[str, str]:
    """Installs the programs of these manifest entries. Returns those that are still missing, with advice."""
    programs = sorted({program for entry in entries for program in entry.get("programs", [])})
    if not programs:
        return {}
    reply = subprocess.check_output(["node", "lib/dist/course/commands/offline.js", "--json", *programs])
    # A cell must not try a failed installation again, because that would count against its time limit.
    os.environ["LEASE_LAB_OFFLINE"] = "1"
    missing: dict[str, str] = json.loads(reply)["missing"]
    return missing


def reason_not_to_run(entry: dict[str, Any], missing: dict[str, str]) -> str | None:
    """Returns the advice for a missing program without which a manifest entry can't run at all."""
    required = [program for program in entry.get("programs", []) if program in REQUIRED_PROGRAMS]
    return next((missing[program] for program in required if program in missing), None)


def reason_to_skip(cell: NotebookNode, missing: dict[str, str]) -> str | None:
    """Returns the advice for a missing program that the cell's tags ask for, or None if the cell can run."""
    programs = [program for tag in cell.metadata.get("tags", []) for program in PROGRAMS_OF_TAG.get(tag, [])]
    return next((missing[program] for program in programs if program in missing), None)
