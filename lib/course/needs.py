"""Installs the servers that notebooks need, and finds the cells that lack an optional one."""

import json
import os
import subprocess

from nbformat import NotebookNode

# What stands in a notebook that needs the program: a call, or a cell's tag.
SIGNS = {
    "redis": ["startRedis"],
    "postgres": ["startPostgres", "check('4."],
    "etcd": ["startEtcd", "startKubernetes"],
    "libfaketime": ["needs-libfaketime"],
    "zookeeper": ["needs-zookeeper"],
    "kube-apiserver": ["needs-kube-apiserver"],
}


def prepare_programs(notebooks: str) -> dict[str, str]:
    """Returns the programs that can't be had, each with a sentence on how to get it."""
    programs = [program for program, signs in SIGNS.items() if any(sign in notebooks for sign in signs)]
    if not programs:
        return {}
    answer = subprocess.check_output(["node", "lib/dist/course/commands/offline.js", "--json", *programs])
    os.environ["LEASE_LAB_OFFLINE"] = "1"  # a second attempt would print its progress into a cell's output
    missing: dict[str, str] = json.loads(answer)["missing"]
    return missing


def reason_to_skip(cell: NotebookNode, missing: dict[str, str]) -> str | None:
    tags = cell.metadata.get("tags", [])
    return next((reason for program, reason in missing.items() if f"needs-{program}" in tags), None)
