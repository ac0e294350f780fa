"""The alternative timelines (branches) of a lab in one live view.

An action at a past time copies the lab into a new branch.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import N_, _
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration

if TYPE_CHECKING:
    from k8slab.widgets.object_details import Told

#: The name of the original branch.
NOW = N_("original")


class Branches(dict[str, Any]):
    """Labs by branch name. ``at`` is the index of the branch that is shown."""

    def __init__(self, lab: Any) -> None:
        super().__init__({_(NOW): lab})
        self.at = 0

    def data(self) -> dict[str, Any]:
        """Return the branch names and the current index for the front end."""
        return {"names": list(self), "at": self.at}

    def fork(self, time: int) -> str:
        """Copy the lab as it was at an earlier time into a new branch, and return the branch's name.

        The new branch becomes the one shown. ``time`` is in microseconds.
        """
        name = self.name_for(time)
        self[name] = self.choose(self.at).fork(at=time / SECOND)
        self.choose(len(self) - 1)
        return name

    def name_for(self, time: int) -> str:
        """Return an unused name for a branch that starts at a lab time, in microseconds."""
        name = _("from {time}").format(time=format_duration(time))
        while name in self:
            name += "'"
        return name

    def choose(self, number: int) -> Any:
        """Switch to a branch and return its lab."""
        self.at = number % len(self)
        return self[list(self)[self.at]]

    def compare(self, time: int) -> Told:
        """Compare the shown branch with the original at a lab time.

        If the original is shown, compare it with the last branch.
        """
        from k8slab.widgets.object_details import compared

        names = list(self)
        here = names[self.at]
        other = names[0] if self.at else names[-1]
        with self[other].lock:
            return compared(self[other], self[here], (other, here), time)
