"""The editor on the real computer that `kubectl edit` starts if `KUBE_EDITOR` is set."""

# i18n: engine-errors

from __future__ import annotations

import os
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

from k8slab.base import textfile
from k8slab.errors import K8sLabError

VARIABLE = "KUBE_EDITOR"


class EditorError(K8sLabError):
    """The editor could not be started, or failed."""


class Editor:
    """An external text editor, which `kubectl edit` runs on a temporary file."""

    def __init__(self, command: str) -> None:
        self.command = command

    def changed(self, text: str, suffix: str) -> str:
        """Run the editor on a text and return the result. Raises EditorError."""
        path = self.keep(text, suffix)
        try:
            # Without a terminal, an interactive editor must get end-of-file, or it would wait forever.
            stdin = None if sys.stdin is not None and sys.stdin.isatty() else subprocess.DEVNULL
            words = shlex.split(self.command, posix=os.name != "nt")
            subprocess.run([*words, path], stdin=stdin, check=True)
            return textfile.read(path)
        except (OSError, ValueError, subprocess.CalledProcessError):
            raise EditorError(f'there was a problem with the editor "{self.command}"') from None
        finally:
            Path(path).unlink(missing_ok=True)

    def keep(self, text: str, suffix: str) -> str:
        """Write a text to a new temporary file and return its path."""
        handle, path = tempfile.mkstemp(suffix, "kubectl-edit-")
        with os.fdopen(handle, "w", encoding="utf-8", newline="") as file:
            file.write(text)
        return path


def of_environment() -> Editor | None:
    """Return the editor that `KUBE_EDITOR` names, or None."""
    command = os.environ.get(VARIABLE, "").strip()
    return Editor(command) if command else None
