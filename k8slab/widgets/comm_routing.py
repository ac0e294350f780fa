"""A workaround for ipykernel 7.4, which drops widget messages after another browser tab has closed the notebook.

ipykernel routes a comm's messages to the subshell that was active when the comm last sent one. For the player's thread
that is the subshell of any tab. JupyterLab deletes a tab's subshells with the notebook, and ipykernel then drops every
message for the comm. The method that decides this is private, so an ipykernel that differs keeps its own routing.
"""

from __future__ import annotations

import inspect
import sys
from typing import Any


def fix_comm_routing() -> None:
    """Route each comm message to the sender's own subshell or to the main shell, never to another tab's subshell."""
    module = sys.modules.get("ipykernel.comm.comm")
    original = getattr(getattr(module, "BaseComm", None), "_reply_subshell_for", None)
    if not inspect.isfunction(original):
        return

    def route(*arguments: Any, **options: Any) -> Any:
        chosen = original(*arguments, **options)
        try:
            _comm, _data, sender = arguments
            subshells = module.Kernel.instance().shell_channel_thread.manager.list_subshell()
            # JupyterLab can delete a subshell that another comm of the same tab still uses.
            is_usable = sender in subshells
        except Exception:
            return chosen
        return (sender if is_usable else None) if isinstance(chosen, str) else chosen

    module.BaseComm._reply_subshell_for = route
