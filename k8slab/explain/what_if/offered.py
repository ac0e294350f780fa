"""The deciding fields of a walkthrough's steps that a user can change."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.explain.analysis.secret_masking import MASK
from k8slab.explain.walkthrough.reasons import plain, readings
from k8slab.explain.what_if.origin import is_changeable

if TYPE_CHECKING:
    from k8slab.base.sim.decisions import Decision
    from k8slab.explain.walkthrough import Walkthrough

#: A step offers at most this many fields. One about thousands of Pods lists the same field for each.
MAX_OFFERED = 100


class Offered(NamedTuple):
    """A deciding field of a step.

    Attributes:
        object, path: as ``decided_by`` lists them.
        value: the value as plain data, or None if it is not set.
        source: the API object as the component read it, or None for a flag.
        time: the lab time of the decision, in microseconds.
    """

    object: str
    path: str
    value: Any
    source: Any
    decision: Decision
    time: int

    @property
    def namespace(self) -> str | None:
        """The object's namespace, or None if it has none."""
        return None if self.source is None else self.source.metadata.namespace or None


def offered_fields(found: Walkthrough, step: int) -> list[Offered]:
    """Return the fields of a step that can be changed, without those whose values are masked."""
    shown = {(one.object, one.field) for one in found.entries[step].decided_by if MASK not in repr(one.value)}
    offered = []
    for one in found.groups[step]:
        if not shown or len(offered) >= MAX_OFFERED:
            break
        if one.decision is None:
            continue
        for source, name, path, value in readings(one.decision).values():
            if (name, path) in shown and not name.startswith("secret/") and is_changeable(name, path):
                offered.append(Offered(name, path, plain(value), source, one.decision, one.time))
            shown.discard((name, path))
    return offered
