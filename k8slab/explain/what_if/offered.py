"""The deciding fields of a walkthrough's steps that a user can change."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.explain.analysis.fields import matches
from k8slab.explain.analysis.secret_masking import MASK
from k8slab.explain.walkthrough.reasons import Reading, plain, readings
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
    offered: list[Offered] = []
    for one in found.groups[step]:
        if not shown or len(offered) >= MAX_OFFERED:
            break
        if one.decision is None:
            continue
        for reading in readings(one.decision).values():
            source, name, path, value = reading
            if (name, path) in shown and _is_setting(reading):
                offered.append(Offered(name, path, plain(value), source, one.decision, one.time))
            shown.discard((name, path))
    return offered


def _is_setting(one: Reading) -> bool:
    if one.name.startswith("secret/") or not is_changeable(one.name, one.path):
        return False
    if taints := re.match(r"spec\.taints(\[\d+])?", one.path):
        # Controllers add the taints with this prefix to report a node's conditions.
        keys = [key for _path, key in matches(one.source, f"{taints[0]}{'' if taints[1] else '[]'}.key")]
        return not (keys and all(key.startswith("node.kubernetes.io/") for key in keys))
    return True
