"""Speaks Jupyter's protocol for kernel.ts beside it: reads a command a line, and answers with a line, both JSON."""

import json
import sys

from start import start

manager, client, _ = start(*sys.argv[1:])


def run(code, stop=None):
    """Runs a cell; with `stop`, presses the stop button when an output has that text."""
    outputs = []
    stopped = {}

    def hear(message):
        content = message["content"]
        if message["msg_type"] == "stream":
            outputs.append(content["text"])
        elif message["msg_type"] == "error":
            outputs.append("\n".join(content["traceback"]))
        elif "data" in content:
            if message["msg_type"] == "update_display_data":
                outputs.pop()
            outputs.append(content["data"].get("text/plain", str(content["data"])))
        if stop is not None and not stopped and outputs and stop in outputs[-1]:
            stopped["stoppedAt"] = outputs[-1]
            manager.interrupt_kernel()

    reply = client.execute_interactive(code, output_hook=hear, timeout=60)
    if stopped:
        manager._control_socket.recv_multipart()  # until it's answered, it could end the next cell, too
    return {"status": reply["content"]["status"], "output": "".join(outputs), **stopped}


def run_cell(code, metadata):
    """Runs a cell with the metadata that JupyterLab sends, such as the cell's id."""
    client.session.metadata = metadata
    try:
        return run(code)
    finally:
        client.session.metadata = {}


def run_in_notebook(code, metadata, stop=None):
    """Runs a cell with the metadata of the course's JupyterLab, and returns its outputs."""
    outputs = []
    stopped = False

    def hear(message):
        nonlocal stopped
        kind, content = message["msg_type"], message["content"]
        if kind == "update_display_data":
            for output in outputs:
                if output.get("transient") == content["transient"]:
                    output.setdefault("earlier", []).append(output["data"].get("text/plain"))
                    output["data"] = content["data"]
        elif kind in ("stream", "error", "display_data", "execute_result"):
            outputs.append({"output_type": kind, **content})
        if stop is not None and not stopped and stop in json.dumps(content.get("data", "")):
            stopped = True
            manager.interrupt_kernel()

    client.session.metadata = metadata
    try:
        client.execute_interactive(code, output_hook=hear, timeout=180, stop_on_error=False)
    finally:
        client.session.metadata = {}
    if stopped:
        manager._control_socket.recv_multipart()
    return outputs


def metadata_of(code):
    """Runs a cell, and returns the metadata of its result."""
    messages = []
    client.execute_interactive(code, output_hook=messages.append, timeout=60)
    return next((each["content"]["metadata"] for each in messages if each["msg_type"] == "execute_result"), None)


def ask(kind, code, at):
    return getattr(client, kind)(code, at, reply=True, timeout=60)["content"]


def crash(code):
    """Runs a cell that ends the kernel, and starts the next one."""
    client.execute(code)
    manager.provisioner.process.wait()
    manager.restart_kernel()
    client.wait_for_ready(timeout=60)


print(json.dumps(manager.provisioner.pid), flush=True)
for line in sys.stdin:
    command, *arguments = json.loads(line)
    print(json.dumps(globals()[command](*arguments)), flush=True)
client.stop_channels()
manager.shutdown_kernel()
