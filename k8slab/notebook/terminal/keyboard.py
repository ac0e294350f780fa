"""Interactive input for a program that a cell's script starts, such as `kubectl exec -it`."""

from __future__ import annotations

from typing import Any

from k8slab.programs.kubectl.terminal import Keyboard


class ScriptKeyboard:
    """The notebook's keyboard, for a command whose output may be redirected.

    Attributes:
        kept: the program's output while it is redirected to a file, a pipe or a variable.
    """

    def __init__(self, keyboard: Keyboard, login: Any, shell: Any) -> None:
        """Wrap the notebook's keyboard for a command that `shell` runs within the script `login`."""
        self._keyboard, self._login, self._shell = keyboard, login, shell
        self.kept = ""

    def show(self, text: str) -> None:
        """Show text at once, after the script's earlier output."""
        if self._shell.captures:
            self.kept += text
            return
        self._keyboard.show(self._login.new_output() + text)

    def read(self, prompt: str) -> str:
        """Return a typed line without its newline. Raises EOFError and KeyboardInterrupt."""
        if self._shell.captures:
            self.kept += prompt + "\n"
            return self._keyboard.read("")
        return self._keyboard.read(prompt)
