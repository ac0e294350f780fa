"""The time limit of a command that waits, such as `kubectl delete`. All objects of the command share it."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import Any

from k8slab.base.sim.clock import MINUTE
from k8slab.errors import ApiError
from k8slab.programs.kubectl import duration
from k8slab.programs.kubectl.invocation import FOREVER_US
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.waiting import Steps, Until, is_live

#: How long a command in a cell waits without progress before it checks whether more waiting can help.
CELL_TIMEOUT = 10 * MINUTE


class Deadline:
    """The moment at which a command stops waiting.

    `--timeout` sets it. Otherwise it is one day after the last progress. A cell stops after `CELL_TIMEOUT` if its
    session forecasts no progress for that day, because the wait would block the cell and erase the history.

    Args:
        inv: The command.
        patience: How long a cell waits without progress before it asks for a forecast.

    Attributes:
        has_passed: Whether a wait has reached the deadline. Later waits then end at once.
    """

    def __init__(self, inv: Any, patience: int = CELL_TIMEOUT) -> None:
        self._inv, self._clock, self._patience = inv, inv.session.clock, patience
        self._timeout = duration.parse(inv.flags.get("timeout", "0s"))
        # A terminal has Ctrl-C, and a container's session blocks no cell and has no forecast.
        self._is_cell = hasattr(inv.session, "time_of_change") and not is_live(inv)
        self._end: int = self._clock.now + self._timeout
        self._check_at = self._end
        self._known: set[Hashable] = set()
        self.has_passed = False
        self.restart()

    def restart(self) -> None:
        """Start the time limit again after progress."""
        if not self._timeout:
            self._end = self._clock.now + FOREVER_US
            self._check_at = self._clock.now + self._patience if self._is_cell else self._end

    def note(self, state: Hashable) -> None:
        """Start the time limit again if a state is new. Pods that keep crashing only repeat earlier states."""
        if state not in self._known:
            self._known.add(state)
            self.restart()

    def wait(
        self,
        predicate: Callable[[], object],
        state_of: Callable[[Any], Hashable],
        deleted: dict[str, Any] | None = None,
    ) -> Steps[bool]:
        """Wait until a predicate holds, and return whether it does.

        `state_of` reads the state of the awaited objects from the API server of a fork. A new state is progress.
        """
        while not self.has_passed:
            if (yield Until(predicate, max(self._check_at - self._clock.now, 0), deleted)):
                return True
            # The session ends a wait early if the script's own time is up.
            self.has_passed = self._clock.now < self._check_at or self.is_reached(state_of)
        return False

    def is_reached(self, state_of: Callable[[Any], Hashable]) -> bool:
        """Return whether the command must stop waiting now. `state_of` is as for `wait`."""
        if self._check_at <= self._clock.now < self._end:
            expected = self._inv.session.time_of_change(state_of, self._known, self._end)
            if expected is not None:
                self._check_at = min(expected + CELL_TIMEOUT, self._end)
        return bool(self._check_at <= self._clock.now)

    @property
    def is_from_flag(self) -> bool:
        """Whether `--timeout` has set the deadline. Only then does real kubectl stop, and print an error."""
        return bool(self._timeout)


def stored(server: Any, info: Info) -> Any:
    """Return an object from the storage of a fork's API server, or None if it does not exist."""
    resource = info.resource
    try:
        return server.peek(resource.plural, info.name, info.namespace, resource.group, resource.version)
    except ApiError:  # Its CustomResourceDefinition is gone.
        return None
