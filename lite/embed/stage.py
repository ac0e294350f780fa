"""The kernel's side of a page's clusters: widgets talk to the page through messages of this worker."""

from __future__ import annotations

import json
import sys
import traceback
from collections.abc import Callable
from inspect import isawaitable
from typing import Any

import ipywidgets.comm
import js
from comm import get_comm_manager
from comm.base_comm import BaseComm
from k8slab_start import CALLS, sandbox  # `worker.js` provides `start.py` under this name.
from pyodide.ffi import to_js
from pyodide_kernel import ipython_shell

from k8slab import Lab, set_language

_PLAYING: list[Any] = []


class Line(BaseComm):
    """One widget's connection."""

    def publish_msg(self, msg_type: str, data: Any = None, metadata: Any = None, buffers: Any = None, **_: Any) -> None:
        """Send a message to the page."""
        message = {"kind": msg_type, "id": self.comm_id, "data": json.dumps(data or {})}
        message["buffers"] = [to_js(bytes(buffer)) for buffer in buffers or ()]
        js.postMessage(to_js(message, dict_converter=js.Object.fromEntries))


def _replace_kernel() -> None:
    """Connect widgets to the page, and detach IPython. This Python has started as a notebook's kernel does."""
    # k8slab shows views and progress bars below a cell if it finds a shell, and this page has no cells.
    ipython_shell.clear_instance()
    # IPython's hook would add its own advice to the error messages that the page shows.
    sys.excepthook = traceback.print_exception
    sys.stdout, sys.stderr = sys.__stdout__, sys.__stderr__
    ipywidgets.comm.create_comm, ipywidgets.comm.get_comm_manager = Line, get_comm_manager


def play(scenario: str, theme: str) -> str:
    """Begin a scenario; returns the identity of its widget. Raises K8sLabError where there is no such scenario."""
    return _keep(Lab().present(scenario, theme=theme, notes=False))


def _keep(widget: Any) -> str:
    """Keep a widget alive, and return its model ID."""
    _PLAYING.append(widget)
    identity: str = widget.comm.comm_id
    return identity


def _embedding() -> Any:
    """Import the module for authors' own files on first use, so that other pages start without it."""
    from k8slab.notebook.sandbox import embedding

    return embedding


_CALLS: dict[str, Callable[..., Any]] = {
    **CALLS,
    "play": play,
    "scenario_files": lambda *arguments: _embedding().scenario_files(*arguments),
    "play_file": lambda *arguments: _keep(_embedding().present(*arguments)),
    "show_saved_lab": lambda *arguments: _keep(_embedding().show_saved_lab(*arguments)),
}


async def call(name: str, arguments: str) -> str:
    """Call a function, or a method of the sandbox, for the page. Its list of arguments and its result are JSON."""
    result = (_CALLS.get(name) or getattr(sandbox(), name))(*json.loads(arguments))
    return json.dumps(await result if isawaitable(result) else result)


def hear(identity: str, data: str) -> None:
    """Hand a message of the page to its widget."""
    get_comm_manager().get_comm(identity).handle_msg({"content": {"data": json.loads(data)}, "buffers": []})


_replace_kernel()
# The page names its worker after its language. The snapshot has no language, because all pages share it.
set_language(js.name)
