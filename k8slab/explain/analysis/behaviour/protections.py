"""The settings that protect a cluster against later Pods and failures, which no test request can show."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.explain.analysis.behaviour.differences import differences
from k8slab.kube.api.differences import changed_fields

#: The kinds that restrict what the API server admits.
ADMISSION_KINDS = (
    *("ResourceQuota", "LimitRange", "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"),
    *("ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding"),
)
#: The paths whose values a user has chosen for security or availability.
_CHOSEN = re.compile(
    r"securityContext|\.readOnly$|pod-security\.kubernetes\.io/|^spec\.(?:minAvailable|maxUnavailable)$"
    r"|\.whenUnsatisfiable$|\.pod(?:Anti)?Affinity\.required\w+\[\d+\]\.topologyKey$"
)
#: The settings that give a Pod more privileges than it has by default, as ``path=value``.
_PRIVILEGE = re.compile(
    r"\.(?:privileged|allowPrivilegeEscalation|host(?:Network|PID|IPC))=True|\.runAs(?:User|Group)=0|\.runAsNonRoot=False"
    r"|\.capabilities\.add=|\.hostPath\.path=|Profile\.type=Unconfined"
)


def changed_protections(kind: str, old: Any, new: Any) -> Iterator[tuple[str, str]]:
    """Yield the path and a description of each protection that changes between two versions of an object.

    A new restriction on a Pod does not count.

    >>> list(changed_protections("Pod", {}, {"securityContext": {"runAsUser": 0, "readOnlyRootFilesystem": True}}))
    [('securityContext.runAsUser', 'securityContext.runAsUser: null → 0')]
    """
    is_policy = kind in ADMISSION_KINDS
    for path, before, after in changed_fields(old, new) if is_policy else _changed_values(old, new, ""):
        if is_policy or (before is not None and _CHOSEN.search(path)) or _PRIVILEGE.search(f"{path}={after}"):
            yield from ((path, line) for line in differences(before, after, path.removeprefix("spec.template.spec.")))


def _changed_values(old: object, new: object, start: str) -> Iterator[tuple[str, Any, Any]]:
    """Yield `changed_fields`, with each added or removed object and list item split into its values."""
    for path, before, after in changed_fields(old, new, start, split=True):
        is_item = isinstance(before or after, dict)
        yield from _changed_values(before, after, path) if is_item else [(path, before, after)]
