"""``%%node worker-1`` and ``%%terminal``: cells that run in a node's shell."""

from __future__ import annotations

import builtins
import re
import sys
from keyword import iskeyword
from typing import Any

from k8slab.base.i18n import _
from k8slab.kernel.cells import first_other_line, is_manifest, is_rule_file
from k8slab.notebook.lab import Output
from k8slab.notebook.terminal.files.record import has_copy
from k8slab.notebook.terminal.mixed_cell import is_python, with_scripts

#: The commands that IPython runs on the real disk if a cell has only that line, such as `ls -l`.
_AUTOMAGIC = re.compile(r"(ls|pwd|cd|cat|less|more|cp|mv|rm|rmdir|mkdir)([ \t]+[^\s=,].*)?")
_NAME_AND_ARGUMENTS = re.compile(r"(\w+)(?:[ \t]+[-/~.][^\s=].*|[ \t]+\|.*)?")


class MachineMagics:
    """The magics of one IPython shell."""

    def __init__(self, shell: Any) -> None:
        self.shell = shell

    def node(self, line: str, cell: str | None = None) -> Output | None:
        """Run a command as root on a node: ``%node worker-1 systemctl status kubelet``.

        As a cell magic, ``%%node worker-1`` runs the rest of the cell as a script. Errors are shown as one line.
        """
        from IPython.core.error import UsageError

        from k8slab.errors import K8sLabError
        from k8slab.kernel.magics import current_lab
        from k8slab.notebook.terminal.caller import Caller
        from k8slab.notebook.terminal.files.hints import FileHints

        name, _space, command = line.strip().partition(" ")
        script = cell if cell is not None else command
        try:
            lab = current_lab(self.shell.user_ns)
            if not name or not script.strip():
                names = ", ".join(sorted(lab.cluster.kubelets))
                raise UsageError(_("usage: %node NAME COMMAND, where NAME is one of {names}").format(names=names))
            hints: list[str] = []
            node = lab.node(name)
            file_hints = FileHints(lab, script if node.name == next(iter(lab.cluster.kubelets)) else "", "node")
            output = node.run(script, "", Caller(hints=hints))
            return _shown(output, [*hints, file_hints.text()])
        except K8sLabError as error:
            raise UsageError(str(error)) from None

    def terminal(self, line: str, cell: str) -> Output:
        """Run a cell as a shell script on the first node. The kernel calls this for cells that look like scripts."""
        from k8slab.kernel.magics import current_lab
        from k8slab.notebook.terminal.command_line import run_script

        hints: list[str] = []
        return _shown(run_script(current_lab(self.shell.user_ns), cell, hints=hints), hints)

    def redirect_automagic(self, lines: list[str]) -> list[str]:
        """Send a line such as ``ls`` to the terminal's shell in a lesson, and if the lab has a copy of a folder."""
        from k8slab.kernel.magics import existing_lab

        text = "".join(lines).lstrip()
        is_yaml = is_manifest(text) or is_rule_file(text)
        if hasattr(self.shell, "k8slab_tasks") and not text.startswith("%%") and not is_yaml:
            return with_scripts(lines, self._looks_like_python)
        command = _AUTOMAGIC.fullmatch("".join(lines).strip())
        if command is None or command[1] in self.shell.user_ns:
            return lines
        lab = existing_lab(self.shell.user_ns)
        return ["%%terminal\n", *lines] if lab is not None and has_copy(lab) else lines

    def _looks_like_python(self, lines: list[str]) -> bool:
        """Check whether lines start with a command of the node that Python would read as an undefined name."""
        from k8slab.notebook.terminal.command_line import is_own

        line = first_other_line(lines).rstrip()
        if not (command := _NAME_AND_ARGUMENTS.fullmatch(line)) or not is_python(line):
            return False
        name = command[1]
        return not (name in self.shell.user_ns or hasattr(builtins, name) or iskeyword(name)) and is_own(line)

    def register(self) -> None:
        """Register the magics with the shell."""
        from IPython.core.magic import no_var_expand

        no_var_expand(MachineMagics.terminal)
        self.shell.register_magic_function(self.terminal, "cell", "terminal")
        self.shell.register_magic_function(self.node, "line_cell", "node")


def _shown(output: Output, hints: list[str]) -> Output:
    """Print a script's output, and the hints for its commands where a notebook shows that command's errors."""
    output.show()
    (sys.stderr if output.stderr else sys.stdout).write("".join(hints))
    return output
