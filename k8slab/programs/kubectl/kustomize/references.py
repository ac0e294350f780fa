"""Name references: updating the fields that refer to renamed ConfigMaps, Services, Roles and so on.

The list of fields follows kustomize's own table, so that the same fields are left unchanged.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize.items import Id, Item, Items
from k8slab.programs.kubectl.kustomize.paths import TEMPLATES, change

_POD = "Pod"
_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob")
_SOURCES = (_POD, "PodTemplate", "ReplicaSet", *_WORKLOADS)
_USERS = (_POD, "ReplicationController", *_WORKLOADS)
_CONTAINERS = ("containers", "initContainers")


class Reference(NamedTuple):
    """A field of `kind` that holds the name of a `target`. `group` is the target's API group, if it matters."""

    target: str
    kind: str
    path: str
    group: str | None = None


def _in_pods(target: str, kinds: tuple[str, ...], *paths: str) -> Iterator[Reference]:
    for kind in kinds:
        for path in paths:
            yield Reference(target, kind, "/".join((*TEMPLATES[kind], "spec", path)))


def _held(target: str, volume: str, name: str) -> Iterator[Reference]:
    """Return the Pod fields that refer to a ConfigMap or Secret: volumes and environment variables."""
    variables = (f"env/valueFrom/{volume}KeyRef/name", f"envFrom/{volume}Ref/name")
    in_containers = (f"{containers}/{path}" for containers in _CONTAINERS for path in variables)
    volumes = (f"volumes/{volume}/{name}", f"volumes/projected/sources/{volume}/name")
    return _in_pods(target, _SOURCES, *volumes, *in_containers)


_RBAC = "rbac.authorization.k8s.io"
REFERENCES = (
    *(
        Reference(kind, "HorizontalPodAutoscaler", "spec/scaleTargetRef/name")
        for kind in ("Deployment", "ReplicationController", "ReplicaSet", "StatefulSet")
    ),
    *_held("ConfigMap", "configMap", "name"),
    *_held("Secret", "secret", "secretName"),
    *_in_pods("Secret", _SOURCES, "imagePullSecrets/name"),
    *(
        Reference(target, kind, "rules/resourceNames")
        for target in ("ConfigMap", "Secret")
        for kind in ("Role", "ClusterRole")
    ),
    Reference("Secret", "Ingress", "spec/tls/secretName"),
    Reference("Secret", "ServiceAccount", "imagePullSecrets/name"),
    Reference("Service", "StatefulSet", "spec/serviceName"),
    Reference("Service", "Ingress", "spec/rules/http/paths/backend/service/name"),
    Reference("Service", "Ingress", "spec/defaultBackend/service/name"),
    Reference("Service", "APIService", "spec/service/name"),
    Reference("Service", "ValidatingWebhookConfiguration", "webhooks/clientConfig/service"),
    Reference("Service", "MutatingWebhookConfiguration", "webhooks/clientConfig/service"),
    Reference("Service", "HTTPRoute", "spec/rules/backendRefs/name"),
    Reference("Role", "RoleBinding", "roleRef/name", _RBAC),
    Reference("ClusterRole", "RoleBinding", "roleRef/name", _RBAC),
    Reference("ClusterRole", "ClusterRoleBinding", "roleRef/name", _RBAC),
    Reference("ServiceAccount", "RoleBinding", "subjects"),
    Reference("ServiceAccount", "ClusterRoleBinding", "subjects"),
    *_in_pods("ServiceAccount", _USERS, "serviceAccountName"),
    *_in_pods("PersistentVolumeClaim", _USERS, "volumes/persistentVolumeClaim/claimName"),
    Reference("PersistentVolume", "PersistentVolumeClaim", "spec/volumeName"),
    Reference("PersistentVolume", "ClusterRole", "rules/resourceNames"),
    Reference("StorageClass", "PersistentVolume", "spec/storageClassName"),
    Reference("StorageClass", "PersistentVolumeClaim", "spec/storageClassName"),
    Reference("StorageClass", "StatefulSet", "spec/volumeClaimTemplates/spec/storageClassName"),
    *_in_pods("PriorityClass", _USERS, "priorityClassName"),
    Reference("IngressClass", "Ingress", "spec/ingressClassName"),
)


def follow(items: Items) -> None:
    """Update all references to renamed objects. Raises CommandError if a name has become ambiguous."""
    renamed = [item for item in items if item.earlier]
    for referrer in items:
        for reference in REFERENCES:
            if referrer.id.kind == reference.kind:
                targets = [item for item in renamed if _is_target(item, reference)]
                if targets:
                    change(referrer.object, reference.path, _Renaming(referrer, reference, targets))


def _is_target(item: Item, reference: Reference) -> bool:
    return item.id.kind == reference.target and reference.group in (None, item.id.group)


class _Renaming:
    """A callable that sets a reference to its target's current name."""

    def __init__(self, referrer: Item, reference: Reference, targets: list[Item]) -> None:
        self.referrer, self.targets = referrer, targets
        if reference.path.endswith("roleRef/name"):
            kind = (referrer.object.get("roleRef") or {}).get("kind")
            self.targets = [item for item in targets if item.id.kind == kind]

    def __call__(self, value: Any) -> Any:
        if isinstance(value, list):
            return [self(item) for item in value]
        if isinstance(value, dict):
            return self._with_namespace(value)
        found = self._find(value, self.targets)
        return found.id.name if found else value

    def _with_namespace(self, value: dict[str, Any]) -> dict[str, Any]:
        """Update a reference that has both a name and a namespace, such as an RBAC subject."""
        targets, namespace = self.targets, value.get("namespace")
        if namespace:
            before = [item for item in targets if item.ids[0].scope == namespace]
            targets = before or [item for item in targets if item.id.scope == namespace]
        found = self._find(value.get("name"), targets)
        if found is None:
            return value
        moved = {"namespace": found.id.namespace} if found.id.namespace else {}
        return {**value, "name": found.id.name, **moved}

    def _find(self, name: Any, targets: list[Item]) -> Item | None:
        found = [item for item in targets if any(each.name == name for each in item.earlier) and self._reaches(item.id)]
        if len(found) > 1:
            found = [item for item in found if _made_together(item, self.referrer)]
        if len({item.id.name for item in found}) > 1:
            ids = ", ".join(str(item.id) for item in found)
            raise CommandError(
                f"updating name reference of '{self.referrer.id}': found multiple possible referrals: {ids}"
            )
        return found[0] if found else None

    def _reaches(self, target: Id) -> bool:
        """Return whether the referrer can refer to an object in the target's namespace."""
        mine = self.referrer.id
        if mine.clustered or target.clustered or mine.scope == target.scope:
            return True
        subjects = self.referrer.object.get("subjects") or ()
        named = [each.get("namespace") for each in subjects if isinstance(each, dict)]
        return target.kind == "ServiceAccount" and target.namespace in named


def _made_together(one: Item, other: Item) -> bool:
    """Return whether two objects got the same prefixes and suffixes, and so come from the same directory."""
    return _ends_alike(one.prefixes, other.prefixes) and _ends_alike(one.suffixes, other.suffixes)


def _ends_alike(one: list[str], other: list[str]) -> bool:
    length = min(len(one), len(other))
    return one[len(one) - length :] == other[len(other) - length :]
