"""Replacements for the ways in which a notebook starts programs: ``!``, ``%%bash``, ``os.system`` and ``subprocess``.

The jail refuses every program with an error, which would end the cell. These replacements skip the command and report
it instead, also where there is no jail. Only ``mkdir`` has its effect, because later cells write into its folders.
"""

from __future__ import annotations

import io
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from types import FrameType
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from IPython.core.interactiveshell import InteractiveShell

#: IPython has a cell magic for each of these interpreters.
_SHELLS = ("sh", "bash", "cmd", "script")
_INTERPRETERS = ("perl", "ruby", "python", "python2", "python3", "pypy")
#: The result of ``os.system`` for a command that a shell cannot find.
_NOT_FOUND = 127 << 8
_MKDIR = re.compile(r"mkdir\s[^$`*<>|]*")


def replace(shell: InteractiveShell, home: str, skipped: Callable[[str], object]) -> None:
    """Make the notebook in this process skip its commands, and call ``skipped`` with each one."""
    from IPython.utils.text import SList

    def run(script: str) -> bool:
        """Create the folders of a script's ``mkdir`` commands, and return whether it has no other command."""
        commands = [one for one in map(str.strip, re.split(r"\n|;|&&", script)) if one and not one.startswith("#")]
        others = [one for one in commands if not _make_folders(one)]
        if others:
            skipped(others[0])
        return not others

    def system(command: str) -> None:
        shell.user_ns["_exit_code"] = 0 if run(shell.var_expand(command, depth=1)) else 127

    def getoutput(command: str, split: bool = True, depth: int = 0) -> SList | str:
        run(shell.var_expand(command, depth=depth + 1))
        return SList() if split else ""

    def script(_line: str, cell: str) -> None:
        run(cell)

    def interpreter(name: str) -> Callable[[str, str], object]:
        return lambda _line, _cell: skipped(f"%%{name}")

    class Popen(subprocess.Popen):
        def __new__(cls, args: str | Sequence[object], *_more: object, **options: object) -> Any:
            # Libraries expect the jail's error, and handle it.
            if not _is_notebook(sys._getframe(1), home):
                return super().__new__(cls)
            run(shlex.join(map(str, args)) if isinstance(args, (list, tuple)) else str(args))
            is_text = any(options.get(name) for name in ("text", "encoding", "errors", "universal_newlines"))
            return _Finished(args, is_text)

    vars(shell).update(system=system, getoutput=getoutput)
    magics = shell.magics_manager.magics["cell"]
    magics.update(dict.fromkeys(_SHELLS, script), **{name: interpreter(name) for name in _INTERPRETERS})
    vars(os)["system"] = lambda command: 0 if run(str(command)) else _NOT_FOUND
    vars(subprocess)["Popen"] = Popen


def _make_folders(command: str) -> bool:
    """Create the folders that a plain ``mkdir`` command names. Return False for any other command, or on an error."""
    with suppress(OSError, ValueError):
        names = [
            word for word in shlex.split(command, comments=True)[1:] if word not in ("-p", "-v", "-pv", "--parents")
        ]
        if _MKDIR.fullmatch(command) and not any(name.startswith(("-", "~")) or "{" in name for name in names):
            for name in names:
                os.makedirs(name, exist_ok=True)
            return True
    return False


def _is_notebook(frame: FrameType | None, home: str) -> bool:
    """Return whether the caller of ``subprocess`` is a cell, or a module that was submitted with the notebook."""
    while frame is not None and frame.f_globals.get("__name__") in ("subprocess", "os"):
        frame = frame.f_back
    names = frame.f_globals if frame else {}
    return names.get("__name__") == "__main__" or str(names.get("__file__")).startswith(os.path.realpath(home))


class _Finished:
    """A process that has ended without output. Its exit code is 0, because ``check=True`` would end the cell."""

    pid = returncode = 0

    def __init__(self, args: object, is_text: bool) -> None:
        stream = io.StringIO if is_text else io.BytesIO
        self.args = args
        self.stdin = stream()
        self.stdout = stream()
        self.stderr = stream()

    def communicate(self, input: object = None, timeout: float | None = None) -> tuple[str | bytes, str | bytes]:
        return self.stdout.read(), self.stderr.read()

    def wait(self, timeout: float | None = None) -> int:
        return 0

    def kill(self) -> None:
        """Do nothing, because no process is running."""

    poll, terminate = wait, kill

    def __enter__(self) -> _Finished:
        return self

    def __exit__(self, *_error: object) -> None:
        """Do nothing, because no process is running."""
