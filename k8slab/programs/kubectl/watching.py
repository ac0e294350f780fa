"""Following of changes as virtual time advances: `get -w`, `events -w`, `logs -f`."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from k8slab.base.sim.clock import MINUTE, SECOND
from k8slab.kube.api.request import Request, WatchEvent
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.printing import table_of
from k8slab.programs.kubectl import duration
from k8slab.programs.kubectl.waiting import Steps, is_live

QUIET = 30 * SECOND
"""The idle time after which a watch ends, because a notebook cell has no Ctrl-C."""
LONGEST = 10 * MINUTE


class Collector:
    """The sink of a watch, which buffers events until they are printed."""

    def __init__(self) -> None:
        self.events: list[Any] = []

    def receive(self, event: Any) -> None:
        """Receive one watch event from the server."""
        self.events.append(event)


class RowCollector(Collector):
    """A collector that converts each object to a Table when it changes, so that ages reflect that moment."""

    def __init__(self, inv: Any, resource: Resource) -> None:
        super().__init__()
        self.maker = _TableMaker(inv.session.clock, resource)

    def receive(self, event: Any) -> None:
        """Receive one watch event from the server."""
        obj = event.object if isinstance(event.object, dict) else self.maker.table(event.object)
        self.events.append(WatchEvent(event.type, obj, event.revision))


class _TableMaker:
    """A stand-in for the API server that gives its table printer the time and the resource."""

    def __init__(self, clock: Any, resource: Resource) -> None:
        self.clock, self.resource = clock, resource
        self.request = Request(verb="get", resource=resource.plural, group=resource.group, version=resource.version)

    def endpoint(self, *_: str) -> _TableMaker:
        """Return this object, which serves as the resource's endpoint."""
        return self

    def table(self, obj: Any) -> dict[str, Any]:
        """Return the Table for one object."""
        return table_of(self, self.request, obj)  # type: ignore[arg-type]


class Sequel:
    """The continuation of a command that follows changes in the background of a shell.

    Args:
        inv: the command.
        show: writes the output that arrived since its last call.
        stop: stops the command's watch.
        is_over: returns whether the command has finished, for a command that has no watch and must be polled.
    """

    def __init__(
        self, inv: Any, show: Callable[[], object], stop: Callable[[], object], is_over: Callable[[], bool] | None
    ) -> None:
        self._inv, self._show, self.stop, self.is_over = inv, show, stop, is_over
        self._gathered = ""

    def gather(self) -> None:
        """Buffer the command's pending output."""
        self._inv.out.clear()
        self._show()
        self._gathered += "".join(self._inv.out)

    def more(self) -> str:
        """Return the output since the last call."""
        self.gather()
        text, self._gathered = self._gathered, ""
        return text


def goes_on(
    inv: Any, show: Callable[[], object], stop: Callable[[], object] = tuple, is_over: Callable[[], bool] | None = None
) -> bool:
    """Hand the rest of a command to the terminal or background job that runs it. Return False if there is none."""
    sequels = getattr(inv.session, "sequels", None)
    if is_live(inv) and inv.flags.get("request-timeout", "0") not in ("", "0"):
        is_over = partial(_is_late, inv, inv.session.clock.now + _period(inv.flags["request-timeout"]), is_over)
    if sequels is not None:
        sequels.append(Sequel(inv, show, stop, is_over))
    return sequels is not None


def follow(inv: Any, progress: Callable[[], int], longest: int = LONGEST) -> Steps[bool]:
    """Wait until the counter `progress()` has not changed for `QUIET`, but at most for `longest`.

    `--request-timeout` sets an exact period instead. Return whether it is the lab that has ended the wait.
    """
    exact = inv.flags.get("request-timeout", "0")
    if exact not in ("", "0"):
        yield inv.pause(_period(exact))
        return False
    clock = inv.session.clock
    seen, since = progress(), clock.now
    end = clock.now + longest

    def still() -> bool:
        nonlocal seen, since
        count = progress()
        if count != seen:
            seen, since = count, clock.now
        return clock.now - since >= QUIET

    while clock.now < end and not still():
        before = clock.now
        yield inv.pause(SECOND)
        if clock.now == before:  # commands in a container cannot advance the clock
            return False
    return True


def _is_late(inv: Any, end: int, is_over: Callable[[], bool] | None) -> bool:
    return inv.session.clock.now >= end or (is_over is not None and is_over())


def _period(text: str) -> int:
    return int(text) * SECOND if text.isdigit() else duration.parse(text)
