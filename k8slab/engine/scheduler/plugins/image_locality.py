"""ImageLocality: prefers nodes that already have the Pod's images, especially large ones (plugins/imagelocality)."""

from __future__ import annotations

from collections.abc import Sequence

from k8slab.engine.scheduler.framework import MAX_NODE_SCORE, CycleState, Plugin
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api.core_v1 import Pod

MEGABYTE = 1024 * 1024
MIN_THRESHOLD = 23 * MEGABYTE
MAX_CONTAINER_THRESHOLD = 1000 * MEGABYTE


class ImageLocality(Plugin):
    """Scores nodes by their cached images. An image on few nodes counts less, to avoid overloading those nodes."""

    def score_nodes(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> list[int] | int:
        """Return scores from 0 to 100, or a single 0 if no node has any of the images."""
        known = state.cache.image_nodes
        if not known or not any(name in known for name in state.pod_info.demand.images[0]):
            return 0
        names, containers = state.pod_info.demand.images
        at_hand: dict[str, int] = {}
        for name in names:
            holders = known.get(name) or {}
            share = len(holders) / len(state.cache.nodes)
            for holder, size in holders.items():
                at_hand[holder] = at_hand.get(holder, 0) + int(size * share)
        scores = {holder: scaled(total, containers) for holder, total in at_hand.items()}
        return [scores.get(node.name, 0) for node in nodes]


def scaled(total: int, containers: int) -> int:
    """Convert the total size of cached images to a score, with thresholds that depend on the container count."""
    highest = MAX_CONTAINER_THRESHOLD * containers
    clamped = min(max(total, MIN_THRESHOLD), highest)
    return MAX_NODE_SCORE * (clamped - MIN_THRESHOLD) // (highest - MIN_THRESHOLD)
