"""Fails if the system offers another program a port that a test's kernel has yet to open."""

import socket
from unittest.mock import patch

from jupyter_client.manager import KernelManager
from start import LIB, start

write_connection_file = KernelManager.write_connection_file
offered: set[int] = set()


def ask_for_free_ports(manager: KernelManager) -> None:
    """Acts like a parallel test, at the moment when the kernel's ports have been chosen."""
    write_connection_file(manager)
    for _ in range(60_000):
        with socket.socket() as other:
            other.bind(("127.0.0.1", 0))
            offered.add(other.getsockname()[1])


with patch.object(KernelManager, "write_connection_file", ask_for_free_ports):
    manager, client, _ = start("tslab", str(LIB))
client.stop_channels()
assert offered, "Jupyter didn't call write_connection_file, so this test asked for no ports."
assert offered.isdisjoint(manager.ports), f"These ports were still free: {offered.intersection(manager.ports)}."
