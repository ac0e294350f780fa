"""The ServiceAccounts that the controllers authenticate as (`--use-service-account-credentials`).

Follows `controller-manager/pkg/clientbuilder` (getOrCreateServiceAccount): each is created when its controller starts.
"""

from __future__ import annotations

from collections.abc import Iterable

from k8slab.engine.controllers.controller import ACCOUNTS
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import ServiceAccount
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.client import Client

NAMESPACE = "kube-system"
NEEDS_NONE = ("serviceaccount-token-controller",)
"""Controllers that authenticate as kube-controller-manager itself, because the others depend on their tokens."""


def ensure(client: Client, controllers: Iterable[str]) -> None:
    """Create the controllers' missing ServiceAccounts.

    Args:
        client: kube-controller-manager's own client.
        controllers: the controllers' names (`deployment-controller`).
    """
    there = {each.metadata.name for each in client.list("serviceaccounts", NAMESPACE).items}
    for name in dict.fromkeys(ACCOUNTS.get(each, each) for each in controllers if each not in NEEDS_NONE):
        if name not in there:
            _make(client, name)


def _make(client: Client, name: str) -> None:
    try:
        client.create(ServiceAccount(metadata=ObjectMeta(name=name, namespace=NAMESPACE)))
    except ApiError as error:
        if error.reason not in ("AlreadyExists", "NotFound", "Forbidden"):
            raise
