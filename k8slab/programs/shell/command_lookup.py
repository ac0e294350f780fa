"""Command lookup: installed programs, scripts and copies of them."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.filesystem import BINARY, COMPILED, PROGRAMS
from k8slab.programs.runtime.packages import AT_ROOT, INSTALLED, added, anywhere
from k8slab.programs.runtime.registry import plugins
from k8slab.programs.shell.assignments import Assignments
from k8slab.programs.shell.builtin.table import SHELL_BUILTINS


class Programs(Assignments):
    """The part of the shell that looks up programs."""

    replaced = False
    """True if the next command is started by `exec`."""
    looked_at = False
    """True if the script is running only to answer a request that the same script sent."""

    @property
    def gnu(self) -> bool:
        """True if the image has GNU tools rather than BusyBox."""
        return self.commands is not None and "dir" in self.commands

    @property
    def builtins(self) -> dict[str, Any]:
        """The builtins of this shell's dialect."""
        return SHELL_BUILTINS[self.dialect]

    def installed(self, name: str) -> Any:
        """Return a command from the image or from an installed package, or None if there is none."""
        if self.commands is None:
            return plugins().commands.get(name)
        found = self.commands.get(name) if name not in self.files.gone else None
        # An installed package replaces BusyBox's smaller version of a command.
        if found is None or (not self.gnu and self.files.is_directory(INSTALLED)):
            return added(self.files).get(name, found)
        return found

    def install(self, package: str) -> None:
        """Install a distribution package."""
        self.change(f"{INSTALLED}/{package}", "")
        for prefix, hook in plugins().install_hooks.items():
            if package.startswith(prefix):
                hook(self, package)

    def command(self, argv: list[str]) -> int:
        """Run one command with its arguments, and store and return its exit code."""
        raise NotImplementedError

    def perform(self, name: str, command: Any, argv: list[str]) -> int:
        """Run the implementation of a simulated command, and return its exit code."""
        raise NotImplementedError

    def script_in_path(self, name: str) -> str:
        """Search PATH for an executable file that was added to the image. Return its path, or ""."""
        if "/" in name:
            return ""
        who = self.identity
        for folder in self.vars.get("PATH", "").split(":"):
            found = f"{folder.rstrip('/') if folder != '/' else ''}/{name}" if folder else f"./{name}"
            path = self.path(found)
            if dict.__contains__(self.files, path) and self.files.allows(path, who.uid, (who.gid, *who.groups), 1):
                return found
        return ""

    def in_path(self, name: str) -> bool:
        """Return whether PATH includes a standard program directory, or the name contains a slash."""
        return "/" in name or not set(self.vars.get("PATH", PROGRAMS[0]).split(":")).isdisjoint(PROGRAMS)

    def is_there(self, name: str, path: str) -> bool:
        """Return whether an installed command exists at this path.

        Some images keep their own programs in the root directory.
        """
        return name == path or self.files.is_program(self.path(path)) or (name in AT_ROOT and path == f"/{name}")

    def script(self, path: str, argv: list[str]) -> int:
        """Run a file as a program."""
        who = self.identity
        if not self.files.allows(path, who.uid, (who.gid, *who.groups), 1):
            self.unstarted(argv[0], "Permission denied")
            return 126
        text = self.files[path]
        if text.startswith(BINARY):
            program = text[len(BINARY) :].partition("\0")[0]
            return self._copied(program, [path, *argv[1:]] if program == COMPILED else argv)
        first = text.partition("\n")[0]
        words = (re.findall(r"[^ \t]+", first[2:]) if first.startswith("#!") else []) or [
            "bash" if self.dialect == "bash" else "sh"
        ]
        if words[0].endswith("/env"):
            words = [word for word in words[1:] if word != "-S"] or ["sh"]
        name = words[0].rpartition("/")[2]
        if self.installed(name) is None or not self.is_there(name, words[0]):
            said = "cannot execute: required file not found" if self.dialect == "bash" else "not found"
            self.unstarted(argv[0], said)
            return 127
        return self.command([*words, *argv])

    def unstarted(self, name: str, reason: str) -> None:
        """Report why a command cannot start. Under `exec`, use that builtin's wording."""
        if not self.replaced:
            self.fault(f"{name}: {reason}")
        elif self.dialect != "bash":
            self.fault(f"{name}: {reason}", "exec")
        elif "/" not in name:
            self.fault(f"{name}: not found", "exec")
        else:
            self.fault(f"{name}: {reason}")
            if reason != "No such file or directory":
                self.fault(f"{name}: cannot execute: {reason}", "exec")

    def _copied(self, name: str, argv: list[str]) -> int:
        """Run a copied program, even if this image lacks it, because init containers often copy programs in."""
        called = argv[0].rpartition("/")[2]
        if name == "busybox" and called != name and called in plugins().commands:
            name = called
        command = self.installed(name) or anywhere(name)
        if command is None:
            self.fault(not_simulated(f"{argv[0]}: k8slab: {name} is not simulated, so this copy of it does not run"))
            return 126
        return self.perform(name, command, argv)
