"""Starts the course's kernel as Jupyter does, and runs one cell. `doctor` uses it.

If the cell doesn't run cleanly, the exit code is 1, and the error output has the cause.
"""

import sys
from typing import Any, cast

from jupyter_client.blocking.client import BlockingKernelClient
from jupyter_client.manager import run_kernel

CELL = "import { FakeClock } from '../lib'; new FakeClock();"
TIME_LIMIT_SECONDS = 120

problems: list[str] = []


def note_problem(message: dict[str, Any]) -> None:
    content = message["content"]
    if message["msg_type"] == "error":
        problems.append(content["evalue"])
    elif content.get("name") == "stderr":  # The kernel warns on stderr if it can't check types.
        problems.append(content["text"].strip())


with run_kernel(kernel_name="tslab", cwd=sys.argv[1], startup_timeout=TIME_LIMIT_SECONDS) as client:
    blocking = cast(BlockingKernelClient, client)  # run_kernel declares only the base class.
    blocking.execute_interactive(CELL, output_hook=note_problem, timeout=TIME_LIMIT_SECONDS)
if problems:
    sys.exit(f"Error: {problems[0]}")
