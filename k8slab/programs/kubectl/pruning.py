"""`--prune`: finding previously applied objects that are no longer in the manifests."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from k8slab.kube.api.scheme import NoMatch, Resource
from k8slab.programs.kubectl import builder
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.lastapplied import last_applied
from k8slab.programs.kubectl.manifests import Info

_KINDS = (
    ("v1", "ConfigMap"),
    ("v1", "Endpoints"),
    ("v1", "PersistentVolumeClaim"),
    ("v1", "Pod"),
    ("v1", "ReplicationController"),
    ("v1", "Secret"),
    ("v1", "Service"),
    ("batch/v1", "Job"),
    ("batch/v1", "CronJob"),
    ("networking.k8s.io/v1", "Ingress"),
    ("apps/v1", "DaemonSet"),
    ("apps/v1", "Deployment"),
    ("apps/v1", "ReplicaSet"),
    ("apps/v1", "StatefulSet"),
    ("v1", "Namespace"),
    ("v1", "PersistentVolume"),
)
"""The kinds that are pruned without `--prune-allowlist`."""
_DEPRECATED = (
    "W0101 00:00:00.000000       1 prune.go:71] Deprecated: kubectl apply will no longer prune non-namespaced "
    "resources by default when used with the --namespace flag in a future release. To preserve the current "
    "behaviour, list the resources you want to target explicitly in the --prune-allowlist flag."
)


class Pruning:
    """The resources that one command prunes. Raises CommandError if `--prune-allowlist` names an unknown kind."""

    def __init__(self, inv: Any) -> None:
        self.inv = inv
        self.allowed = [self._resource(*_parsed(text)) for text in inv.flags["prune-allowlist"]]

    def _resource(self, version: str, kind: str) -> Resource:
        try:
            return self.inv.access.scheme.by_kind(version, kind)
        except NoMatch as error:
            raise CommandError(str(error)) from None

    def left_over(self, applied: Sequence[Info]) -> Iterator[Info]:
        """Yield the objects to prune, from the namespaces of the `applied` objects and from the cluster scope.

        `applied` holds the objects as the server returned them.
        """
        if not self.allowed:
            self.inv.complain(_DEPRECATED)
        resources = self.allowed or [self._resource(*kind) for kind in _KINDS]
        known = {(info.object.get("metadata") or {}).get("uid") for info in applied}
        namespaces = dict.fromkeys(info.namespace for info in applied if info.resource.namespaced)
        for namespace in namespaces:
            for resource in resources:
                if resource.namespaced:
                    yield from self._unknown(resource, namespace, known)
        for resource in resources:
            if not resource.namespaced:
                yield from self._unknown(resource, None, known)

    def _unknown(self, resource: Resource, namespace: str | None, known: set[str | None]) -> Iterator[Info]:
        for obj in self.inv.access.list(resource, namespace, self.inv.flags["selector"]):
            if last_applied(obj) is not None and obj["metadata"]["uid"] not in known:
                yield builder.info_of(resource, obj)


def _parsed(text: str) -> tuple[str, str]:
    parts = text.split("/")
    if len(parts) != 3:
        raise CommandError(f"invalid GroupVersionKind format: {text}, please follow <group/version/kind>")
    group, version, kind = parts
    return (version if group in ("", "core") else f"{group}/{version}"), kind
