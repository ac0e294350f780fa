"""The editor that `kubectl edit` runs on a simulated node."""

from __future__ import annotations

import hashlib
import shlex
from typing import Any

from k8slab.errors import K8sLabError
from k8slab.programs.runtime.outcome import Leave


class ShellEditor:
    """An editor that runs a simulated shell command with a file name as its argument.

    Args:
        shell: the shell in which kubectl runs.
        command: the value of `KUBE_EDITOR` or `EDITOR`.
    """

    def __init__(self, shell: Any, command: str) -> None:
        self.shell, self.command = shell, command

    def changed(self, text: str, suffix: str) -> str:
        """Run the editor on a text and return the result. Raises K8sLabError if the editor fails."""
        path = self.keep(text, suffix)
        try:
            if self._run(f"{self.command} {shlex.quote(path)}"):
                raise K8sLabError(f'there was a problem with the editor "{self.command}"')
            return str(self.shell.files.get(path, ""))
        finally:
            self.shell.store(path, None)

    def _run(self, script: str) -> int:
        try:
            return int(self.shell.execute(self.shell.parsed(script)))
        except Leave as leave:  # `exit`, or a syntax error
            return int(leave.args[0])

    def keep(self, text: str, suffix: str) -> str:
        """Write text to a new temporary file, and return its path."""
        path = f"/tmp/kubectl-edit-{int(hashlib.sha256(text.encode()).hexdigest()[:8], 16)}{suffix}"
        self.shell.store(path, text)
        return path


def of_shell(shell: Any) -> ShellEditor | None:
    """Return the editor that `KUBE_EDITOR` or `EDITOR` names in a shell, or None."""
    named = (str(shell.vars.get(name, "")).strip() for name in ("KUBE_EDITOR", "EDITOR") if name in shell.exported)
    command = next(filter(None, named), "")
    return ShellEditor(shell, command) if command else None
