"""Starts a kernel with Jupyter's own client."""

import atexit
import socket
import subprocess
import time
from pathlib import Path
from queue import Empty

from jupyter_client.connect import port_names
from jupyter_client.manager import KernelManager

LIB = Path(__file__).resolve().parents[2]
# Without a limit, ZeroMQ waits forever to send to a port that another program has taken.
SEND_TIMEOUT_MS = 10_000


def reserve_port() -> int:
    """Returns a port that the system won't offer to other programs, because a connection on it is in TIME_WAIT.

    Jupyter's own choice stays free until the kernel opens it. Plain tslab needs seconds for that, and it keeps running
    without a port that a parallel test has taken in the meantime.
    """
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()):
        server.accept()[0].close()
        return int(server.getsockname()[1])


def start(name: str, folder: str, signature_scheme: str = "hmac-sha256"):
    """Returns also after how many milliseconds a first cell was answered. Plain tslab sometimes can't open its sockets."""
    for _ in range(3):
        manager = KernelManager(kernel_name=name, cache_ports=False, **{port: reserve_port() for port in port_names})
        manager.context.sndtimeo = SEND_TIMEOUT_MS
        manager.session.signature_scheme = signature_scheme
        started = time.perf_counter()
        manager.start_kernel(cwd=folder, stderr=subprocess.DEVNULL)
        atexit.register(manager.shutdown_kernel, now=True)  # after Ctrl-C, plain tslab would stay
        client = manager.client()
        client.context.sndtimeo = SEND_TIMEOUT_MS
        client.start_channels()
        client.execute("1 + 1")
        try:
            while manager.is_alive() and time.perf_counter() < started + 60:
                if client.shell_channel.socket.poll(100):
                    break
            client.get_shell_msg(timeout=0)
            first_ms = 1000 * (time.perf_counter() - started)
            client.wait_for_ready(timeout=60)
            return manager, client, first_ms
        except Empty:
            client.stop_channels()
            manager.shutdown_kernel(now=True)
    raise TimeoutError(f"{name} doesn't answer")
