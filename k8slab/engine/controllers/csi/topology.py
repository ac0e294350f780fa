"""The topology of new volumes: accessible from one zone, one node or all nodes."""

from __future__ import annotations

from collections.abc import Iterable
from random import Random

from k8slab.engine.controllers.csi.drivers import DISK, LOCAL, Driver
from k8slab.kube.api.core_v1 import Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, VolumeNodeAffinity
from k8slab.kube.api.storage_v1 import StorageClass

ZONE = "topology.kubernetes.io/zone"
HOSTNAME = "kubernetes.io/hostname"


def reachable_from(
    driver: Driver, chosen: StorageClass, node: Node | None, nodes: Iterable[Node], rng: Random
) -> VolumeNodeAffinity | None:
    """Return the node affinity of a new volume, or None if all nodes can access it.

    Args:
        driver: the driver that provisions the volume.
        chosen: the StorageClass, which may restrict the zones.
        node: the node selected for the Pod, if known.
        nodes: all nodes, for choosing a zone with immediate binding.
        rng: chooses one of several zones.
    """
    if driver.kind == LOCAL and node is not None:
        return _only(HOSTNAME, (node.metadata.labels or {}).get(HOSTNAME, node.metadata.name))
    if driver.kind != DISK:
        return None
    if node is not None:
        zone = (node.metadata.labels or {}).get(ZONE)
        return _only(ZONE, zone) if zone else None
    zones = sorted({zone for one in nodes if (zone := (one.metadata.labels or {}).get(ZONE))})
    zones = [zone for zone in zones if _allows(chosen, zone)]
    return _only(ZONE, rng.choice(zones)) if zones else None


def _allows(chosen: StorageClass, zone: str) -> bool:
    wanted = [
        one.values or ()
        for term in chosen.allowedTopologies or ()
        for one in term.matchLabelExpressions or ()
        if one.key == ZONE
    ]
    return not wanted or any(zone in values for values in wanted)


def _only(key: str, value: str) -> VolumeNodeAffinity:
    requirement = NodeSelectorRequirement(key=key, operator="In", values=(value,))
    return VolumeNodeAffinity(
        required=NodeSelector(nodeSelectorTerms=(NodeSelectorTerm(matchExpressions=(requirement,)),))
    )
