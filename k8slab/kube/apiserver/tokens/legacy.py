"""Usage tracking of legacy tokens stored in Secrets: the start of tracking, and each token's last use.

Follows `pkg/controlplane/controller/legacytokentracking` and `pkg/serviceaccount/legacy.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.kube.api.core_v1 import ConfigMap
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.request import LOOPBACK, MERGE_PATCH, Request

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings

TRACKING = "kube-apiserver-legacy-service-account-token-tracking"
LAST_USED = "kubernetes.io/legacy-token-last-used"
INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since"
DATE = 10
"""Length of the date part of a timestamp."""


def tracking_config(server: Surroundings) -> ConfigMap:
    """Build the ConfigMap that records when legacy token tracking started."""
    metadata = ObjectMeta(name=TRACKING, namespace="kube-system")
    return ConfigMap(metadata=metadata, data={"since": server.clock.rfc3339()[:DATE]})


def note_use(server: Surroundings, secret: tuple[str, str] | None) -> Request | None:
    """Return the request that labels a token's Secret as used today, or None if none is needed."""
    if secret is None:
        return None
    namespace, name = secret
    found, today = server.peek("secrets", name, namespace), server.clock.rfc3339()[:DATE]
    if found is None or (found.metadata.labels or {}).get(LAST_USED) == today:
        return None
    return Request(
        verb="patch",
        resource="secrets",
        namespace=namespace,
        name=name,
        body={"metadata": {"labels": {LAST_USED: today}}},
        content_type=MERGE_PATCH,
        user=LOOPBACK,
        user_agent="kube-apiserver",
    )
