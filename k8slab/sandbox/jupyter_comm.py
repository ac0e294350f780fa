"""The comm through which JupyterLab (``frontend/src/extension/sandbox/kernel.ts``) calls a kernel's `Sandbox`."""

from __future__ import annotations

from functools import partial
from typing import Any

from comm import get_comm_manager

from k8slab.i18n import set_language
from k8slab.sandbox.session import Sandbox

COMM_TARGET = "k8slab.sandbox"


def register(language: str) -> None:
    """Accept the page's comm, and answer in the page's language."""
    set_language(language)
    get_comm_manager().register_target(COMM_TARGET, lambda comm, _open: comm.on_msg(partial(_answer, Sandbox(), comm)))


def _answer(sandbox: Sandbox, comm: Any, message: Any) -> None:
    call = message["content"]["data"]
    try:
        comm.send({"id": call["ticket"], "data": getattr(sandbox, call["name"])(*call["args"])})
    except Exception as error:  # The page waits for an answer, and shows the error.
        comm.send({"id": call["ticket"], "error": str(error) or type(error).__name__})
