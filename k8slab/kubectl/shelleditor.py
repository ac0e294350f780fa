"""The program with which `kubectl edit` has a text changed on a simulated machine."""

from __future__ import annotations

import hashlib
import shlex
from typing import Any

from k8slab.errors import K8sLabError
from k8slab.runtime.outcome import Leave


class ShellEditor:
    """Runs a command of a simulated shell with the name of a file.

    Args:
        shell: where it is typed.
        command: what `KUBE_EDITOR` or `EDITOR` names.
    """

    def __init__(self, shell: Any, command: str) -> None:
        self.shell, self.command = shell, command

    def changed(self, text: str, suffix: str) -> str:
        """What the program makes of a text. Raises K8sLabError where it does not end well."""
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
        except Leave as leave:  # `exit`, or no script at all
            return int(leave.args[0])

    def keep(self, text: str, suffix: str) -> str:
        """Write a text to a new file; returns its path."""
        path = f"/tmp/kubectl-edit-{int(hashlib.sha256(text.encode()).hexdigest()[:8], 16)}{suffix}"
        self.shell.store(path, text)
        return path


def of_shell(shell: Any) -> ShellEditor | None:
    """The one that the shell's variables name."""
    named = (str(shell.vars.get(name, "")).strip() for name in ("KUBE_EDITOR", "EDITOR") if name in shell.exported)
    command = next(filter(None, named), "")
    return ShellEditor(shell, command) if command else None
