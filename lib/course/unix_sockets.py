"""Connects to a kernel without TCP, because another process can take a port before the kernel binds it."""

from collections.abc import Iterator
from contextlib import contextmanager
from tempfile import TemporaryDirectory, gettempdir

from traitlets.config import Config


@contextmanager
def unix_sockets() -> Iterator[Config]:
    """Yields Jupyter's settings for one kernel. A socket's whole path is limited to about 100 bytes."""
    with TemporaryDirectory(dir=None if len(gettempdir().encode()) < 70 else "/tmp") as directory:
        yield Config(KernelManager={"transport": "ipc", "ip": f"{directory}/kernel"})
