"""The callbacks of `ClusterView.on_click`, and the event that they get."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.errors import CommandError, K8sLabError
from k8slab.widgets.callback_errors import CellErrorOutput

if TYPE_CHECKING:
    from k8slab.widgets.view import ClusterView


class Click(NamedTuple):
    """A click in a live view, as the callback of ``ClusterView.on_click`` gets it.

    Attributes:
        target: What was clicked, as the trait ``selected`` names it, such as ``"pod/default/web"`` or
            ``"component/etcd"``. For a cell of a matrix, it is the trait ``detail``, such as ``"get pods"``.
        object: The Kubernetes object as it was at ``time``, or None if the target is not an object.
        time: The lab time that the view showed, in seconds.
        view: The view.
    """

    target: str
    object: Any
    time: float
    view: ClusterView


class ClickCallbacks:
    """The callbacks of one view, each with the place where its errors are shown."""

    def __init__(self) -> None:
        self._callbacks: list[tuple[Callable[[Click], object], CellErrorOutput]] = []

    def register(self, callback: Callable[[Click], object], remove: bool) -> None:
        """Add a callback unless it is there already, or remove it. Raises CommandError."""
        if not callable(callback):
            raise CommandError("on_click needs a function, as in view.on_click(print)")
        if remove:
            self._callbacks = [one for one in self._callbacks if one[0] != callback]
        elif all(callback != known for known, _errors in self._callbacks):
            self._callbacks.append((callback, CellErrorOutput()))

    def call(self, view: ClusterView, target: str) -> None:
        """Call each callback. One that fails does not stop the others."""
        if not self._callbacks:
            return
        with view.lab.lock:
            snapshot = view.lab.cluster.snapshot(view._past)
            click = Click(target, _object(snapshot, target), snapshot.time / SECOND, view)
        for callback, errors in tuple(self._callbacks):
            try:
                callback(click)
            except Exception as error:
                errors.show(error)
                view.report(error)


def _object(snapshot: Any, target: str) -> Any:
    """Return the object that ``kind/namespace/name`` or ``kind/name`` names, or None."""
    kind, _, rest = target.partition("/")
    namespace, _, name = rest.rpartition("/")
    try:
        return snapshot.get(kind, namespace or None, name)
    except K8sLabError:  # A component and a cell of a matrix have no resource type.
        return None
