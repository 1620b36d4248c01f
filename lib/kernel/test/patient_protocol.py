"""Runs the tests of protocol.py, which by themselves wait only 0.1 s for each message that a kernel publishes."""

import unittest
from typing import Any
from unittest.mock import patch

import protocol
from jupyter_kernel_test.msgspec_v5 import validate_message  # type: ignore[import-untyped]
from start import LIB, start

PATIENCE_SECONDS = 60


class PatientKernelTests(protocol.KernelTests):
    @classmethod
    def setUpClass(cls) -> None:
        """Unlike the inherited method, this one retries if another process takes one of the kernel's ports."""
        cls.km, cls.kc, _ = start(cls.kernel_name, str(LIB))

    def flush_channels(self) -> None:
        """Reads both channels up to the end of a new request, because silence doesn't prove that they are empty."""
        last_id = self.kc.kernel_info()
        for channel in (self.kc.shell_channel, self.kc.iopub_channel):
            while True:
                message = channel.get_msg(timeout=PATIENCE_SECONDS)
                validate_message(message)
                is_busy = message["content"].get("execution_state") == "busy"
                if message["parent_header"]["msg_id"] == last_id and not is_busy:
                    break

    def execute_helper(self, *args: Any, **options: Any) -> Any:
        get_msg = self.kc.iopub_channel.get_msg
        with patch.object(self.kc.iopub_channel, "get_msg", lambda timeout: get_msg(timeout=PATIENCE_SECONDS)):
            return super().execute_helper(*args, **options)


unittest.main()
