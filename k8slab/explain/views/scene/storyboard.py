"""What each step of a scene shows, without coordinates."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.walkthrough import Walkthrough


class Storyboard(NamedTuple):
    """The steps of a walkthrough as cards, nodes and paths."""

    found: Walkthrough


def storyboard(cluster: Cluster, found: Walkthrough) -> Storyboard:
    """Return the storyboard of a walkthrough. The caller holds the lab's lock."""
    return Storyboard(found)
