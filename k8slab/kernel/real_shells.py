"""Warnings that JupyterLab's Terminal and ``%%bash`` run the computer's own kubectl, which may reach a real cluster."""

from __future__ import annotations

import os
import re
import sys
from typing import Any

#: ``k8slab lab`` sets this variable for JupyterLab and its kernels.
VARIABLE = "K8SLAB_LAB"

_OWN = "runs this computer's own kubectl, which may reach a real cluster."
TERMINAL_WARNING = f'This terminal {_OWN} For the lab, open "K8s Terminal" in the launcher.'
_SHELL_CELL = re.compile(r"\s*(%%(?:bash|sh|script +\S*sh|system|sx|cmd)\b|%%!)")


def warn_in_shell_cells(shell: Any) -> None:
    """Make an IPython shell print the warning above each ``%%bash`` cell, if ``k8slab lab`` started it."""
    if os.environ.get(VARIABLE) and _warn not in shell.events.callbacks["pre_run_cell"]:
        shell.events.register("pre_run_cell", _warn)


def _warn(info: Any) -> None:
    if magic := _SHELL_CELL.match(info.raw_cell or ""):
        print(f'{magic[1]} {_OWN} For the lab, use lab.shell() or "K8s Terminal".', file=sys.stderr, flush=True)
