"""The terminal manager of JupyterLab under ``k8slab lab``, named in ``settings/jupyter_server_config.json``."""

from __future__ import annotations

from typing import Any

from jupyter_server_terminals.terminalmanager import TerminalManager

from k8slab.base.i18n import _
from k8slab.kernel.real_shells import TERMINAL_WARNING


class WarningTerminalManager(TerminalManager):
    """A terminal manager that starts the user's shell below a warning that it runs the real kubectl."""

    def new_terminal(self, **options: Any) -> Any:
        """Start a terminal. Every page that connects to it is first sent its read buffer."""
        terminal = super().new_terminal(**options)
        terminal.read_buffer.append(f"\x1b[1m{_(TERMINAL_WARNING)}\x1b[0m\r\n")
        return terminal
