"""etcd membership changes: `etcdctl member add`, `remove` and `promote`.

Follows `server/etcdserver`: a change that would lose the quorum is rejected.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Protocol

from k8slab.engine.cluster.controlplane.etcd_log import REMOVED
from k8slab.engine.cluster.controlplane.processes import ETCD
from k8slab.kube.raft.quorum import majority

NO_MEMBER = "Error: etcdserver: member not found"
TOO_FEW = "Error: etcdserver: re-configuration failed due to not enough started members"
UNHEALTHY = "Error: etcdserver: unhealthy cluster"
ELSEWHERE = "Error: k8slab: {} is not the address of a control plane node that can be added as a member"


class Served(Protocol):
    """The etcd member of one control plane node."""

    cluster: Any
    addresses: dict[str, str]

    def identity(self, name: str) -> str:
        """Return the member ID of a control plane node, as `etcdctl` prints it."""

    def named(self, member: str) -> str:
        """Return the control plane node whose member has this ID, or an empty string."""


def add_member(served: Served, asked: Mapping[str, Any]) -> dict[str, Any]:
    """Add a member, which joins when its etcd starts."""
    etcd = served.cluster.etcd
    peers = {f"https://{address}:2380": name for name, address in served.addresses.items()}
    name = peers.get(asked["peer"], "")
    if name and name not in etcd.gone:
        return {"refused": "Error: etcdserver: Peer URLs already exists"}
    if not name:
        return {"refused": ELSEWHERE.format(asked["peer"])}
    if len(etcd.group.nodes) < len(etcd.group.disks) + len(etcd.lost):
        return {"refused": UNHEALTHY}
    etcd.add(name, asked["learner"])
    served.cluster.control_plane.retry(_program(served.cluster, name))
    members = [{"name": each, "address": f"https://{served.addresses[each]}"} for each in sorted(etcd.group.disks)]
    return {"member": served.identity(name), "name_given": asked["name"], "peer": asked["peer"], "members": members}


def remove_member(served: Served, asked: Mapping[str, Any]) -> dict[str, Any]:
    """Remove a member. Its process exits, and its data can no longer be used."""
    etcd, name = served.cluster.etcd, served.named(asked["id"])
    if not name:
        return {"refused": NO_MEMBER}
    left = len(etcd.group.disks) + len(etcd.lost) - 1
    if not left:
        return {"refused": TOO_FEW}
    if name in etcd.group.nodes and len(etcd.group.nodes) - 1 < majority(left):
        return {"refused": UNHEALTHY}
    etcd.remove(name)
    served.cluster.control_plane.ask_to_end((name, ETCD), "\n".join(REMOVED))
    return {"member": asked["id"]}


def promote_member(served: Served, asked: Mapping[str, Any]) -> dict[str, Any]:
    """Promote a learner to a voting member, if it has caught up with the leader."""
    etcd, name = served.cluster.etcd, served.named(asked["id"])
    if not name:
        return {"refused": NO_MEMBER}
    if name not in etcd.learners:
        return {"refused": "Error: etcdserver: can only promote a learner member"}
    if name not in etcd.group.nodes:
        return {"refused": "Error: etcdserver: can only promote a learner member which is in sync with leader"}
    etcd.promote(name)
    return {"member": asked["id"]}


def _program(cluster: Any, host: str) -> str:
    """Return the lab's component name for the etcd on a control plane node."""
    return next(component for component, place in cluster.places.items() if place == (host, ETCD))
