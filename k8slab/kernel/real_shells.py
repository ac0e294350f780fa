"""Warnings that JupyterLab's Terminal and ``%%bash`` run the computer's own kubectl, which may reach a real cluster."""

from __future__ import annotations

import os
import re
import sys
from typing import Any

from k8slab.base.i18n import N_, _

#: ``k8slab lab`` sets this variable for JupyterLab and its kernels.
VARIABLE = "K8SLAB_LAB"

TERMINAL_WARNING = N_(
    "This terminal runs this computer's own kubectl, which may reach a real cluster. For the lab, open "
    '"K8s Terminal" in the launcher.'
)
_SHELL_CELL = re.compile(r"\s*(%%(?:bash|sh|script +\S*sh|system|sx|cmd)\b|%%!)")


def warn_in_shell_cells(shell: Any) -> None:
    """Make an IPython shell print the warning above each ``%%bash`` cell, if ``k8slab lab`` started it."""
    if os.environ.get(VARIABLE) and _warn not in shell.events.callbacks["pre_run_cell"]:
        shell.events.register("pre_run_cell", _warn)


def _warn(info: Any) -> None:
    if magic := _SHELL_CELL.match(info.raw_cell or ""):
        text = _(
            "{magic} runs this computer's own kubectl, which may reach a real cluster. "
            'For the lab, use lab.shell() or "K8s Terminal".'
        )
        print(text.format(magic=magic[1]), file=sys.stderr, flush=True)
