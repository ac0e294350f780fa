"""Static types for API objects and manifests whose kind is known only at run time."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any, Self, TypeAlias

from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.meta_v1 import ObjectMeta


# With `Any` as its base, type checkers accept the fields of every kind, and an assignment to `Pod` or `Deployment`.
class APIObject(Any):
    """A Kubernetes object of any kind, as ``Lab.get`` and ``Lab.list`` return it.

    This type is for annotations and editors. At run time an object has the class of its kind, such as
    ``k8slab.kube.api.core_v1.Pod``, so compare ``kind`` instead of calling ``isinstance``.

    Fields have the same names as in YAML. Lists are tuples, and absent fields are None. Objects are read-only and do
    not follow later changes: call ``Lab.get`` again for the current state.

    Attributes:
        apiVersion: The API group and version, such as ``"apps/v1"``.
        kind: The kind, such as ``"Deployment"``.
        metadata: The name, namespace, labels, annotations and owner references.
        spec: The desired state, for kinds that have one. For a custom resource it is a dict.
        status: The observed state, for kinds that have one. For a custom resource it is a dict.

    Examples:
        >>> service = Lab().get("service/kubernetes")
        >>> service.kind, service.metadata.name, service.spec.ports[0].port
        ('Service', 'kubernetes', 443)
    """

    apiVersion: str
    kind: str
    metadata: ObjectMeta
    spec: Any
    status: Any

    def replace(self, **changes: Any) -> Self:
        """Return a copy with some fields changed. The object in the cluster stays the same."""
        raise NotImplementedError


Manifest: TypeAlias = "str | Path | dict[str, Any] | KubeStruct | Sequence[Manifest]"
"""YAML text, the path of a file or directory, a dict, an API object, or a list of these."""
