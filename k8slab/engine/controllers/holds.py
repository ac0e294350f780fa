"""The base class of controllers that record their decisions not to act."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.activity import HOLD, subject_of
from k8slab.base.sim.decisions import Decision
from k8slab.engine.controllers.controller import Controller

#: The component whose flags decide.
MANAGER = "kube-controller-manager"


class HoldingController(Controller):
    """A controller that records holds under its own name, also in event handlers, whose actor is the manager."""

    def hold(self, obj: Any, because: Decision | None, about: str = "") -> None:
        """Record why the controller does not act on an object, or with None that nothing holds it back."""
        if because is None:
            self.release(obj)
            return
        with self.trace.acting(self.name, self.trace.causes):
            self.trace.hold(subject_of(obj), because, about)

    def release(self, obj: Any) -> None:
        """End the hold on an object, if there is one. This is also a handler for deletions."""
        if self.is_holding(obj):
            with self.trace.acting(self.name, self.trace.causes):
                self.trace.release(subject_of(obj))

    def is_holding(self, obj: Any) -> bool:
        """Return whether the controller has an open hold on an object. Only the record of holds may depend on this."""
        return (HOLD, subject_of(obj), self.name) in self.trace.log.waits
