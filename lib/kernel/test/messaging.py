"""The parts of Jupyter's messaging specification that jupyter_kernel_test leaves out."""

import json
import unittest
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from typing import Any

from start import LIB, start

Message = dict[str, Any]

manager, client, _ = start("tslab", str(LIB))
# If the kernel was slow to start, the client has asked it more than once. This discards the extra replies.
client.kernel_info(reply=True, timeout=60)


def execute(code: str, **options: Any) -> tuple[Message, list[str]]:
    """The reply, and the types of what was published."""
    published: list[Message] = []
    reply = client.execute_interactive(code, output_hook=published.append, timeout=60, **options)
    return reply["content"], [each["msg_type"] for each in published if each["msg_type"] != "status"]


def send_all(*cells: str, clock_offset_hours: int = 0, stop_on_error: bool = True) -> list[str]:
    """Sends the cells without waiting for a reply, and returns the ids of their requests."""
    requests = [client.session.msg("execute_request", {"code": code, "stop_on_error": stop_on_error}) for code in cells]
    for request in requests:
        request["header"]["date"] += timedelta(hours=clock_offset_hours)
        client.shell_channel.send(request)
    return [request["header"]["msg_id"] for request in requests]


def replies_to(ids: list[str]) -> list[Message]:
    return [client.get_shell_msg(timeout=60)["content"] for _ in ids]


def stop_when_it_prints(request_id: str) -> None:
    while True:
        message = client.get_iopub_msg(timeout=60)
        if message["msg_type"] == "stream" and message["parent_header"]["msg_id"] == request_id:
            break
    client.control_channel.send(client.session.msg("interrupt_request", {}))
    client.get_control_msg(timeout=60)


def send_comm_message(msg_type: str, content: Message) -> list[tuple[str, Message]]:
    """Sends a message that has no reply, and returns what the kernel published because of it."""
    message = client.session.msg(msg_type, content)
    client.shell_channel.send(message)
    return published_for(message)


def published_for(message: Message) -> list[tuple[str, Message]]:
    """Returns what the kernel published because of the latest message, whose reply must already have been read."""
    next_id = client.kernel_info()
    published = []
    while (each := client.get_iopub_msg(timeout=60))["parent_header"]["msg_id"] != next_id:
        if each["parent_header"]["msg_id"] == message["header"]["msg_id"]:
            published.append((each["msg_type"], each["content"]))
    assert client.get_shell_msg(timeout=60)["parent_header"]["msg_id"] == next_id
    return published


@contextmanager
def unreadable_metadata() -> Iterator[None]:
    """Makes the kernel's own code throw for each cell, because it can't convert this cell's code to a string."""
    client.session.metadata = {"codeOfCells": {"a": {"toString": None}}}
    try:
        yield
    finally:
        client.session.metadata = {}


class Messaging(unittest.TestCase):
    def test_the_kernel_names_its_own_implementation(self) -> None:
        info = client.kernel_info(reply=True, timeout=60)["content"]
        version = json.loads((LIB.parent / "package.json").read_text())["version"]
        self.assertEqual((info["implementation"], info["implementation_version"]), ("lease-lab", version))

    def test_a_silent_cell_publishes_nothing(self) -> None:
        for code, status in [("console.log(1); 2", "ok"), ("throw 1", "error")]:
            reply, published = execute(code, silent=True)
            self.assertEqual((reply["status"], published), (status, []))

    def test_only_cells_in_the_history_are_counted(self) -> None:
        count = execute("1")[0]["execution_count"]
        self.assertEqual(execute("1", store_history=False)[0]["execution_count"], count)
        self.assertEqual(execute("1", silent=True)[0]["execution_count"], count)
        self.assertEqual(execute("1")[0]["execution_count"], count + 1)

    def test_user_expressions_are_evaluated_after_the_cell(self) -> None:
        reply, published = execute("const six = 6;", user_expressions={"bad": "seven", "good": "six * 7"})
        values = reply["user_expressions"]
        self.assertEqual(values["good"], {"status": "ok", "data": {"text/plain": "42"}, "metadata": {}})
        self.assertEqual(values["bad"]["status"], "error")
        self.assertEqual(published, ["execute_input"])

    def test_a_failure_aborts_the_queue_whatever_the_clients_clock_shows(self) -> None:
        for hours in (1, -1, 0):
            # The first cell fails only when it is stopped, so the second is certainly in the queue by then.
            ids = send_all("console.log(1); await new Promise(() => {})", "2", clock_offset_hours=hours)
            stop_when_it_prints(ids[0])
            failed, queued = replies_to(ids)
            self.assertEqual((failed["status"], queued), ("error", {"status": "aborted"}))
            self.assertEqual(replies_to(send_all("3", clock_offset_hours=hours))[0]["status"], "ok")

    def test_without_stop_on_error_the_queue_runs(self) -> None:
        replies = replies_to(send_all("throw 1", "2", stop_on_error=False))
        self.assertEqual([reply["status"] for reply in replies], ["error", "ok"])

    def test_an_error_in_the_kernels_own_code_is_published_once(self) -> None:
        with unreadable_metadata():
            reply, published = execute("1")
        self.assertEqual((reply["status"], reply["ename"], published), ("error", "TypeError", ["error"]))
        self.assertEqual(set(reply), {"status", "execution_count", "ename", "evalue", "traceback"})

    def test_an_error_in_the_kernels_own_code_is_not_published_for_a_silent_cell(self) -> None:
        with unreadable_metadata():
            reply, published = execute("1", silent=True)
        self.assertEqual((reply["status"], published), ("error", []))

    def test_an_error_in_the_kernels_own_code_aborts_the_queue(self) -> None:
        # The first cell waits until it is stopped, so the others are in the queue by then.
        ids = send_all("console.log(1); await new Promise(() => {})", stop_on_error=False)
        with unreadable_metadata():
            ids += send_all("2")
        ids += send_all("3")
        stop_when_it_prints(ids[0])
        self.assertEqual([reply["status"] for reply in replies_to(ids)], ["error", "error", "aborted"])

    def test_a_failed_completion_publishes_no_output(self) -> None:
        request = client.session.msg("complete_request", {"code": None, "cursor_pos": 0})
        client.shell_channel.send(request)
        self.assertEqual(client.get_shell_msg(timeout=60)["content"]["status"], "error")
        self.assertEqual([msg_type for msg_type, _ in published_for(request)], ["status", "status"])

    def test_buffers_are_not_signed(self) -> None:
        client.session.send(client.shell_channel.socket, "kernel_info_request", {}, buffers=[b"\x00\xff"])
        self.assertEqual(client.get_shell_msg(timeout=30)["msg_type"], "kernel_info_reply")

    def test_a_comm_is_closed_as_soon_as_it_is_opened(self) -> None:
        busy, idle = [("status", {"execution_state": state}) for state in ("busy", "idle")]
        comm = {"comm_id": "first", "data": {}}
        published = send_comm_message("comm_open", {**comm, "target_name": "jupyter.widget"})
        self.assertEqual(published, [busy, ("comm_close", comm), idle])
        for msg_type in ("comm_msg", "comm_close"):
            self.assertEqual(send_comm_message(msg_type, comm), [busy, idle])

    def test_messages_are_signed_with_the_scheme_of_the_connection_file(self) -> None:
        for scheme in ("hmac-sha512", "hmac-sha3_256", "hmac-blake2b"):
            _, own_client, _ = start("tslab", str(LIB), scheme)
            self.addCleanup(own_client.stop_channels)
            self.assertEqual(own_client.kernel_info(reply=True, timeout=15)["content"]["status"], "ok")

    def test_the_name_and_value_of_an_error_are_always_strings(self) -> None:
        for value, text in [("7", "7"), ("undefined", "undefined"), ("{ a: 1 }", "{ a: 1 }"), ("7n", "7n")]:
            reply, _ = execute(f"throw Object.assign(new Error(), {{ name: {value}, message: {value} }})")
            self.assertEqual((reply["ename"], reply["evalue"]), (text, text))

    def test_code_is_incomplete_only_if_another_line_could_fix_it(self) -> None:
        samples = {
            "invalid": ["}", "f())", "[1]]", "f(]", "'text"],
            "incomplete": ["f(", "1 +\n", "/* a", "`a${1}b", "if (1) { // a"],
        }
        for status, codes in samples.items():
            for code in codes:
                client.is_complete(code)
                self.assertEqual(client.get_shell_msg(timeout=60)["content"]["status"], status, code)


unittest.main()
