"""Updates of Nodes' status that tell kubelets which volumes are attached (statusupdater/node_status_updater.go)."""

from __future__ import annotations

from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.client import Client, Informer


class AttachedReports:
    """Writer of status.volumesAttached on all Nodes.

    Args:
        client: the API client for the updates.
        nodes: the Node informer, which provides the initial values.
    """

    def __init__(self, client: Client, nodes: Informer) -> None:
        self.client = client
        self.nodes = nodes
        self._attached: dict[str, dict[str, None]] = {}

    def clear(self) -> None:
        """Clear the cache; the values are read from the Nodes again when needed."""
        self._attached.clear()

    def forget(self, node: str) -> None:
        """Drop the cached volumes of a deleted node."""
        self._attached.pop(node, None)

    def add(self, node: str, volume: str) -> None:
        """Report a volume as attached, so that the node may mount it. Raise ApiError on failure."""
        known = self._known(node)
        if known is not None and volume not in known:
            known[volume] = None
            self._write(node, known)

    def remove(self, node: str, volume: str) -> None:
        """Stop reporting a volume as attached, so that the node does not mount it. Raise ApiError on failure."""
        known = self._known(node)
        if known is not None and volume in known:
            del known[volume]
            self._write(node, known)

    def _known(self, name: str) -> dict[str, None] | None:
        """Return a node's attached volumes, or None if the node does not exist."""
        if name not in self._attached:
            node: Any = self.nodes.get("", name)
            if node is None:
                return None
            listed = (node.status.volumesAttached or ()) if node.status is not None else ()
            self._attached[name] = dict.fromkeys(one.name for one in listed)
        return self._attached[name]

    def _write(self, name: str, volumes: dict[str, None]) -> None:
        listed = [{"name": volume, "devicePath": ""} for volume in volumes] or None
        try:
            self.client.patch("nodes", name, {"status": {"volumesAttached": listed}}, None, "status")
        except ApiError as error:
            self._attached.pop(name, None)
            if error.code != 404:
                raise
