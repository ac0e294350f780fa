"""The ownership graph of the observed objects (pkg/controller/garbagecollector/graph.go, graph_builder.go)."""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.kube.api.meta_v1 import OwnerReference

FOREGROUND = "foregroundDeletion"
ORPHAN = "orphan"


class Identity(NamedTuple):
    """An object's identity. The UID distinguishes it from other objects of the same name."""

    api_version: str
    kind: str
    namespace: str
    name: str
    uid: str

    @property
    def unchanging(self) -> bool:
        """True, so that forks share it."""
        return True

    def __str__(self) -> str:
        return f"[{self.api_version}/{self.kind}, namespace: {self.namespace}, name: {self.name}, uid: {self.uid}]"


class Node:
    """A graph node: an object with its owners and dependents. It is virtual while known only from a reference."""

    __slots__ = ("being_deleted", "deleting_dependents", "dependents", "identity", "owners", "virtual")

    def __init__(self, identity: Identity, owners: tuple[OwnerReference, ...] = (), virtual: bool = False) -> None:
        self.identity = identity
        self.owners = owners
        self.virtual = virtual
        self.dependents: dict[str, Node] = {}
        self.being_deleted = False
        self.deleting_dependents = False

    @property
    def blocking(self) -> list[Node]:
        """The dependents that block this owner's foreground deletion."""
        uid = self.identity.uid
        return [
            dependent
            for dependent in self.dependents.values()
            if any(owner.uid == uid and owner.blockOwnerDeletion for owner in dependent.owners)
        ]


class Graph:
    """The ownership graph, with its nodes keyed by UID."""

    def __init__(self) -> None:
        self.nodes: dict[str, Node] = {}

    def get(self, uid: str) -> Node | None:
        """Return the node with this UID, or None."""
        return self.nodes.get(uid)

    def insert(self, obj: Any) -> tuple[Node, list[Node]]:
        """Add an object. Return its node and the virtual owner nodes that its references created."""
        metadata = obj.metadata
        node = Node(identity_of(obj), metadata.ownerReferences or ())
        node.being_deleted = metadata.deletionTimestamp is not None
        self.nodes[metadata.uid] = node
        return node, self._link(node, node.owners)

    def change_owners(self, node: Node, owners: tuple[OwnerReference, ...]) -> list[Node]:
        """Replace a node's owner references, and return the virtual owner nodes that they created."""
        kept = {owner.uid for owner in owners}
        for owner in node.owners:
            if owner.uid not in kept:
                self._unlink(node, owner.uid)
        node.owners = owners
        return self._link(node, owners)

    def remove(self, node: Node) -> None:
        """Remove a deleted object's node; its dependents keep their references."""
        self.nodes.pop(node.identity.uid, None)
        for owner in node.owners:
            self._unlink(node, owner.uid)

    def clear(self) -> None:
        """Remove all nodes."""
        self.nodes.clear()

    def _link(self, node: Node, owners: tuple[OwnerReference, ...]) -> list[Node]:
        made = []
        for reference in owners:
            owner = self.nodes.get(reference.uid)
            if owner is None:
                identity = Identity(
                    reference.apiVersion, reference.kind, node.identity.namespace, reference.name, reference.uid
                )
                owner = self.nodes[reference.uid] = Node(identity, virtual=True)
                made.append(owner)
            owner.dependents[node.identity.uid] = node
        return made

    def _unlink(self, node: Node, owner_uid: str) -> None:
        owner = self.nodes.get(owner_uid)
        if owner is not None:
            owner.dependents.pop(node.identity.uid, None)


def identity_of(obj: Any) -> Identity:
    """Return an object's identity."""
    metadata = obj.metadata
    return Identity(obj.apiVersion, obj.kind, metadata.namespace or "", metadata.name, metadata.uid)


def is_deleting_with(obj: Any, finalizer: str) -> bool:
    """Return whether the object is terminating and has this finalizer."""
    metadata = obj.metadata
    return metadata.deletionTimestamp is not None and finalizer in (metadata.finalizers or ())
