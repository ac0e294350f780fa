"""The output order of a build's objects."""

from __future__ import annotations

from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize.items import Item, Items
from k8slab.programs.kubectl.kustomize.kustomization import LegacyOrder, SortOptions

_FIRST = [
    "Namespace",
    "ResourceQuota",
    "StorageClass",
    "CustomResourceDefinition",
    "ServiceAccount",
    "PodSecurityPolicy",
    "Role",
    "ClusterRole",
    "RoleBinding",
    "ClusterRoleBinding",
    "ConfigMap",
    "Secret",
    "Endpoints",
    "Service",
    "LimitRange",
    "PriorityClass",
    "PersistentVolume",
    "PersistentVolumeClaim",
    "Deployment",
    "StatefulSet",
    "CronJob",
    "PodDisruptionBudget",
]
_LAST = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"]


def sort(items: Items, wanted: SortOptions) -> None:
    """Sort dependencies first (`legacy`), or keep the order of the files (`fifo`)."""
    if wanted.order not in ("legacy", "fifo"):
        raise CommandError("the field 'sortOptions.order' must be one of [fifo, legacy]")
    if wanted.order == "legacy":
        order = wanted.legacy_sort_options or LegacyOrder(order_first=_FIRST, order_last=_LAST)
        ranks = {kind: rank - len(order.order_first) for rank, kind in enumerate(order.order_first)}
        ranks |= {kind: rank + 1 for rank, kind in enumerate(order.order_last)}
        items.all.sort(key=lambda item: _key(item, ranks))


def _key(item: Item, ranks: dict[str, int]) -> tuple[int, str, str]:
    """Return the sort key: rank, kind, namespace and name. `~` sorts empty values last."""
    group, version, kind, namespace, name = item.id
    return ranks.get(kind, 0), f"{group or '~G'}_{version or '~V'}_{kind}", f"{namespace or '~X'}|{name}"
