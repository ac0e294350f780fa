"""Widget messages in a real kernel, while browser tabs create and delete their subshells."""

from __future__ import annotations

import sys
import time
from types import SimpleNamespace

import pytest

from k8slab.widgets.comm_routing import fix_comm_routing
from k8slab.widgets.dock import COMM_TARGET

pytest.importorskip("ipykernel", minversion="7")
manager = pytest.importorskip("jupyter_client.manager")

TIMEOUT = 90


class Client:
    """The messages that JupyterLab sends for any number of tabs."""

    def __init__(self, client):
        self.client = client

    def control(self, kind, **content):
        self.client.control_channel.send(self.client.session.msg(kind, content))
        return self.client.get_control_msg(timeout=TIMEOUT)["content"]

    def create_subshell(self):
        return self.control("create_subshell_request")["subshell_id"]

    def send(self, subshell, kind, **content):
        message = self.client.session.msg(kind, content)
        message["header"]["subshell_id"] = subshell
        self.client.shell_channel.send(message)

    def receive(self, comm, wanted):
        """Return the data of the comm's next message that passes a test."""
        deadline = time.monotonic() + TIMEOUT
        while time.monotonic() < deadline:
            content = self.client.get_iopub_msg(timeout=TIMEOUT)["content"]
            if content.get("comm_id") == comm and wanted(content["data"]):
                return content["data"]
        raise AssertionError("the kernel did not answer")

    def ask_terminal(self, subshell, comm, answer, **content):
        data = {"method": "custom", "content": {"view": "page", "tab": 1, **content}}
        self.send(subshell, "comm_msg", comm_id=comm, data=data)
        return self.receive(comm, lambda data: data.get("content", {}).get("k") == answer)["content"]


@pytest.fixture
def kernel():
    process, client = manager.start_new_kernel()
    yield Client(client)
    client.stop_channels()
    process.shutdown_kernel(now=True)


def test_the_terminal_and_the_dock_answer_after_another_tab_has_closed(kernel):
    setup = "%load_ext k8slab\nlab = Lab(workers=1)"
    assert kernel.client.execute_interactive(setup, timeout=TIMEOUT)["content"]["status"] == "ok"
    first, second = kernel.create_subshell(), kernel.create_subshell()
    kernel.send(second, "comm_open", comm_id="second", target_name=COMM_TARGET, data={})
    kernel.receive("second", lambda data: data.get("board"))
    kernel.send(second, "comm_msg", comm_id="second", data={"open": "terminal"})
    terminal = kernel.receive("second", lambda data: data.get("terminal"))["terminal"]
    kernel.ask_terminal(second, terminal, "clock", k="hello")
    kernel.ask_terminal(second, terminal, "clock", k="play")

    # The first tab causes the last message on each comm, and then closes the notebook.
    kernel.send(first, "comm_open", comm_id="first", target_name=COMM_TARGET, data={})
    kernel.receive("first", lambda data: data.get("board"))
    kernel.receive(terminal, lambda data: data.get("content", {}).get("k") == "clock")
    assert kernel.control("delete_subshell_request", subshell_id=first)["status"] == "ok"

    assert kernel.ask_terminal(second, terminal, "update", k="line", text="echo $((6*7))")["output"] == "42\n"
    kernel.send(second, "comm_msg", comm_id="second", data={"open": "terminal"})
    kernel.receive("second", lambda data: data.get("terminal") == terminal)

    kernel.control("delete_subshell_request", subshell_id=second)
    assert kernel.ask_terminal(second, terminal, "update", k="line", text="echo again")["output"] == "again\n"


def kernel_with(**manager):
    return SimpleNamespace(instance=lambda: SimpleNamespace(shell_channel_thread=SimpleNamespace(**manager)))


WHOLE = kernel_with(manager=SimpleNamespace(list_subshell=lambda: ["own"]))


@pytest.mark.parametrize(
    ("kernel_class", "arguments", "options", "expected"),
    [
        (WHOLE, ({}, "own"), {}, "own"),
        (WHOLE, ({}, "own", "further"), {}, "chosen"),
        (WHOLE, ({},), {"default": "own"}, "chosen"),
        (kernel_with(), ({}, "own"), {}, "chosen"),
        (kernel_with(manager=SimpleNamespace(list_subshell=lambda: None)), ({}, "own"), {}, "chosen"),
    ],
)
def test_a_changed_ipykernel_keeps_its_own_routing(monkeypatch, kernel_class, arguments, options, expected):
    comm_class = type("BaseComm", (), {"_reply_subshell_for": lambda *_, **__: "chosen"})
    monkeypatch.setitem(sys.modules, "ipykernel.comm.comm", SimpleNamespace(BaseComm=comm_class, Kernel=kernel_class))
    fix_comm_routing()
    assert comm_class()._reply_subshell_for(*arguments, **options) == expected


@pytest.mark.parametrize("members", [{}, {"_reply_subshell_for": None}, {"_reply_subshell_for": property(bool)}])
def test_an_ipykernel_without_the_method_is_left_alone(monkeypatch, members):
    comm_class = type("BaseComm", (), members)
    before = dict(vars(comm_class))
    monkeypatch.setitem(sys.modules, "ipykernel.comm.comm", SimpleNamespace(BaseComm=comm_class))
    fix_comm_routing()
    assert dict(vars(comm_class)) == before
