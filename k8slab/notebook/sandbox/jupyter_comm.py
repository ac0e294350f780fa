"""The comm through which JupyterLab (``frontend/src/extension/sandbox/kernel.ts``) calls a kernel's sandbox."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path
from typing import Any

from comm import get_comm_manager
from comm.base_comm import BaseComm

from k8slab.base.i18n import set_language
from k8slab.notebook.sandbox.folder import FolderSandbox

COMM_TARGET = "k8slab.sandbox"


def register(language: str) -> None:
    """Accept the page's comm, and answer in the page's language."""
    set_language(language)
    get_comm_manager().register_target(COMM_TARGET, _open)


def _open(comm: BaseComm, _message: object) -> None:
    comm.on_msg(partial(_answer, FolderSandbox(Path.cwd()), {}, comm))


def _answer(sandbox: FolderSandbox, received: dict[int, list[str]], comm: BaseComm, message: dict[str, Any]) -> None:
    """Answer a call. Its arguments are JSON that arrives in parts, because a websocket message has at most 10 MiB."""
    call = message["content"]["data"]
    ticket = call["ticket"]
    received.setdefault(ticket, []).append(call["part"])
    if not call["isLast"]:
        return
    try:
        arguments = json.loads("".join(received.pop(ticket)))
        comm.send({"id": ticket, "data": getattr(sandbox, call["name"])(*arguments)})
    except Exception as error:  # The page waits for an answer, and shows the error.
        reason = error.strerror if isinstance(error, OSError) else None
        comm.send({"id": ticket, "error": reason or str(error) or type(error).__name__})
