"""Programs that work with the API server: others wait for what they write there.

A program's `client` names one of them. It acts as its Pod's ServiceAccount, so that a missing right shows as it does in
reality: in its log and its exit code.
"""

from __future__ import annotations

from collections.abc import Callable

from k8slab.addons.argocd import argocd
from k8slab.addons.certgen import certgen
from k8slab.addons.certmanager.controller import certmanager
from k8slab.addons.ingress.status import ingress
from k8slab.addons.metallb import metallb
from k8slab.addons.prometheus_operator.controller import prometheusoperator
from k8slab.addons.rollouts.controller import argorollouts
from k8slab.runtime.api_client import Task, Work

__all__ = ["CLIENTS", "Task", "Work"]

CLIENTS: dict[str, Callable[[Task], Work]] = {
    "argo-rollouts": argorollouts,
    "argocd": argocd,
    "cert-manager": certmanager,
    "certgen": certgen,
    "ingress": ingress,
    "metallb": metallb,
    "prometheus-operator": prometheusoperator,
}
"""What they do when they are started, by name."""
