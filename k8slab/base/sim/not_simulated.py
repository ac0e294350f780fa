"""The "not simulated" result, which commands, servers, kubectl and Helm report to whoever ran them.

The result travels beside the output, so a redirection cannot hide it and `echo` cannot imitate it. The clock and the
processes of containers isolate what they run, so a command never gets the results of unrelated Pods.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Literal, NamedTuple

Effect = Literal["refused", "placeholder", "ignored"]
EVENT_REASON = "NotSimulated"
"""The reason of the Events that say what is not simulated about an object."""
MAX_RESULTS, MAX_MESSAGE = 20, 300
_PREFIX = "k8slab: "


class NotSimulated(NamedTuple):
    """Something that may work on a real cluster, and that the lab does not simulate.

    Attributes:
        message: The first line of the notice, in English and without its prefix.
        effect: ``"refused"`` if the command failed because of it, ``"placeholder"`` if the lab supplied an invented
            result, or ``"ignored"`` if the command continued without it.
    """

    message: str
    effect: Effect = "refused"

    def __str__(self) -> str:
        return _PREFIX + self.message


Listener = Callable[[NotSimulated], object]
_listeners: ContextVar[tuple[Listener, ...]] = ContextVar("not_simulated", default=())


def not_simulated(notice: str, effect: Effect = "refused") -> str:
    """Report a notice to the callers of the running command, and return it for the program to print or raise.

    >>> with collecting() as found:
    ...     line = not_simulated("Error: k8slab: `fg` is not simulated")
    >>> found
    [NotSimulated(message='`fg` is not simulated', effect='refused')]
    """
    message = notice.split(_PREFIX, 1)[-1].partition("\n")[0]
    report(NotSimulated(message[:MAX_MESSAGE], effect))
    return notice


def report(result: NotSimulated) -> None:
    """Pass a result to the callers of the running command."""
    for listener in _listeners.get():
        listener(result)


@contextmanager
def collecting() -> Iterator[list[NotSimulated]]:
    """Collect the first distinct results of a `with` block. Enclosing blocks get them too."""
    found: list[NotSimulated] = []

    def add(result: NotSimulated) -> None:
        if len(found) < MAX_RESULTS and result not in found:
            found.append(result)

    with Isolated(*_listeners.get(), add):
        yield found


class Isolated:
    """A context manager that passes the results of its block only to the given listeners."""

    __slots__ = ("_inner", "_outer")

    def __init__(self, *listeners: Listener) -> None:
        self._inner = listeners

    def __enter__(self) -> None:
        self._outer = _listeners.get()
        _listeners.set(self._inner)

    def __exit__(self, *error: object) -> None:
        _listeners.set(self._outer)
