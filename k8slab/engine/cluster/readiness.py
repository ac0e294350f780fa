"""Checks of whether a cluster's workloads are ready, and whether the cluster has settled."""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.engine.cluster.history import Snapshot
from k8slab.engine.cluster.parts import System
from k8slab.kube.etcd.renewal import is_renewal


class Readable(System, Protocol):
    """A cluster that can take a snapshot of its objects."""

    def snapshot(self) -> Snapshot:
        """Return a snapshot of all current objects."""


def all_ready(snapshot: Snapshot) -> bool:
    """Return whether every workload has its replicas, and every Pod is ready or has completed."""
    return (
        all(map(_replicas_ready, snapshot.list("deployments")))
        and all(map(_members_ready, snapshot.list("statefulsets")))
        and all(map(_daemons_ready, snapshot.list("daemonsets")))
        and all(map(_pod_ready, snapshot.list("pods")))
    )


def are_reached(snapshot: Snapshot) -> bool:
    """Return whether all ready Pods are in their Services' endpoints, which lag by a moment."""
    late = {
        (each.targetRef.namespace, each.targetRef.name)
        for part in snapshot.list("endpointslices")
        for each in part.endpoints or ()
        if each.targetRef is not None and each.conditions is not None and each.conditions.ready is False
    }
    return not any(
        (pod.metadata.namespace, pod.metadata.name) in late and _pod_ready(pod) and pod.status.phase == "Running"
        for pod in (snapshot.list("pods") if late else ())
    )


def _replicas_ready(deployment: Any) -> bool:
    status = deployment.status
    return (
        status is not None and (status.readyReplicas or 0) == (status.updatedReplicas or 0) == deployment.spec.replicas
    )


def _members_ready(statefulset: Any) -> bool:
    status = statefulset.status
    return status is not None and (status.readyReplicas or 0) == statefulset.spec.replicas


def _daemons_ready(daemonset: Any) -> bool:
    status = daemonset.status
    return (
        status is not None
        and (status.observedGeneration or 0) >= (daemonset.metadata.generation or 0)
        and (status.numberReady or 0) == (status.desiredNumberScheduled or 0)
    )


def _pod_ready(pod: Any) -> bool:
    if pod.status is None or pod.metadata.deletionTimestamp:
        return False
    if pod.status.phase == "Succeeded":
        return True
    return any(c.type == "Ready" and c.status == "True" for c in pod.status.conditions or ())


class Readiness:
    """A readiness condition for the whole cluster, re-evaluated only after a write."""

    def __init__(self, cluster: Readable) -> None:
        self._cluster, self._seen = cluster, -1

    def reached(self) -> bool:
        """Return whether all workloads are ready and reachable now."""
        revision = self._cluster.store.revision
        if revision == self._seen:
            return False  # the last result was False, because callers stop at the first True
        self._seen = revision
        snapshot = self._cluster.snapshot()
        return all_ready(snapshot) and are_reached(snapshot)


class Stillness:
    """A condition that holds once nothing but heartbeats and Events has been written for a given time."""

    QUIET_KEYS = ("/registry/leases/", "/registry/events/")

    def __init__(self, cluster: System, quiet: int) -> None:
        self._cluster, self._quiet = cluster, quiet
        self._seen, self._last = cluster.store.revision, cluster.clock.now

    def reached(self) -> bool:
        """Return whether the quiet period has passed without any other write."""
        for revision, entry in enumerate(self._cluster.store.entries(self._seen + 1), self._seen + 1):
            if is_renewal(entry):
                continue
            write = self._cluster.trace.write(revision)
            if write is None or not write.key.startswith(self.QUIET_KEYS):
                self._last = write.time if write else self._cluster.clock.now
        self._seen = self._cluster.store.revision
        return self._cluster.clock.now - self._last >= self._quiet
