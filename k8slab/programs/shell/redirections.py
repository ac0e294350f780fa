"""Redirections to and from files, devices and connections (`/dev/tcp/HOST/PORT`)."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, cast

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.console import ERR, MAIN, NULL, OUT, text_input
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.raw_tcp import Connection, Conversation
from k8slab.programs.shell.expansion import Expansion

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

_DEVICES = {
    "/dev/null": NULL, "/dev/stdout": 1, "/dev/stderr": 2, "/proc/self/fd/1": 1, "/proc/self/fd/2": 2, "/dev/fd/1": 1,
    "/dev/fd/2": 2, "/proc/1/fd/1": OUT, "/proc/1/fd/2": ERR, "/dev/tty": OUT,
}  # fmt: skip
_LOG = ("/proc/1/fd/1", "/proc/1/fd/2")
_REMOTE = re.compile(r"/dev/(?:tcp|udp)/([^/]+)/(\d+)")
_DESCRIPTOR = re.compile(r"/(?:dev|proc/self)/fd/(\d+)")
_NO_ANSWER = 127 * SECOND
"""The time until the kernel gives up a connection attempt."""
PIPE_BYTES = 65_536


class Redirections(Expansion):
    """The layer of the shell interpreter that applies redirections."""

    def redirected(self, redirections: tuple[Any, ...], action: Callable[[Any], Any], argument: Any) -> bool:
        """Run an action with redirections applied, and return True if a redirection failed."""
        if not redirections:
            action(argument)
            return False
        outputs, inputs = self.outputs, self.inputs
        self.outputs, self.inputs = dict(outputs), dict(inputs)
        try:
            if not self.redirect(redirections):
                self.status = 2 if self.dialect == "dash" else 1
                return True
            action(argument)
        finally:
            self.outputs, self.inputs = outputs, inputs
        return False

    def redirect(self, redirections: tuple[Any, ...]) -> bool:
        """Apply redirections. If one fails, print an error and return False."""
        for fd, operator, word in redirections:
            number = int(fd) if fd.isdecimal() else self._named(fd[1:-1], operator, word)
            if operator == "<<":
                self.inputs[number] = text_input(self.text(word))
            elif operator == "<<<":
                self.inputs[number] = text_input(self.text(word) + "\n")
            elif operator in (">&", "<&"):
                if not self._duplicate(number, operator, self.text(word)):
                    return False
            elif not self._open(number, operator, self.text(word)):
                return False
        return True

    def _named(self, variable: str, operator: str, word: Any) -> int:
        """Return the descriptor for `{variable}>file`: a free one, which is stored in the variable.

        For `{variable}>&-`, return the descriptor that the variable holds.
        """
        if operator in (">&", "<&") and self.text(word) == "-":
            return int(self.arithmetic(variable))
        number = next(each for each in range(10, 1 << 10) if each not in self.outputs and each not in self.inputs)
        self.put(variable, str(number))
        return number

    def _duplicate(self, number: int, operator: str, other: str) -> bool:
        table: dict[int, Any] = self.outputs if operator == ">&" or number else self.inputs
        if other == "-":
            closed = table.pop(number, None)
            if isinstance(closed, Conversation) and closed not in self.outputs.values():
                closed.close()
        elif other.rstrip("-").isdigit():
            if int(other.rstrip("-")) not in {*self.outputs, *self.inputs}:
                self.fault(f"{other.rstrip('-')}: Bad file descriptor")
                return False
            table[number] = table.get(int(other.rstrip("-")), NULL)
            if operator == "<&" and int(other.rstrip("-")) in self.inputs:
                self.inputs[number] = self.inputs[int(other.rstrip("-"))]
        return True

    def _open(self, number: int, operator: str, name: str) -> bool:
        path = self.path(name)
        remote = _REMOTE.fullmatch(name) if self.dialect == "bash" else None
        if remote:
            return self._connected(number, name, remote[1], int(remote[2]))
        if operator == "<":
            return self._source(number, name, path)
        # Some images link their log files to standard output.
        if self.files.links and (real := self.files.real(path)) in _DEVICES:
            path = real
        number_of = _DESCRIPTOR.fullmatch(path)
        if path in _LOG and self.pid != 1:
            self.outputs[number] = MAIN
            return True
        if path in _DEVICES or (number_of and int(number_of[1]) in self.outputs):
            target = _DEVICES[path] if path in _DEVICES else int(number_of[1]) if number_of else NULL
            self.outputs[number] = self.outputs.get(target, NULL) if isinstance(target, int) else target
            return True
        try:
            if not name:
                raise Refused("", "No such file or directory")
            if name[-1] == "/" or self.files.is_directory(path):
                raise Refused(path, "Is a directory")
            if operator == ">" and "C" in self.options and path in self.files:
                raise Refused(path, "cannot overwrite existing file" if self.dialect == "bash" else "File exists")
            if operator != ">>":
                self.store(path, "")
            elif path not in self.files:
                self.append_to(path, "")  # Another process may create the file at the same time.
            elif reason := self.denial(path):
                raise Refused(path, reason)
        except Refused as refusal:
            self._cannot("create", name, refusal.reason)
            return False
        self.outputs[number] = ("file", path)
        return True

    def _source(self, number: int, name: str, path: str) -> bool:
        if path in ("/dev/zero", "/dev/urandom", "/dev/random"):
            self.inputs[number] = text_input(self.device(path, PIPE_BYTES))
            self.inputs[number].endless = True
            return True
        if path in ("/dev/stdin", "/proc/self/fd/0", "/dev/fd/0"):
            self.inputs[number] = self.input
            return True
        if path == "/dev/null":
            self.inputs[number] = text_input("")
            return True
        if path not in self.files or not self.readable(path):
            missing = "Is a directory" if self.files.is_directory(path) else "No such file or directory"
            self._cannot("open", name, "Permission denied" if path in self.files else missing)
            return False
        self.inputs[number] = text_input(self.content(path))
        return True

    def _connected(self, number: int, name: str, host: str, port: int) -> bool:
        """Open a connection for bash's `/dev/tcp/HOST/PORT`, and return whether it succeeded."""
        status = self.ask(queries.Connect(host, port))[0]
        if status > 0:
            self.outputs[number] = self.inputs[number] = Connection(cast("Context", self), host, port)
            return True
        reasons = {0: "Connection refused", -2: "Connection timed out"}
        if status == -1:
            self.complain(f"{self.name}: {host}: Name or service not known")
            self.fault(f"{name}: Invalid argument")
            return False
        self.sleep(_NO_ANSWER if status == -2 else 0)
        self.complain(f"{self.name}: connect: {reasons[status]}")
        self.fault(f"{name}: {reasons[status]}")
        return False

    def _cannot(self, verb: str, name: str, reason: str) -> None:
        missing = reason == "No such file or directory"
        if self.dialect == "bash":
            self.fault(f"{name}: {reason}")
        elif self.dialect == "dash":
            said = {"create": "Directory nonexistent", "open": "No such file"}[verb] if missing else reason
            self.fault(f"cannot {verb} {name}: {said}")
        else:
            said = {"create": "nonexistent directory", "open": "no such file"}[verb] if missing else reason
            self.fault(f"can't {verb} {name}: {said}")

    def readable(self, path: str) -> bool:
        """Return whether the shell's user has permission to read a file."""
        who = self.identity
        return not who.uid or self.files.allows(path, who.uid, (who.gid, *who.groups), 4)

    def device(self, path: str, count: int) -> str:
        """Return `count` bytes from `/dev/zero` or a random device."""
        self.expect_text(count)
        if path.endswith("zero"):
            return "\0" * count
        self.budget.spend(count // 16)
        seed = b"".join(self.chance(f"{path}{self.steps}/{block}") for block in range(count // 32 + 1))
        return seed[:count].decode("utf-8", "surrogateescape")
