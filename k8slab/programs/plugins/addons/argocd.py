"""Argo CD's start-up: creates the Secrets that its other Pods wait for."""

from __future__ import annotations

import base64
import hashlib

from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import Secret
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.programs.plugins.addons.settings import ARGO
from k8slab.programs.runtime.api_client import ClientInput, Work

REDIS_SECRET = "argocd-redis"
ADMIN_SECRET = "argocd-initial-admin-secret"


def argocd(task: ClientInput) -> Work:
    """Create the Secret for the Redis password or the initial admin password, depending on the command.

    Follows `argocd admin redis-initial-password` (cmd/argocd/commands/admin/redis_initial_password.go) and the server's
    initial admin password (util/settings/settings.go, InitializeSettings).
    """
    if "redis-initial-password" in task.argv:
        return _make(task, REDIS_SECRET, "auth")
    if any(word.rpartition("/")[2] == "argocd-server" for word in task.argv):
        return Work(None, _make(task, ADMIN_SECRET, "password", 16).lines, reads=(ARGO,))
    return Work()


def shared_key(task: ClientInput, name: str) -> Work:
    """Create the Secret with the memberlist key of MetalLB's speakers (internal/k8s/k8s.go, CreateMlSecret)."""
    return _make(task, name, "secretkey")


def _make(task: ClientInput, name: str, key: str, length: int = 44) -> Work:
    """Create a Secret with a random value of the given length, unless it exists."""
    try:
        task.client.get("secrets", name, task.namespace)
        return Work(0, (f"secret {name} exists already",))
    except ApiError as error:
        if error.code != 404:
            return Work(1, (error.message,))
    value = base64.b64encode(hashlib.sha256(str(task.seed).encode()).digest()).decode()[:length]
    secret = Secret(
        metadata=ObjectMeta(name=name, namespace=task.namespace),
        data={key: base64.b64encode(value.encode()).decode()},
        type="Opaque",
    )
    try:
        task.client.create(secret)
    except ApiError as error:
        return Work(1, (error.message,))
    return Work(0, (f"secret {name} created",))
