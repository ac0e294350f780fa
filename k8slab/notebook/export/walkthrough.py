"""A walkthrough as an export may show it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.widgets.step_through import steps_data

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.walkthrough import Walkthrough
    from k8slab.notebook.export.masking import ReplayMask
    from k8slab.notebook.export.namespace import Scope


def entries_within(scope: Scope, found: Walkthrough) -> Walkthrough:
    """Return a walkthrough without the entries about namespaces that are not exported."""
    kept = [
        (entry, group)
        for entry, group in zip(found.entries, found.groups, strict=True)
        if any(scope.includes(one.subject[1]) and not scope.mentions_other(one.subject[2]) for one in group)
    ]
    return found._replace(entries=[entry for entry, _group in kept], groups=[group for _entry, group in kept])


def masked_steps(cluster: Cluster, found: Walkthrough, mask: ReplayMask) -> dict[str, Any]:
    """Return the data of **Step through** for a replay."""
    data = steps_data(cluster, entries_within(mask.scope, found))
    for step in data["steps"]:
        # The other fields have names, by which the board finds what it marks.
        step.update({name: mask.data(step[name]) for name in ("text", "reason", "name", "question", "nodes")})
        step["pods"] = [pod for pod in step["pods"] if mask.scope.includes(pod.partition("/")[0])]
        step["services"] = [name for name in step["services"] if not mask.scope.mentions_other(name)]
    return data
