"""The volumes of a container, each judged by its storage, whether the Pod names that directly or through a claim."""

from __future__ import annotations

import posixpath
import re
from collections import defaultdict
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Graph
from k8slab.explain.analysis.template import has_ended
from k8slab.kube.api.volumes import PROVISIONED_BY

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import PersistentVolume, PersistentVolumeClaim, Volume
    from k8slab.kube.api.object_types import APIObject

#: The kinds of storage: deleted with the Pod, a directory of whichever node runs it, for one node at a time, and for
#: many nodes. Configuration, such as a ConfigMap, has no kind.
TEMPORARY, HOST, DISK, SHARED = "temporary", "host", "disk", "shared"
_DISKS = ("awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder", "iscsi", "rbd", "fc")
#: The host paths that a Pod mounts to see its own node, and not to store data.
_OF_NODE = re.compile(r"/?$|/(?:var/)?(?:run|log|proc|sys|dev|etc|usr|boot|lib/(?:modules|docker|kubelet))(?:/|$)")
#: The directories of a database's container that are not meant for its data.
_NOT_FOR_DATA = re.compile(r"^/etc/|initdb|\blogs?\b|backup|dump|conf|cert|script")


class Mounted(NamedTuple):
    """A volume mount of a container.

    Attributes:
        number: Its index in `volumeMounts`.
        storage: A name that is the same for all Pods that mount the same claim or path.
        claim: The name of its PersistentVolumeClaim, or "".
        is_pinned: Whether a node affinity ties the volume to some nodes.
    """

    number: int
    name: str
    path: str
    kind: str
    storage: str
    claim: str
    is_writable: bool
    is_pinned: bool
    sub_path: str

    @property
    def keeps_data(self) -> bool:
        """Whether what the container writes there outlives its Pod."""
        return self.is_writable and self.kind in (HOST, DISK, SHARED)


def mounts_of(graph: Graph, pod: APIObject, container: str = "") -> list[Mounted]:
    """Return the volume mounts of one of a Pod's containers, or by default of all."""
    volumes, found = {one.name: one for one in pod.spec.volumes or ()}, []
    own = (one for one in pod.spec.containers if container in ("", one.name))
    for number, mount in (pair for one in own for pair in enumerate(one.volumeMounts or ())):
        volume = volumes.get(mount.name)
        name = field(volume, "persistentVolumeClaim.claimName", "")
        claim = graph.get("PersistentVolumeClaim", pod.metadata.namespace, name)
        bound = graph.get("PersistentVolume", "", field(claim, "spec.volumeName", ""))
        kind, is_pinned = _kind(volume, claim, bound), bool(field(bound, "spec.nodeAffinity"))
        storage = f"{pod.metadata.namespace}/{name or field(volume, 'hostPath.path', mount.name)}"
        is_writable = not mount.readOnly and not field(volume, "persistentVolumeClaim.readOnly")
        storage += f"/{pod.metadata.name}" if mount.subPathExpr else ""
        facts = kind, storage, name, is_writable, is_pinned, mount.subPath or ""
        found.append(Mounted(number, mount.name, mount.mountPath, *facts))
    return found


def _kind(volume: Volume | None, claim: PersistentVolumeClaim | None, bound: PersistentVolume | None) -> str:
    if field(volume, "emptyDir") is not None or field(volume, "ephemeral"):
        return TEMPORARY
    host = field(bound, "spec.hostPath") or field(volume, "hostPath")
    # A provisioner decides itself which nodes can use its directories.
    if host and PROVISIONED_BY not in field(bound, "metadata.annotations", {}):
        return "" if _OF_NODE.match(host.path) or not (host.type or "Directory").startswith("Directory") else HOST
    modes = field(claim, "spec.accessModes", ())
    if field(bound, "spec.nfs") or field(volume, "nfs") or any(mode.endswith("Many") for mode in modes):
        return SHARED
    return DISK if modes or any(field(volume, name) for name in _DISKS) else ""


def is_directory_of_node(path: str) -> bool:
    """Return whether a host path belongs to the node's own system, and is not meant for an application's data."""
    return bool(_OF_NODE.match(path))


def covering(mounts: list[Mounted], path: str) -> Mounted | None:
    """Return the mount that holds the file at a path, or None if it is in the container's own file system."""
    found = (one for one in mounts if f"{path}/".startswith(one.path.rstrip("/") + "/"))
    return max(found, key=lambda one: len(one.path), default=None)


def misplaced(mounts: list[Mounted], path: str) -> Mounted | None:
    """Return the volume that is meant for a server's data, if its data file at a path is on no volume."""
    unused = (one for one in mounts if one.keeps_data and not _NOT_FOR_DATA.search(one.path))
    return None if covering(mounts, path) else next(unused, None)


def shadowing() -> str:
    """Return the reason why a mount above a database's data directory does not keep the data."""
    return _(
        "The image declares its data directory as a `VOLUME`, so containerd mounts a temporary volume on it. "
        "The lab does not simulate that."
    )


def at_data_directory(directory: str, sub_path: str | None) -> dict[str, str]:
    """Return the fields that mount a volume at a database's data directory."""
    # A new disk contains `lost+found`, and some servers refuse a data directory that is not empty.
    sub_path = sub_path or ("data" if directory.endswith(("postgresql/data", "mysql")) else "")
    return {"mountPath": directory} | ({"subPath": sub_path} if sub_path else {})


def moved(mount: Mounted, directory: str) -> dict[str, str]:
    """Return the fields that move a mount to a data directory. Files that are already there keep their paths."""
    below = posixpath.relpath(directory, mount.path) if covering([mount], directory) else ""
    return at_data_directory(directory, posixpath.join(mount.sub_path, below).rstrip("/"))


def on_other_nodes(graph: Graph, pod: APIObject, mount: Mounted) -> list[Any]:
    """Return the Pods on other nodes that mount the same storage, if any can write to it.

    DaemonSets never count, and neither does a node's directory for logs or a cache.
    """
    if "mounts" not in graph.cache:
        graph.cache["mounts"] = index = defaultdict[str, list[Any]](list)
        placed = (one for one in graph.all("Pod") if one.spec.nodeName and not one.metadata.deletionTimestamp)
        for one in (one for one in placed if not has_ended(one) and graph.workload(one).kind != "DaemonSet"):
            for each in (each for each in mounts_of(graph, one) if each.claim or each.kind == HOST):
                index[each.storage].append((one, each.is_writable))
    is_for_each_node = mount.kind == HOST and re.search(r"\b(?:logs?|cache)\b", f"{mount.storage} {mount.path}")
    users = [] if is_for_each_node else graph.cache["mounts"].get(mount.storage, [])
    is_shared = any(is_writable for _one, is_writable in users) and any(one is pod for one, _is_writable in users)
    return [one for one, _is_writable in users if is_shared and one.spec.nodeName != pod.spec.nodeName]
