"""Following changes while virtual time passes: `get -w`, `events -w`, `logs -f`."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from k8slab.api.request import Request, WatchEvent
from k8slab.api.scheme import Resource
from k8slab.apiserver.printing import table_of
from k8slab.kubectl import duration
from k8slab.kubectl.waiting import Steps, is_live
from k8slab.sim.clock import MINUTE, SECOND

QUIET = 30 * SECOND
"""A watch ends when nothing has happened for this long: there is no Ctrl-C in a notebook cell."""
LONGEST = 10 * MINUTE


class Collector:
    """The sink of a watch: keeps the events until they are printed."""

    def __init__(self) -> None:
        self.events: list[Any] = []

    def receive(self, event: Any) -> None:
        """Called by the server for each change."""
        self.events.append(event)


class RowCollector(Collector):
    """Keeps each object as the Table of the moment at which it changed: ages must not be those of the end."""

    def __init__(self, inv: Any, resource: Resource) -> None:
        super().__init__()
        self.maker = _TableMaker(inv.session.clock, resource)

    def receive(self, event: Any) -> None:
        """Called by the server for each change."""
        obj = event.object if isinstance(event.object, dict) else self.maker.table(event.object)
        self.events.append(WatchEvent(event.type, obj, event.revision))


class _TableMaker:
    """What the server's printing needs to know: the time, and the resource."""

    def __init__(self, clock: Any, resource: Resource) -> None:
        self.clock, self.resource = clock, resource
        self.request = Request(verb="get", resource=resource.plural, group=resource.group, version=resource.version)

    def endpoint(self, *_: str) -> _TableMaker:
        """The only endpoint there is: of this resource."""
        return self

    def table(self, obj: Any) -> dict[str, Any]:
        """The Table of one object."""
        return table_of(self, self.request, obj)  # type: ignore[arg-type]


class Sequel:
    """The rest of a command that follows changes in the background of a shell.

    Args:
        inv: the command.
        show: writes what has come since it was last called.
        stop: ends its watch.
        is_over: whether it has ended by itself, for one that has no watch and so has to look in time.
    """

    def __init__(
        self, inv: Any, show: Callable[[], object], stop: Callable[[], object], is_over: Callable[[], bool] | None
    ) -> None:
        self._inv, self._show, self.stop, self.is_over = inv, show, stop, is_over
        self._gathered = ""

    def gather(self) -> None:
        """Keep what it has to print now."""
        self._inv.out.clear()
        self._show()
        self._gathered += "".join(self._inv.out)

    def more(self) -> str:
        """What it has printed since this was last asked."""
        self.gather()
        text, self._gathered = self._gathered, ""
        return text


def goes_on(
    inv: Any, show: Callable[[], object], stop: Callable[[], object] = tuple, is_over: Callable[[], bool] | None = None
) -> bool:
    """Leave the rest of a command to the terminal or background job that runs it; False if there is none."""
    sequels = getattr(inv.session, "sequels", None)
    if is_live(inv) and inv.flags.get("request-timeout", "0") not in ("", "0"):
        is_over = partial(_is_late, inv, inv.session.clock.now + _period(inv.flags["request-timeout"]), is_over)
    if sequels is not None:
        sequels.append(Sequel(inv, show, stop, is_over))
    return sequels is not None


def follow(inv: Any, progress: Callable[[], int], longest: int = LONGEST) -> Steps[None]:
    """Let time pass until `progress()` (a count) has stood still for `QUIET`, at most for `longest`.

    `--request-timeout` sets an exact period instead.
    """
    exact = inv.flags.get("request-timeout", "0")
    if exact not in ("", "0"):
        yield inv.pause(_period(exact))
        return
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
        if clock.now == before:  # in a container, whose commands cannot move the clock
            return


def _is_late(inv: Any, end: int, is_over: Callable[[], bool] | None) -> bool:
    return inv.session.clock.now >= end or (is_over is not None and is_over())


def _period(text: str) -> int:
    return int(text) * SECOND if text.isdigit() else duration.parse(text)
