"""The built-in functions of scripts, and their output streams."""

from __future__ import annotations

import builtins
import operator
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.allowlist import class_of, from_host
from k8slab.programs.plugins.apps.python.attributes import attribute, parent, set_attribute
from k8slab.programs.plugins.apps.python.eval_exec import SCOPED
from k8slab.programs.plugins.apps.python.limits import Bulk, Unfollowed, bearable, binary
from k8slab.programs.plugins.apps.python.values import ScriptInterrupt

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

EXCEPTIONS: dict[str, Any] = {
    name: value
    for name, value in vars(builtins).items()
    if isinstance(value, type) and issubclass(value, BaseException)
} | {"KeyboardInterrupt": ScriptInterrupt}


class Buffer:
    """An output stream of a script. As in Python, output is buffered unless it goes to a terminal.

    Args:
        emit: receives the text that is flushed.
        held: the buffer size in characters.
        now: returns the current time, used to order the output of concurrent tasks.
    """

    ATTRIBUTES = frozenset(("write", "flush", "isatty", "writelines", "buffer", "reconfigure", "encoding"))

    def __init__(self, emit: Any, held: int, now: Any, terminal: bool = False) -> None:
        self.emit, self.held, self.now, self.terminal = emit, held, now, terminal
        self.parts: list[tuple[int, str]] = []
        self.size, self.by_line, self.encoding = 0, False, "utf-8"

    @property
    def text(self) -> str:
        """The buffered text."""
        return "".join(part for _, part in sorted(self.parts, key=lambda each: each[0]))

    @text.setter
    def text(self, text: str) -> None:
        self.parts, self.size = [(0, text)] if text else [], len(text)

    @property
    def buffer(self) -> Buffer:
        """The binary stream, which is this same object."""
        return self

    def write(self, text: Any) -> int:
        """Write text."""
        self.parts.append((self.now(), text.decode("utf-8", "replace") if isinstance(text, bytes) else text))
        self.size += len(text)
        if self.size > self.held or (self.by_line and "\n" in self.parts[-1][1]):
            self.flush()
        return len(text)

    def writelines(self, lines: Any) -> None:
        """Write several strings."""
        for line in lines:
            self.write(line)

    def flush(self) -> None:
        """Flush the output that was written up to the current time."""
        now = self.now()
        due = sorted((each for each in self.parts if each[0] <= now), key=lambda each: each[0])
        self.parts = [each for each in self.parts if each[0] > now]
        self.size = sum(len(text) for _, text in self.parts)
        if due:
            self.emit("".join(text for _, text in due))

    def reconfigure(self, line_buffering: bool = False, **_: Any) -> None:
        """Turn line buffering on or off."""
        self.by_line = line_buffering

    def isatty(self) -> bool:
        """Return whether the stream is a terminal."""
        return self.terminal


def functions(session: Session) -> dict[str, Any]:
    """Return the built-in names, which a script can use without an import."""

    def output(*values: Any, sep: str = " ", end: str = "\n", file: Any = None, flush: bool = False) -> None:
        target = session.stdout if file is None else file
        target.write((" " if sep is None else sep).join(map(_shown, values)) + ("\n" if end is None else end))
        if flush:
            target.flush()

    def ask(prompt: str = "") -> str:
        session.stdout.write(str(prompt))
        session.stdout.flush()
        line = session.shell.readline()
        if not line:
            raise EOFError("EOF when reading a line")
        return str(line.removesuffix("\n"))

    def leave(code: Any = None) -> None:
        raise SystemExit(code)

    def has(value: Any, name: str) -> bool:
        try:
            attribute(value, name)
        except AttributeError:
            return False
        return True

    def get(value: Any, name: str, *default: Any) -> Any:
        try:
            return attribute(value, name)
        except AttributeError:
            if default:
                return default[0]
            raise

    def kind(value: Any, *more: Any) -> Any:
        if more:
            raise Unfollowed("type() with three arguments")
        return class_of(value)

    def power(base: Any, exponent: Any, modulus: Any = None) -> Any:
        if modulus is not None and max(abs(exponent), abs(modulus)) >> 1024:
            raise Unfollowed("numbers of many hundred digits in pow()")
        if modulus is not None:
            session.meter.budget.spend(exponent.bit_length() * modulus.bit_length() >> 8)
        return binary(operator.pow, base, exponent, session.weigh) if modulus is None else pow(base, exponent, modulus)

    def imported(name: str, *_: Any) -> Any:
        session.load(name)
        return session.load(name.partition(".")[0])

    return {
        **from_host(builtins), **EXCEPTIONS, "print": output, "input": ask, "open": session.open, "super": parent,
        "exit": leave, "quit": leave,
        "hasattr": has, "getattr": get, "setattr": set_attribute, "type": kind, "pow": power,
        "__import__": imported, "vars": lambda value: attribute(value, "__dict__"), **SCOPED,
        "__name__": "__main__", "__file__": session.name, "id": lambda value: 0x7F0000000000,
    }  # fmt: skip


def _shown(value: Any) -> str:
    if isinstance(value, Bulk):
        raise Unfollowed("printing a value of many megabytes")
    bearable(value)
    return str(value)
