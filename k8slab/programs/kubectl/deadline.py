"""The time limit of a command that waits, such as `kubectl delete`. All objects of the command share it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from k8slab.base.sim.clock import MINUTE
from k8slab.programs.kubectl import duration
from k8slab.programs.kubectl.invocation import FOREVER_US
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.waiting import Steps, Until, is_live

#: How long a command in a cell waits without progress. A longer wait would block the cell and erase the history.
CELL_TIMEOUT = 10 * MINUTE
STOPPED_WAITING = "k8slab: the lab stopped waiting. To set another time limit, use --timeout"


class Deadline:
    """The moment at which a command stops waiting.

    `--timeout` sets it. Otherwise it is one day away, and in a cell `CELL_TIMEOUT` after the last progress or the end
    of the Pods' grace periods.

    Attributes:
        has_passed: Whether a wait has reached the deadline. Later waits then end at once.
    """

    def __init__(self, inv: Any) -> None:
        self._inv, self._clock = inv, inv.session.clock
        self._timeout = duration.parse(inv.flags["timeout"])
        self._latest: int = self._clock.now + (self._timeout or FOREVER_US)
        # A terminal has Ctrl-C, and a container's session blocks no cell and cannot look up grace periods.
        self._is_cell = hasattr(inv.session, "remaining_grace_period") and not is_live(inv)
        self._end = self._check_at = self._latest
        self.has_passed = False
        if self._is_cell and not self._timeout:
            self._end = self._clock.now
            self.restart()

    def restart(self, delay_us: int = 0) -> None:
        """Start the time limit again after progress. `delay_us` is the time that the next step is known to need."""
        if self._is_cell and not self._timeout and not self.has_passed:
            self._extend(delay_us)
            # By this time, a deletion has reached the dependent Pods, and a failed node has become NotReady.
            self._check_at = self._clock.now + CELL_TIMEOUT // 2

    def _extend(self, delay_us: int) -> None:
        self._end = min(max(self._end, self._clock.now + delay_us + CELL_TIMEOUT), self._latest)

    def wait(
        self, predicate: Callable[[], object], infos: Sequence[Info], deleted: dict[str, Any] | None = None
    ) -> Steps[bool]:
        """Wait until a predicate holds, and return whether it does. `infos` are the objects that the command awaits."""
        while not self.has_passed:
            moment = min(self._check_at, self._end)
            if (yield Until(predicate, max(moment - self._clock.now, 0), deleted)):
                return True
            # The session ends a wait early if the script's own time is up.
            if moment == self._end or self._clock.now < moment:
                self.has_passed = True
                if not self._timeout:
                    self._inv.complain(STOPPED_WAITING)
            else:
                self._check_at = self._latest
                self._allow_grace_periods(infos)
        return False

    def _allow_grace_periods(self, infos: Sequence[Info]) -> None:
        for namespace, name in dict.fromkeys(map(_related_pods, infos)):
            if remaining := self._inv.session.remaining_grace_period(namespace, name):
                self._extend(remaining)


def _related_pods(info: Info) -> tuple[str | None, str | None]:
    """Return the namespace and name of the Pods whose termination an object may wait for. None stands for all."""
    if info.resource.group_resource == "namespaces":
        return info.name, None
    return info.namespace, info.name if info.resource.group_resource == "pods" else None
